package io.nemcon.spring.transaction;

import io.nemcon.client.Nemcon;
import io.nemcon.client.branch.BranchSettings;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.client.jta.internal.UnfinishedTransactions;
import io.nemcon.spring.jpa.PersistenceUnits;
import io.nemcon.spring.jpa.SharedConnections;
import io.nemcon.spring.routing.LazyProxies;
import io.nemcon.spring.routing.Routers;
import io.nemcon.spring.scope.BoundEntityManagers;
import io.nemcon.spring.scope.Jpa;
import io.nemcon.spring.scope.JtaUnit;
import io.nemcon.spring.scope.MethodCallbacks;
import io.nemcon.spring.scope.Scope;
import io.nemcon.spring.transaction.OutermostMethods.Coverage;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.UserTransaction;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.NestedTransactionNotSupportedException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.jta.JtaTransactionObject;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.util.ObjectUtils;
import org.springframework.util.StringUtils;

/**
 * Runs Spring's transactions as Nemcon's, and behaves like Spring's local transaction managers: it applies isolation
 * levels and the read-only mode, nests by savepoints, and translates the failures of a commit. A method that would begin a
 * transaction without Nemcon is one of the {@link OutermostMethods}. Thread-safe.
 */
public class SpringTransactionManager extends JtaTransactionManager {

    private static final long serialVersionUID = 1L;

    private final transient Nemcon nemcon;
    private final transient CommitFailures failures;
    private final transient Routers routers;
    private final transient SharedConnections connections;
    private final transient @Nullable UnfinishedTransactions unfinished;
    private final transient ListableBeanFactory beans;
    private final transient OutermostMethods outermost;
    private final transient List<JtaUnit> units;
    private final transient LazyProxies lazyProxies = new LazyProxies();

    /** Whether its transactions are those of listeners or jobs, which are no methods themselves. */
    private boolean surrounds;

    /** Whether the application has switched {@code globalRollbackOnParticipationFailure} off. */
    private boolean toleratesInnerFailures;

    /** Whether the application has switched {@code nestedTransactionAllowed} off. */
    private boolean refusesNesting;

    /** @param beans has the application's exception translators and routing data sources */
    public SpringTransactionManager(Nemcon nemcon, ListableBeanFactory beans) {
        super(nemcon.userTransaction(), nemcon.transactionManager());
        setTransactionSynchronizationRegistry(nemcon.synchronizationRegistry());
        this.beans = beans;
        this.nemcon = nemcon;
        this.failures = new CommitFailures(beans);
        this.routers = beans.getBeanProvider(Routers.class).getIfAvailable(Routers::new);
        this.connections = beans.getBeanProvider(SharedConnections.class).getIfAvailable(SharedConnections::new);
        this.unfinished = beans.getBeanProvider(UnfinishedTransactions.class).getIfAvailable();
        this.outermost = new OutermostMethods(nemcon, connections);
        this.units = Jpa.IS_PRESENT ? PersistenceUnits.jtaUnitsOf(beans) : List.of();
        setAllowCustomIsolationLevels(true);
    }

    /** Returns a manager like this one for transactions that begin around the application's methods, as a listener's do. */
    public SpringTransactionManager surrounding() {
        SpringTransactionManager copy = new SpringTransactionManager(nemcon, beans);
        ManagerAdapter.copySettings(this, copy);
        copy.surrounds = true;
        return copy;
    }

    /** Like {@link #surrounding()}. Returns the manager itself if it is none of Nemcon's. */
    public static PlatformTransactionManager surrounding(PlatformTransactionManager manager) {
        Object own = manager instanceof ManagerAdapter adapter ? adapter.manager() : manager;
        return own instanceof SpringTransactionManager nemcons ? nemcons.surrounding() : manager;
    }

    /** Takes over the settings for inner methods, because Spring takes some outermost methods for inner ones. */
    @Override
    public void afterPropertiesSet() {
        super.afterPropertiesSet();
        toleratesInnerFailures |= !isGlobalRollbackOnParticipationFailure();
        refusesNesting |= !isNestedTransactionAllowed();
        setGlobalRollbackOnParticipationFailure(true);
        setNestedTransactionAllowed(true);
    }

