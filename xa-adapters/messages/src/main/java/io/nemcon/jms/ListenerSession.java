package io.nemcon.jms;

import io.nemcon.client.branch.NamedXa;
import io.nemcon.core.id.ResourceName;
import io.nemcon.jms.BrokerConnection.Place;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.TransactionInProgressException;
import jakarta.jms.XASession;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.messaginghub.pooled.jms.pool.PooledSessionHolder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A physical session that keeps its consumers from one transaction to the next. It is enlisted in the thread's
 * transaction at the first send or receive, and refuses both without a transaction. Used by one thread, and ended by
 * any.
 *
 * <p>It has a branch of its own: a broker's client returns prefetched messages only if the rollback is called on their
 * session. If an XA call fails, the session may be stuck in the old branch, so it is closed and its owner has to create
 * another one.
 *
 * <p>Sessions that its thread creates later in the same transaction are handles on this one. What a listener sends
 * therefore needs no second branch at the broker, and no session of the pool.
 */
final class ListenerSession {

    private static final Logger LOG = LoggerFactory.getLogger(ListenerSession.class);

    private final BrokerConnection connection;
    private final ResourceName name;
    private final XASession physical;
    private final GuardedSession guard;
    private final PooledSessionHolder producers;
    private volatile @Nullable Branch branch;

    ListenerSession(BrokerConnection connection, ResourceName name, XASession physical) {
        this.connection = connection;
        this.name = name;
        this.physical = physical;
        this.guard = GuardedSession.ofListener(physical, this::join);
        this.producers = connection.producersOf(guard.session());
    }

    XASession session() {
        return guard.session();
    }

    private void join(boolean sending) throws JMSException {
        Branch last = branch;
        if (sending && last != null && !last.completed && last.place.thread() == Thread.currentThread()) {
            return; // also while its transaction is suspended, like any other session of a transaction
        }
        Transaction transaction = connection.current();
        if (transaction == null) {
            throw new IllegalStateException(
                    "resource " + name + ": a session of forListeners() sends and receives in"
                            + " transactions only, and this thread has none: give the listener container a transaction manager");
        }
        if (last == null || last.completed) {
            begin(transaction);
        } else if (!last.place.transaction().equals(transaction)) {
            throw new TransactionInProgressException("resource " + name
                    + ": this JMS session is still part of another transaction, " + last.place.transaction());
        }
    }

    private void begin(Transaction transaction) throws JMSException {
        Branch next = new Branch(new Place(transaction, Thread.currentThread()));
        connection.share(next.place, next.handles);
        try {
            transaction.registerSynchronization(next);
            branch = next;
            guard.open(transaction);
            if (!transaction.enlistResource(
                    NamedXa.apart(name.toString(), next.resource).asBroker())) {
                throw new SystemException("the JMS session could not be enlisted");
            }
        } catch (RollbackException | SystemException | RuntimeException refused) {
            next.release();
            guard.shut();
            throw connection.notEnlisted(refused);
        }
    }

    private void close() {
        try {
            physical.close();
        } catch (JMSException gone) {
            LOG.debug("a JMS session failed to close, probably because its connection is already closed", gone);
        }
    }

    /** The session's work for one transaction. */
    private final class Branch implements Synchronization {

        private final Place place;
        private final SessionHandles handles = new SessionHandles(producers, () -> {});
        private final AtomicBoolean released = new AtomicBoolean();
        private final WatchedXa resource =
                new WatchedXa(physical.getXAResource(), this::end, () -> connection.witnessOf(guard));
        private volatile boolean ended;
        private volatile boolean completed;

        Branch(Place place) {
            this.place = place;
        }

        private void release() {
            if (released.compareAndSet(false, true)) {
                connection.ended(place, handles);
            }
        }

        private void end() {
            ended = true;
            handles.end();
            try {
                guard.shut();
                handles.close();
            } catch (JMSException gone) {
                LOG.debug("a JMS session failed to close, probably because its connection is already closed", gone);
            }
        }

        @Override
        public void beforeCompletion() {
            // messages are on their way already
        }

        @Override
        public void afterCompletion(int status) {
            if (!ended || resource.hasFailed()) {
                end();
                close();
            }
            completed = true;
            release();
        }
    }
}
