package io.nemcon.spring.boot.transaction;

import io.nemcon.client.Nemcon;
import io.nemcon.client.branch.BranchSettings;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.spring.boot.joined.JoinedSynchronization;
import io.nemcon.spring.boot.joined.ParticipatingTransactionManager;
import io.nemcon.spring.boot.jpa.SharedConnections;
import io.nemcon.spring.boot.risk.UnfinishedTransactions;
import io.nemcon.spring.boot.routing.LazyProxies;
import io.nemcon.spring.boot.routing.Routers;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.UserTransaction;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.jta.JtaTransactionObject;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.util.StringUtils;

/**
 * Runs Spring's transactions as Nemcon's, and behaves like Spring's local transaction managers: it applies isolation
 * levels and the read-only mode, nests by savepoints, and translates the failures of a commit. Thread-safe.
 */
public class SpringTransactionManager extends ParticipatingTransactionManager {

    private static final long serialVersionUID = 1L;

    private final transient Nemcon nemcon;
    private final transient CommitFailures failures;
    private final transient Routers routers;
    private final transient SharedConnections connections;
    private final transient @Nullable UnfinishedTransactions unfinished;
    private final transient MovedCommits movedCommits;
    private final transient LazyProxies lazyProxies = new LazyProxies();

    /** @param beans has the application's exception translators and routing data sources */
    public SpringTransactionManager(Nemcon nemcon, ListableBeanFactory beans) {
        super(nemcon);
        this.nemcon = nemcon;
        this.failures = new CommitFailures(beans);
        this.routers = beans.getBeanProvider(Routers.class).getIfAvailable(Routers::new);
        this.connections = beans.getBeanProvider(SharedConnections.class).getIfAvailable(SharedConnections::new);
        this.unfinished = beans.getBeanProvider(UnfinishedTransactions.class).getIfAvailable();
        this.movedCommits = new MovedCommits(RiskRegistry.of(nemcon.risks()));
        setAllowCustomIsolationLevels(true);
    }

    @Override
    protected JtaTransactionObject doGetJtaTransaction(UserTransaction userTransaction) {
        return new NestableTransaction(userTransaction, this::control);
    }

    @Override
    protected boolean useSavepointForNestedTransaction() {
        requireMethodAroundSavepoint();
        return true;
    }

    @Override
    protected void doJtaBegin(JtaTransactionObject transaction, TransactionDefinition definition)
            throws NotSupportedException, SystemException {
        super.doJtaBegin(transaction, definition);
        control().configure(new BranchSettings(definition.getIsolationLevel(), definition.isReadOnly()));
    }

    /** Routers may go by the read-only mode, so they are asked when Spring has set that. */
    @Override
    protected void prepareSynchronization(DefaultTransactionStatus status, TransactionDefinition definition) {
        super.prepareSynchronization(status, definition);
        if (unfinished != null && status.isNewTransaction()) {
            unfinished.onBegin(status.getTransaction(), () -> rollback(status));
        }
        if (!status.hasTransaction() || !nemcon.enlister().inTransaction()) {
            return;
        }
        if (isOutermost(status)) {
            routers.begin(status.isNewTransaction());
            bindTenantOfPrimaryUnit(status);
        } else {
            routers.participate();
        }
        if (!status.isNewTransaction()) {
            watchIfOutermost(status, definition);
        }
    }

    /** Without Nemcon, the outermost method of a listener or of a served call would commit by itself. */
    private void watchIfOutermost(DefaultTransactionStatus status, TransactionDefinition definition) {
        JoinedSynchronization joined = JoinedSynchronization.current();
        ListenerScope listener = ListenerScope.current();
        MethodScope scope = MethodScope.of(status);
        if (joined != null && joined.isOutermost(status)) {
            watchMovedCommit("a call", status, definition);
        } else if (listener != null && listener.isOutsideMethods()) {
            movedCommits.watch(listener.listener, definition, scope, control(), status::flush);
            listener.enter(scope);
        }
    }

    /** Called before a method that would commit by itself without Nemcon, and that writes its entities at its end. */
    final void watchMovedCommit(String place, DefaultTransactionStatus status, TransactionDefinition definition) {
        movedCommits.watch(place, definition, MethodScope.of(status), control(), () -> {});
    }

    private static boolean isOutermost(DefaultTransactionStatus status) {
        JoinedSynchronization joined = JoinedSynchronization.current();
        return status.isNewSynchronization() || (joined != null && joined.isOutermost(status));
    }

    @Override
    protected void methodBegins(DefaultTransactionStatus status, TransactionDefinition definition) {
        if (status.hasTransaction() && isOutermost(status)) {
            connections.bindStandIns(MethodScope.ownerFor(status));
        }
    }

