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
import org.springframework.util.ClassUtils;

/**
 * Flushes JPA at the end of the outermost {@code @Transactional} method, if Spring did not begin the transaction.
 * Spring leaves that to the commit. But each such method has an entity manager of its own, so the next one would read
 * stale rows and overwrite the changes. Thread-safe.
 */
@SuppressWarnings("serial") // like its superclass, which can only be deserialized where there is JNDI
public class ParticipatingTransactionManager extends JtaTransactionManager {

    private final transient Propagation propagation;
    private final boolean hasJpa = isPresent("org.springframework.orm.jpa.EntityManagerHolder")
            && isPresent("jakarta.persistence.EntityManager");

    public ParticipatingTransactionManager(Nemcon nemcon) {
        super(nemcon.userTransaction(), nemcon.transactionManager());
        setTransactionSynchronizationRegistry(nemcon.synchronizationRegistry());
        this.propagation = nemcon.propagation();
    }

    private static boolean isPresent(String type) {
        return ClassUtils.isPresent(type, ParticipatingTransactionManager.class.getClassLoader());
    }

    /**
     * Whether the end of this scope has to flush. In a joined request that includes new transactions: the entity
     * manager of open-in-view has registered with the caller's transaction, and their commit does not reach it.
     */
    private boolean flushes(DefaultTransactionStatus status) {
        return hasJpa
                && status.isNewSynchronization()
                && status.hasTransaction()
                && (!status.isNewTransaction() || propagation.isJoined());
    }

    @Override
    protected void prepareSynchronization(DefaultTransactionStatus status, TransactionDefinition definition) {
        super.prepareSynchronization(status, definition);
        if (!hasJpa || !status.isNewSynchronization() || !status.hasTransaction()) {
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

    /**
     * Refuses a savepoint for the outermost method of a joined request, where there is JPA. Spring opens no entity
     * manager for a savepoint, so the method's changes would be lost.
     */
    protected final void requireMethodAroundSavepoint() {
        if (hasJpa && propagation.isJoined() && !TransactionSynchronizationManager.isSynchronizationActive()) {
            throw new NestedTransactionNotSupportedException("In a request that joins its caller's transaction, the"
                    + " outermost @Transactional method can't be NESTED, because JPA would not write its changes: call"
                    + " it from a method with the propagation REQUIRED");
        }
    }

    @Override
    protected void prepareForCommit(DefaultTransactionStatus status) {
        super.prepareForCommit(status);
        if (flushes(status) && !status.isReadOnly() && !status.isGlobalRollbackOnly()) {
            TransactionSynchronizationManager.registerSynchronization(new Flush(propagation.isJoined()));
        }
    }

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
        return synchronization instanceof Flush || (hasJpa && BoundEntityManagers.areResetBy(synchronization));
    }
}
