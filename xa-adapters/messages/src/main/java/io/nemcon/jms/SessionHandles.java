package io.nemcon.jms;

import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.messaginghub.pooled.jms.JmsPoolSession;
import org.messaginghub.pooled.jms.JmsPoolSessionEventListener;
import org.messaginghub.pooled.jms.pool.PooledSessionHolder;

/** The handles that an application has on one physical session during one transaction. Thread-safe. */
final class SessionHandles implements JmsPoolSessionEventListener {

    private final PooledSessionHolder physical;
    private final KeptSession kept;
    private final Set<JmsPoolSession> open = ConcurrentHashMap.newKeySet();
    private volatile boolean ended;

    /** @param broken called when a handle did not close well, and with it the physical session was closed */
    SessionHandles(PooledSessionHolder physical, Runnable broken) {
        this.physical = physical;
        this.kept = new KeptSession(broken);
    }

    Session newHandle() throws JMSException {
        JmsPoolSession handle = new SessionHandle(physical, kept);
        handle.addSessionEventListener(this);
        open.add(handle);
        if (ended) {
            handle.internalClose(false);
            throw new IllegalStateException("the transaction of this session has ended");
        }
        return handle;
    }

    /** Refuses new handles, and returns whether any is still open. */
    boolean end() {
        ended = true;
        return !open.isEmpty();
    }

    void close() throws JMSException {
        for (JmsPoolSession handle : open) {
            handle.internalClose(false);
        }
    }

    @Override
    public void onTemporaryQueueCreate(TemporaryQueue queue) {
        // belongs to the connection
    }

    @Override
    public void onTemporaryTopicCreate(TemporaryTopic topic) {
        // belongs to the connection
    }

    @Override
    public void onSessionClosed(JmsPoolSession handle) {
        open.remove(handle);
    }
}