    /** Without Nemcon this manager would be that of the primary persistence unit. */
    void bindTenantOfPrimaryUnit(DefaultTransactionStatus status) {
        connections.bindTenant(null, MethodScope.ownerFor(status));
    }

    /** Spring does not roll back after every kind of exception, so a method that fails here is ended here. */
    @Override
    protected void prepareForCommit(DefaultTransactionStatus status) {
        if (status.isNewTransaction() || !status.hasTransaction()) {
            super.prepareForCommit(status);
            if (status.isNewTransaction() && status.isReadOnly()) {
                lazyProxies.warnOfUnusedReadOnlySource();
            }
            return;
        }
        MethodScope scope = MethodScope.of(status);
        try {
            if (!status.isGlobalRollbackOnly()) {
                scope.writeChanges();
            }
            super.prepareForCommit(status);
        } catch (TransactionException failed) {
            doSetRollbackOnly(status);
            throw failed;
        }
        scope.end(true);
    }

    /** A method that fails inside a nested transaction spoils only that one. */
    @Override
    protected void doSetRollbackOnly(DefaultTransactionStatus status) {
        try {
            markRollbackOnly(status);
        } finally {
            if (!status.isNewTransaction()) {
                MethodScope.of(status).end(false);
            }
        }
    }

    private void markRollbackOnly(DefaultTransactionStatus status) {
        if (nemcon.synchronizationRegistry().getTransactionStatus() != Status.STATUS_ACTIVE) {
            super.doSetRollbackOnly(status);
        } else if (control().isJoined()) {
            String method = StringUtils.hasText(status.getTransactionName()) ? " " + status.getTransactionName() : "";
            control()
                    .setRollbackOnlyUntilSavepoint(
                            "its transactional method" + method + " has failed or asked for a rollback");
        } else {
            control().setRollbackOnlyUntilSavepoint();
        }
        endOutermostMethod(status, false);
    }

    @Override
    protected void outermostMethodEnded() {
        routers.forgetKeys();
    }

    /** The commit is tried where Nemcon has marked the transaction, because its exception gives the reason. */
    @Override
    protected boolean shouldCommitOnGlobalRollbackOnly() {
        Transaction current = current();
        return current == null || !TransactionControl.of(current).isMarkedByApplication();
    }

    @Override
    protected void doCommit(DefaultTransactionStatus status) {
        Transaction committed = current();
        routers.beforeCompletion(status.getTransaction());
        try {
            super.doCommit(status);
        } catch (UnexpectedRollbackException rolledBack) {
            if (rolledBack.getCause() == null
                    && committed != null
                    && TransactionControl.of(committed).hasTimedOut()) {
                throw new UnexpectedRollbackException(committed + " was rolled back, because it timed out; for more"
                        + " time, set the timeout of @Transactional, or nemcon.transaction-timeout");
            }
            throw failures.translate(rolledBack);
        }
    }

    @Override
    protected void doRollback(DefaultTransactionStatus status) {
        routers.beforeCompletion(status.getTransaction());
        super.doRollback(status);
    }

    @Override
    protected void doCleanupAfterCompletion(Object transaction) {
        try {
            MethodScope.of(transaction).end(true);
        } finally {
            if (unfinished != null) {
                unfinished.onEnd(transaction);
            }
            routers.afterCallbacks(transaction);
            super.doCleanupAfterCompletion(transaction);
        }
    }

    // ---- overridden only so that the adapters may call them

    @Override
    protected Object doGetTransaction() {
        return super.doGetTransaction();
    }

    @Override
    protected boolean isExistingTransaction(Object transaction) {
        return super.isExistingTransaction(transaction);
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {
        super.doBegin(transaction, definition);
    }

    @Override
    protected Object doSuspend(Object transaction) {
        return super.doSuspend(transaction);
    }

    @Override
    protected void doResume(@Nullable Object transaction, Object suspended) {
        super.doResume(transaction, suspended);
    }

    @Override
    protected void registerAfterCompletionWithExistingTransaction(
            Object transaction, List<TransactionSynchronization> synchronizations) {
        super.registerAfterCompletionWithExistingTransaction(transaction, synchronizations);
    }

    // ---- the transaction of this thread

    final TransactionControl control() {
        Transaction current = current();
        if (current == null) {
            throw new IllegalTransactionStateException("this thread has no transaction");
        }
        return TransactionControl.of(current);
    }

    final @Nullable Transaction current() {
        try {
            return nemcon.transactionManager().getTransaction();
        } catch (SystemException failed) {
            throw new TransactionSystemException("the transaction of this thread could not be determined", failed);
        }
    }
}
