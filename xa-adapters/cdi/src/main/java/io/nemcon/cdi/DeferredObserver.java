package io.nemcon.cdi;

import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.spi.EventContext;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.transaction.InvalidTransactionException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells a transactional observer of one event in its phase (CDI 4.1, 9.4.5). */
record DeferredObserver<T>(ObserverMethod<T> observer, EventContext<T> event, TransactionManager manager)
        implements Synchronization {

    private static final Logger LOG = LoggerFactory.getLogger(DeferredObserver.class);

    void register() throws SystemException {
        Transaction transaction = manager.getTransaction();
        if (transaction == null) {
            tell();
            return;
        }
        try {
            transaction.registerSynchronization(this);
        } catch (RollbackException | IllegalStateException willNotCommit) {
            if (observer.getTransactionPhase() != TransactionPhase.AFTER_SUCCESS) {
                tell();
            }
        }
    }

    @Override
    public void beforeCompletion() {
        if (observer.getTransactionPhase() == TransactionPhase.BEFORE_COMPLETION) {
            tell();
        }
    }

    /** An unknown outcome is neither a success nor a failure. The observer may begin a transaction of its own. */
    @Override
    public void afterCompletion(int status) {
        boolean isDue = switch (observer.getTransactionPhase()) {
            case AFTER_COMPLETION -> true;
            case AFTER_SUCCESS -> status == Status.STATUS_COMMITTED;
            case AFTER_FAILURE -> status == Status.STATUS_ROLLEDBACK;
            case IN_PROGRESS, BEFORE_COMPLETION -> false;
        };
        try {
            if (isDue) {
                Transaction completed = manager.suspend();
                tell();
                manager.resume(completed);
            }
        } catch (SystemException | InvalidTransactionException failed) {
            throw new IllegalStateException("the transaction of " + observer + " could not be set aside", failed);
        }
    }

    private void tell() {
        try {
            observer.notify(event);
        } catch (RuntimeException failed) { // CDI prescribes that it is logged, and affects nothing else.
            LOG.error("the transactional observer {} has failed", observer, failed);
        }
    }
}
