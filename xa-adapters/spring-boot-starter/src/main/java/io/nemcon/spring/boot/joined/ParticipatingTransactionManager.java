package io.nemcon.spring.boot.joined;

import io.nemcon.client.Nemcon;
import io.nemcon.client.context.Propagation;
import java.util.List;
import org.springframework.transaction.NestedTransactionNotSupportedException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.SmartTransactionObject;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Flushes JPA at the end of the outermost {@code @Transactional} method, if Spring did not begin the transaction.
 * Spring leaves that to the commit. But each such method has an entity manager of its own, so the next one would read
 * stale rows and overwrite the changes. Thread-safe.
 */
@SuppressWarnings("serial") // like its superclass, which can only be deserialized where there is JNDI
public class ParticipatingTransactionManager extends JtaTransactionManager {

    private final transient Propagation propagation;

    public ParticipatingTransactionManager(Nemcon nemcon) {
        super(nemcon.userTransaction(), nemcon.transactionManager());
        setTransactionSynchronizationRegistry(nemcon.synchronizationRegistry());
        this.propagation = nemcon.propagation();
    }

    /**
     * Whether the end of this scope has to flush. In a joined request that includes new transactions: the entity
     * manager of open-in-view has registered with the caller's transaction, and their commit does not reach it.
     */
    private boolean flushes(DefaultTransactionStatus status) {
        return Jpa.IS_PRESENT
                && status.isNewSynchronization()
                && status.hasTransaction()
                && (!status.isNewTransaction() || propagation.isJoined());
    }

    /** An entity manager that was opened outside of any method must not become that of the method which begins. */
    @Override
    protected Object doGetTransaction() {
        JoinedSynchronization joined = JoinedSynchronization.current();
        if (joined != null && !joined.isInMethod()) {
            joined.closeEntityManagers(true);
        }
        return super.doGetTransaction();
    }

    @Override
    protected void prepareSynchronization(DefaultTransactionStatus status, TransactionDefinition definition) {
        super.prepareSynchronization(status, definition);
        JoinedSynchronization joined = JoinedSynchronization.current();
        boolean outermost = status.isNewSynchronization();
        if (joined != null && status.hasTransaction() && !joined.isInMethod()) {
            joined.beginMethod(status, definition);
            outermost = !joined.sharesEntityManagers();
        }
        methodBegins(status, definition);
        if (!Jpa.IS_PRESENT || !outermost || !status.hasTransaction()) {
            return;
        }
        try {
            if (propagation.isJoined()) {
                BoundEntityManagers.disableFlushing();
            }
            BoundEntityManagers.synchronize();
        } catch (RuntimeException failed) { // if it were thrown here, Spring would leave the transaction on the thread
            logger.error("An open entity manager can't join the transaction, which can only roll back", failed);
            doSetRollbackOnly(status);
        }
    }

    /** Called for each method that has no savepoint, before open entity managers join its transaction. */
    protected void methodBegins(DefaultTransactionStatus status, TransactionDefinition definition) {}

    /**
     * Refuses a savepoint for the outermost method of a joined request, where there is JPA. Spring opens no entity
     * manager for a savepoint, so the method's changes would be lost.
     */
    protected final void requireMethodAroundSavepoint() {
        JoinedSynchronization joined = JoinedSynchronization.current();
        boolean inMethod = joined == null
                ? TransactionSynchronizationManager.isSynchronizationActive()
                : joined.isInMethod() || joined.sharesEntityManagers();
        if (Jpa.IS_PRESENT && propagation.isJoined() && !inMethod) {
            throw new NestedTransactionNotSupportedException("In a request that joins its caller's transaction, the"
                    + " outermost @Transactional method can't be NESTED, because JPA would not write its changes: call"
                    + " it from a method with the propagation REQUIRED");
        }
    }

