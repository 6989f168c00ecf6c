package io.nemcon.spring.transaction;

import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;

/**
 * Nemcon's transaction manager under the class of a JDBC manager: that of the application, or the one that Spring Boot
 * would have created, for which Spring Batch's guides ask. The public methods of a transaction manager are final, so each of its steps
 * is forwarded. Thread-safe.
 */
@SuppressWarnings("serial") // like the manager that it forwards to
public final class JdbcManagerAdapter extends JdbcTransactionManager implements ManagerAdapter {

    private final SpringTransactionManager manager;

    JdbcManagerAdapter(SpringTransactionManager manager, @Nullable DataSource source) {
        this.manager = manager;
        setDataSource(source);
        ManagerAdapter.copySettings(manager, this);
    }

    /**
     * Lets fields and parameters of its class be injected, unless the application has such a bean. The adapter is not a
     * bean itself, because the application would then have two transaction managers to choose from.
     */
    public static void offerIn(ConfigurableListableBeanFactory beans) {
        if (beans.getBeanNamesForType(DataSourceTransactionManager.class, true, false).length == 0) {
            ObjectFactory<@Nullable Object> adapter = () -> beans.getBeanProvider(JtaTransactionManager.class)
                                    .getIfUnique()
                            instanceof SpringTransactionManager manager
                    ? new JdbcManagerAdapter(
                            manager, beans.getBeanProvider(DataSource.class).getIfUnique())
                    : null;
            beans.registerResolvableDependency(DataSourceTransactionManager.class, adapter);
        }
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
