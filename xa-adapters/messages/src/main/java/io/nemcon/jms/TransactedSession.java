package io.nemcon.jms;

import io.nemcon.jms.BrokerConnection.Place;
import io.nemcon.jms.BrokerConnection.Reused;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.transaction.Synchronization;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.transaction.xa.XAResource;
import org.messaginghub.pooled.jms.JmsPoolSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A physical session at work for a transaction, with the handles that the application has on it. Closing a handle
 * closes its consumers, and ends nothing else. Used by one thread, and ended by any.
 *
 * <p>When the transaction has ended, the physical session goes back to its pool, unless something is wrong with it: one
 * of its XA calls has failed, so that it may be stuck in the old branch; or another thread ended the transaction, by
 * its timeout, while a handle was in use, which would then work in the next transaction.
 */
final class TransactedSession implements Synchronization {

    private static final Logger LOG = LoggerFactory.getLogger(TransactedSession.class);

    private final BrokerConnection connection;
    private final Place place;
    private final JmsPoolSession pooled;
    private final Session physical;
    private final Reused reused;
    private final WatchedXa resource;
    private final SessionHandles handles;
    private final AtomicBoolean over = new AtomicBoolean();
    private volatile boolean broken;

    TransactedSession(BrokerConnection connection, Place place, JmsPoolSession pooled, Reused reused)
            throws JMSException {
        this.connection = connection;
        this.place = place;
        this.pooled = pooled;
        this.physical = pooled.getInternalSession();
        this.reused = reused;
        this.handles = new SessionHandles(reused.producers(), () -> broken = true);
        this.resource = new WatchedXa(pooled.getXAResource(), this::shut, () -> connection.witnessOf(reused.guard()));
        reused.guard().open(place.transaction());
    }

    XAResource resource() {
        return resource;
    }

    SessionHandles handles() {
        return handles;
    }

    @Override
    public void beforeCompletion() {
        // messages are on their way already
    }

    /**
     * Takes no more work. What is under way when another thread ends the transaction must not get into the next one.
     */
    private void shut() {
        broken |= handles.end() && Thread.currentThread() != place.thread();
        try {
            reused.guard().shut();
            handles.close();
        } catch (JMSException gone) {
            broken = true;
            LOG.debug("a JMS session is no longer usable, probably because its connection is closed", gone);
        }
    }

    @Override
    public void afterCompletion(int status) {
        shut(); // for a branch whose end was never tried
        end(broken || resource.hasFailed());
    }

    /** Gives up a session that did not get into the transaction. */
    void discard() {
        end(true);
    }

    private void end(boolean discarded) {
        if (!over.compareAndSet(false, true)) {
            return;
        }
        try {
            if (discarded) {
                physical.close(); // first, so that whoever uses a handle now fails
            }
            handles.close();
            reused.guard().closeHeldConsumers();
        } catch (JMSException gone) {
            broken = true;
            LOG.debug("a JMS session is no longer usable, probably because its connection is closed", gone);
        } finally {
            giveBack(discarded || broken);
            connection.ended(place, handles);
        }
    }

    private void giveBack(boolean discarded) {
        try {
            pooled.internalClose(discarded);
        } catch (JMSException gone) {
            LOG.debug("a JMS session is no longer usable, probably because its pool is closed", gone);
        }
    }
}
