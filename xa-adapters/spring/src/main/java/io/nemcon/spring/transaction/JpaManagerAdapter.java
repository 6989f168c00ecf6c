package io.nemcon.spring.transaction;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;

/** Like {@link JdbcManagerAdapter}, under the class of the application's JPA manager. Thread-safe. */
@SuppressWarnings("serial") // like the manager that it forwards to
public final class JpaManagerAdapter extends JpaTransactionManager implements ManagerAdapter {

    private final SpringTransactionManager manager;

    JpaManagerAdapter(SpringTransactionManager manager, JpaTransactionManager replaced) {
        this.manager = manager;
        setEntityManagerFactory(replaced.getEntityManagerFactory());
        setDataSource(replaced.getDataSource());
        setJpaDialect(replaced.getJpaDialect());
        ManagerAdapter.copySettings(manager, this);
    }

    @Override
    public SpringTransactionManager manager() {
        return manager;
    }

    @Override
    protected Object doGetTransaction() {
        return manager.doGetTransaction();
    }

    @Override
    protected boolean isExistingTransaction(Object transaction) {
        return manager.isExistingTransaction(transaction);
    }

    @Override
    protected boolean useSavepointForNestedTransaction() {
        return manager.useSavepointForNestedTransaction();
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {
        manager.doBegin(transaction, definition);
    }

    @Override
    protected void prepareSynchronization(DefaultTransactionStatus status, TransactionDefinition definition) {
        manager.prepareSynchronization(status, definition);
    }

    @Override
    protected Object doSuspend(Object transaction) {
        return manager.doSuspend(transaction);
    }

    @Override
    protected void doResume(@Nullable Object transaction, Object suspended) {
        manager.doResume(transaction, suspended);
    }

    @Override
    protected boolean shouldCommitOnGlobalRollbackOnly() {
        return manager.shouldCommitOnGlobalRollbackOnly();
    }

    @Override
    protected void prepareForCommit(DefaultTransactionStatus status) {
        manager.prepareForCommit(status);
    }

    @Override
    protected void doCommit(DefaultTransactionStatus status) {
        manager.doCommit(status);
    }

    @Override
    protected void doRollback(DefaultTransactionStatus status) {
        manager.doRollback(status);
    }

    @Override
    protected void doSetRollbackOnly(DefaultTransactionStatus status) {
        manager.doSetRollbackOnly(status);
    }

    @Override
    protected void registerAfterCompletionWithExistingTransaction(
            Object transaction, List<TransactionSynchronization> synchronizations) {
        manager.registerAfterCompletionWithExistingTransaction(transaction, synchronizations);
    }

    @Override
    protected void doCleanupAfterCompletion(Object transaction) {
        manager.doCleanupAfterCompletion(transaction);
    }
}
