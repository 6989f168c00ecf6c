package io.nemcon.jms;

import jakarta.jms.ExceptionListener;
import jakarta.jms.IllegalStateException;
import jakarta.jms.InvalidClientIDException;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.messaginghub.pooled.jms.JmsPoolConnection;
import org.messaginghub.pooled.jms.JmsPoolSession;
import org.messaginghub.pooled.jms.pool.PooledConnection;

/**
 * Handle that an application gets for a connection. Its client id is its own: the pooled connection behind it is shared
 * with other handles and has none. Thread-safe.
 */
final class ConnectionHandle extends JmsPoolConnection {

    private final BrokerConnections pool;
    private final BrokerConnection shared;

    /** The sessions that the superclass does not know. */
    private final Set<JmsPoolSession> sessions = ConcurrentHashMap.newKeySet();

    private volatile @Nullable String ownId;
    private volatile boolean forListeners;

    ConnectionHandle(BrokerConnections pool, BrokerConnection shared) {
        super(shared);
        this.pool = pool;
        this.shared = shared;
    }

    /** Makes the sessions that are created outside of transactions {@link ListenerSession}s. */
    ConnectionHandle forListeners() {
        forListeners = true;
        return this;
    }

    private @Nullable String clientId() {
        return ownId == null ? pool.clientId() : ownId;
    }

    @Override
    public @Nullable String getClientID() throws JMSException {
        checkClosed();
        return clientId() == null ? super.getClientID() : clientId();
    }

    @Override
    public void setClientID(@Nullable String id) throws JMSException {
        checkClosed();
        if (id == null || id.isEmpty()) {
            throw new InvalidClientIDException("a client id must not be empty");
        }
        if (shared.hasClientId()) {
            super.setClientID(id);
        } else if (ownId == null || id.equals(ownId)) {
            ownId = id;
        } else {
            throw new IllegalStateException("this connection has the client id " + ownId + " already");
        }
    }

    @Override
    public Session createSession(boolean transacted, int ackMode) throws JMSException {
        checkClosed();
        String id = clientId();
        if (id == null && !forListeners) {
            return super.createSession(transacted, ackMode);
        }
        boolean inTransaction = shared.current() != null;
        IdentifiedConnections.Opening opening = forListeners && !inTransaction
                ? on -> ((BrokerConnection) on).createListenerSession()
                : on -> on.createSession(transacted, ackMode);
        Session first = opening.open(shared);
        boolean xa = forListeners || inTransaction;
        JmsPoolSession session = id == null
                ? (JmsPoolSession) first
                : new OwnedSession(shared, SubscribingSession.of(first, () -> identified(id, xa, opening)));
        sessions.add(session);
        session.addSessionEventListener(this);
        return session;
    }

    private IdentifiedConnections.Lease identified(String id, boolean xa, IdentifiedConnections.Opening opening)
            throws JMSException {
        return pool.identified().open(id, xa, () -> connect(id, xa), opening);
    }

    private PooledConnection connect(String id, boolean xa) throws JMSException {
        PooledConnection made = pool.connectWithId(shared.login(), id, xa);
        ExceptionListener ofFactory = made.getParentExceptionListener();
        made.setParentExceptionListener(broken -> {
            ExceptionListener listener = shared.getParentExceptionListener();
            if (listener != null || ofFactory != null) {
                (listener == null ? ofFactory : listener).onException(broken);
            }
        });
        return made;
    }

    @Override
    public void onSessionClosed(JmsPoolSession session) {
        sessions.remove(session);
        super.onSessionClosed(session);
    }

    @Override
    public void close() throws JMSException {
        try {
            for (JmsPoolSession session : sessions) {
                session.close();
            }
        } finally {
            super.close();
            String id = ownId;
            if (id != null) {
                pool.identified().release(id);
            }
        }
    }
}
