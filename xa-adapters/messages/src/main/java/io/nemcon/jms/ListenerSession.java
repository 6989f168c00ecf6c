package io.nemcon.jms;

import io.nemcon.client.branch.NamedXa;
import io.nemcon.core.id.ResourceName;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.TransactionInProgressException;
import jakarta.jms.XASession;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import org.jspecify.annotations.Nullable;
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
 */
final class ListenerSession {

    private static final Logger LOG = LoggerFactory.getLogger(ListenerSession.class);

    private final BrokerConnection connection;
    private final ResourceName name;
    private final XASession physical;
    private final GuardedSession guard;
    private volatile @Nullable Branch branch;

    ListenerSession(BrokerConnection connection, ResourceName name, XASession physical) {
        this.connection = connection;
        this.name = name;
        this.physical = physical;
        this.guard = GuardedSession.ofListener(physical, this::join);
    }

    XASession session() {
        return guard.session();
    }

    private void join() throws JMSException {
        Transaction transaction = connection.current();
        if (transaction == null) {
            throw new IllegalStateException(
                    "resource " + name + ": a session of forListeners() sends and receives in"
                            + " transactions only, and this thread has none: give the listener container a transaction manager");
        }
        Branch last = branch;
        if (last == null || last.completed) {
            begin(transaction);
        } else if (!last.transaction.equals(transaction)) {
            throw new TransactionInProgressException("resource " + name
                    + ": this JMS session is still part of another transaction, " + last.transaction);
        }
    }

    private void begin(Transaction transaction) throws JMSException {
        Branch next = new Branch(transaction);
        try {
            transaction.registerSynchronization(next);
            branch = next;
            guard.open();
            if (!transaction.enlistResource(
                    NamedXa.apart(name.toString(), next.resource).asBroker())) {
                throw new SystemException("the JMS session could not be enlisted");
            }
        } catch (RollbackException | SystemException | RuntimeException refused) {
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

        private final Transaction transaction;
        private final WatchedXa resource = new WatchedXa(physical.getXAResource(), this::end);
        private volatile boolean ended;
        private volatile boolean completed;

        Branch(Transaction transaction) {
            this.transaction = transaction;
        }

        private void end() {
            ended = true;
            try {
                guard.shut();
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
        }
    }
}