    // ---- the beginning of a method

    @Override
    protected JtaTransactionObject doGetJtaTransaction(UserTransaction userTransaction) {
        return new NestableTransaction(userTransaction, this::control);
    }

    /** An entity manager that was opened outside of any method must not become that of the method which begins. */
    @Override
    protected Object doGetTransaction() {
        if (Jpa.IS_PRESENT && Scope.isOutsideOfMethods()) {
            BoundEntityManagers.reset();
        }
        return super.doGetTransaction();
    }

    /** Spring does not report a method that only gets a savepoint, so that of an outermost one is set by {@link #doBegin}. */
    @Override
    protected boolean useSavepointForNestedTransaction() {
        boolean isInner = !isOutermost(TransactionDefinition.PROPAGATION_NESTED);
        if (isInner && refusesNesting) {
            throw new NestedTransactionNotSupportedException(
                    "this transaction manager allows no NESTED method in a transaction: set its nestedTransactionAllowed");
        }
        return isInner;
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {
        if (!isExistingTransaction(transaction)) {
            super.doBegin(transaction, definition);
            routers.begin();
        } else if (!control().isRollingBack()) {
            MethodScope.of(transaction).savepoint = ((NestableTransaction) transaction).setSavepoint();
        }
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
        if (!surrounds) {
            methodBegins(status, definition);
        } else if (MethodScope.hasBegunTransaction(status)) {
            outermost.surround(requireCurrent(), status, ObjectUtils.identityToString(definition));
        }
    }

    void methodBegins(DefaultTransactionStatus status, TransactionDefinition definition) {
        if (!status.hasTransaction() || !nemcon.enlister().inTransaction()) {
            return;
        }
        if (isOutermost(definition.getPropagationBehavior())) {
            beginOutermost(status, definition, everything(), Collections.singletonList(null));
        } else {
            participate();
        }
    }

    /** Whether a method that begins now in the thread's transaction would be outermost without Nemcon. */
    boolean isOutermost(int propagation) {
        Scope around = Scope.current();
        return around == null
                || around.kind() == Scope.Kind.SURROUNDING
                || (around.kind() == Scope.Kind.SUPPORTS && propagation != TransactionDefinition.PROPAGATION_SUPPORTS);
    }

    final Coverage everything() {
        return new Coverage(resource -> true, routers.all(), units);
    }

    /** Whether Spring's JpaTransactionManager would be in this one's place without Nemcon. */
    boolean hasJpa() {
        return !surrounds && !units.isEmpty();
    }

    /** @param tenantUnits the factories whose tenant's connection JDBC code shares; null stands for the primary one */
    final void beginOutermost(
            DefaultTransactionStatus status,
            TransactionDefinition definition,
            Coverage covered,
            List<@Nullable Object> tenantUnits) {
        outermost.begin(
                requireCurrent(),
                status,
                definition,
                determineTimeout(definition),
                covered,
                later -> registerAfterCompletionWithExistingTransaction(status.getTransaction(), List.of(later)));
        tenantUnits.forEach(unit -> connections.bindTenant(unit, MethodScope.ownerFor(status)));
    }

    final void participate() {
        routers.participate();
    }

    // ---- the end of a method

    /**
     * The commit is tried where Nemcon has marked the transaction, because its exception gives the reason. Spring's
     * JpaTransactionManager tries it too, and so runs the callbacks before the commit.
     */
    @Override
    protected boolean shouldCommitOnGlobalRollbackOnly() {
        if (current() == null || hasJpa() || !control().isMarkedByApplication()) {
            return true;
        }
        Scope scope = Scope.current();
        return scope != null && scope.kind() == Scope.Kind.METHOD && scope.commitsLater();
    }

    /** Spring does not roll back after every kind of exception, so a method that fails here is ended here. */
    @Override
    protected void prepareForCommit(DefaultTransactionStatus status) {
        MethodScope method = MethodScope.of(status);
        method.abandonInnerMethods();
        if (Jpa.IS_PRESENT && method.scope != null && !status.isReadOnly() && !status.isGlobalRollbackOnly()) {
            BoundEntityManagers.requireNoLostChanges();
        }
        if (status.hasSavepoint() && status.isGlobalRollbackOnly() && control().isMarkedByApplication()) {
            UnexpectedRollbackException rolledBack = rolledBack();
            status.rollbackToHeldSavepoint();
            throw rolledBack;
        }
        if (MethodScope.hasBegunTransaction(status)) {
            if (status.isReadOnly()) {
                lazyProxies.warnOfUnusedReadOnlySource();
            }
        } else if (status.hasTransaction()) {
            try {
                endBeforeTransaction(status, method);
            } catch (TransactionException failed) {
                fail(status);
                throw failed;
            }
        }
    }

    private void endBeforeTransaction(DefaultTransactionStatus status, MethodScope method) {
        MethodCallbacks callbacks = method.callbacks;
        boolean triesCommit = !status.isGlobalRollbackOnly() || (method.reportsRollback && hasJpa());
        if (callbacks != null && triesCommit) {
            callbacks.beforeCommit();
        }
        if (!status.isGlobalRollbackOnly()) {
            method.writeChanges();
        } else if (method.reportsRollback) {
            throw rolledBack();
        }
        method.end(!status.isGlobalRollbackOnly());
    }

    private UnexpectedRollbackException rolledBack() {
        return new UnexpectedRollbackException(
                current() + " can only roll back: " + control().rollbackReason());
    }

    private void fail(DefaultTransactionStatus status) {
        if (status.isNewTransaction()) {
            doRollback(status);
        } else {
            doSetRollbackOnly(status);
        }
    }

    /** A method that fails inside a nested transaction spoils only that one. */
    @Override
    protected void doSetRollbackOnly(DefaultTransactionStatus status) {
        MethodScope method = MethodScope.of(status);
        try {
            method.abandonInnerMethods();
            if (!toleratesInnerFailures || method.scope != null || status.isLocalRollbackOnly()) {
                markRollbackOnly(status);
            }
        } finally {
            method.end(false);
        }
        method.afterFailure.run();
    }

    private void markRollbackOnly(DefaultTransactionStatus status) {
        int state = nemcon.synchronizationRegistry().getTransactionStatus();
        if (state != Status.STATUS_ACTIVE && state != Status.STATUS_MARKED_ROLLBACK) {
            super.doSetRollbackOnly(status);
        } else if (control().isJoined()) {
            String method = StringUtils.hasText(status.getTransactionName()) ? " " + status.getTransactionName() : "";
            control()
                    .setRollbackOnlyUntilSavepoint(
                            "its transactional method" + method + " has failed or asked for a rollback");
        } else {
            control().setRollbackOnlyUntilSavepoint();
        }
    }

    @Override
    protected void doCommit(DefaultTransactionStatus status) {
        if (status.isNested()) {
            endSavepoint(status, false);
            return;
        }
        Transaction committed = current();
        if (!status.isGlobalRollbackOnly()) {
            MethodScope.of(status).writeChanges();
        }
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
        if (status.isNested()) {
            doSetRollbackOnly(status);
            endSavepoint(status, true);
            return;
        }
        MethodScope.of(status).abandonInnerMethods();
        routers.beforeCompletion(status.getTransaction());
        super.doRollback(status);
    }

    private static void endSavepoint(DefaultTransactionStatus status, boolean rollsBack) {
        Object savepoint = MethodScope.of(status).savepoint;
        if (savepoint != null && status.getTransaction() instanceof NestableTransaction transaction) {
            transaction.endSavepoint(savepoint, rollsBack);
        }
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
    protected boolean isExistingTransaction(Object transaction) {
        return super.isExistingTransaction(transaction);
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
        return TransactionControl.of(requireCurrent());
    }

    private Transaction requireCurrent() {
        Transaction current = current();
        if (current == null) {
            throw new IllegalTransactionStateException("this thread has no transaction");
        }
        return current;
    }

    final @Nullable Transaction current() {
        try {
            return nemcon.transactionManager().getTransaction();
        } catch (SystemException failed) {
            throw new TransactionSystemException("the transaction of this thread could not be determined", failed);
        }
    }
}