    @Override
    protected void prepareForCommit(DefaultTransactionStatus status) {
        super.prepareForCommit(status);
        JoinedSynchronization joined = JoinedSynchronization.current();
        boolean outermostOfCall = joined != null && joined.isOutermost(status);
        boolean outermost = outermostOfCall || status.isNewSynchronization() && status.hasTransaction();
        if (Jpa.IS_PRESENT && outermost && !status.isReadOnly() && !status.isGlobalRollbackOnly()) {
            BoundEntityManagers.requireNoLostChanges();
        }
        if (joined != null && outermostOfCall) {
            if (!status.isGlobalRollbackOnly()) {
                joined.flushEntities(status.isReadOnly());
            }
            endOutermostMethod(status, true);
        } else if (flushes(status) && !status.isReadOnly() && !status.isGlobalRollbackOnly()) {
            TransactionSynchronizationManager.registerSynchronization(new Flush(propagation.isJoined()));
        }
        if (status.isNewSynchronization() && status.hasTransaction() && !status.isNewTransaction()) {
            TransactionSynchronizationManager.registerSynchronization(new Deferral(status.getTransaction()));
        }
    }

    /**
     * Leaves the callbacks after the commit to the transaction, if Spring did not begin that. Spring would also call
     * {@code afterCommit} at the end of the method, whatever becomes of the transaction.
     */
    private final class Deferral implements TransactionSynchronization {
        private final Object transaction;

        Deferral(Object transaction) {
            this.transaction = transaction;
        }

        @Override
        public void beforeCompletion() {
            List<TransactionSynchronization> deferred = Synchronizations.remove(one -> !endsWithMethod(one));
            if (!deferred.isEmpty()) {
                registerAfterCompletionWithExistingTransaction(transaction, deferred);
            }
        }
    }

    /** Ends the method's use of JPA, if it is the outermost one of a call that has joined a transaction. */
    protected final void endOutermostMethod(DefaultTransactionStatus status, boolean succeeded) {
        JoinedSynchronization joined = JoinedSynchronization.current();
        if (joined != null && joined.isOutermost(status)) {
            joined.endMethod(succeeded);
            outermostMethodEnded();
        }
    }

    /** Called when the outermost method of a call that has joined a transaction has ended. */
    protected void outermostMethodEnded() {}

    /**
     * Is registered last, so that it writes what listeners change before the commit.
     *
     * @param isFinal whether later changes of the entities stay unwritten, as they do after a commit
     */
    private record Flush(boolean isFinal) implements TransactionSynchronization {

        @Override
        public void beforeCommit(boolean readOnly) {
            BoundEntityManagers.flush();
            if (isFinal) {
                BoundEntityManagers.disableFlushing();
            }
        }
    }

    /**
     * Completes the synchronizations of entity managers now, and all others with the transaction. Until it is
     * completed, an entity manager that outlives the method keeps the method's settings: after a read-only method it
     * would write nothing.
     */
    @Override
    protected void registerAfterCompletionWithExistingTransaction(
            Object transaction, List<TransactionSynchronization> synchronizations) {
        boolean rollsBack = transaction instanceof SmartTransactionObject smart && smart.isRollbackOnly();
        invokeAfterCompletion(
                synchronizations.stream().filter(this::endsWithMethod).toList(),
                rollsBack
                        ? TransactionSynchronization.STATUS_ROLLED_BACK
                        : TransactionSynchronization.STATUS_COMMITTED);
        List<TransactionSynchronization> others =
                synchronizations.stream().filter(one -> !endsWithMethod(one)).toList();
        if (!others.isEmpty()) {
            super.registerAfterCompletionWithExistingTransaction(transaction, others);
        }
    }

    private boolean endsWithMethod(TransactionSynchronization synchronization) {
        return synchronization instanceof Flush
                || synchronization instanceof Deferral
                || synchronization instanceof BoundResource
                || (Jpa.IS_PRESENT && BoundEntityManagers.areResetBy(synchronization));
    }
}
