package io.nemcon.spring.boot.risk;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.HandedTask;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.internal.WriteChecks;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.client.risk.RiskRefusedException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Reports {@code @Transactional} methods whose writes are not atomic or not guarded: those that run without their
 * transaction or lock, release a monitor too early, or commit after a checked exception. Thread-safe.
 */
public final class TransactionalMethods {
    /** With more classes than this, their locks are looked for anew. */
    private static final int CLASSES_MAX = 10_000;

    /** What is known of one transaction. */
    private static final class State {
        volatile boolean hasWritten;
        volatile @Nullable Suspicion suspicion;
        volatile @Nullable MethodLocks locks;
    }

    /** The outermost method of a call that has joined a transaction, which other calls may share. */
    private record JoinedMethod(Transaction transaction, TransactionStatus status, State state) {}

    private final Nemcon nemcon;
    private final RiskRegistry risks;
    private final BooleanSupplier hasLockedMethods;
    private final AwaitedTasks tasks;
    private final LambdasOnOtherThreads lambdas = new LambdasOnOtherThreads();
    private final HeldMonitors monitors = new HeldMonitors();
    private final Map<String, BeanLocks> beanLocks = new ConcurrentHashMap<>();

    @SuppressWarnings("ThreadLocalUsage") // Each application context has a client of its own.
    private final ThreadLocal<@Nullable JoinedMethod> joinedMethod = new ThreadLocal<>();

    /** Begins to watch the writes of this client. */
    public TransactionalMethods(Nemcon nemcon, BooleanSupplier hasLockedMethods) {
        this.hasLockedMethods = hasLockedMethods;
        this.nemcon = nemcon;
        this.risks = RiskRegistry.of(nemcon.risks());
        this.tasks = new AwaitedTasks(risks.policy());
        risks.writes().add(this::beforeWriteOutsideTransaction);
        risks.writes().addInTransaction(() -> checkWrite(state()));
        risks.writes().addResults(new JoinedWrites());
    }

    /** Called when Spring has begun a transaction that may write, on a thread that had none. */
    public void onOutermostBegin() {
        Suspicion suspicion = findMissingTransaction(true);
        tasks.onBegin();
        Transaction transaction = Transactions.ofThread(nemcon.transactionManager());
        if (transaction != null && risks.policy() == RiskPolicy.REFUSE) {
            lambdas.onBegin(transaction);
        }
        State state = suspicion == null ? null : state();
        if (state != null) {
            state.suspicion = suspicion;
        }
    }

    /** Called when the transaction of {@link #onOutermostBegin} has ended. */
    public void onOutermostEnd() {
        tasks.onEnd();
        lambdas.onEnd();
    }

    /**
     * Called before the outermost method of a transaction that this process has begun.
     *
     * @param method its class and name
     */
    public void onOutermostMethod(String method, ListableBeanFactory beans) {
        State state = state();
        if (state != null) {
            beginMethod(state, method, beans);
        }
    }

    /** Called before the outermost method of a call that has joined a transaction. Returns what to run at its end. */
    public Runnable onJoinedMethod(
            Transaction joined, TransactionStatus status, String method, ListableBeanFactory beans) {
        State state = new State();
        beginMethod(state, method, beans);
        joinedMethod.set(new JoinedMethod(joined, status, state));
        return joinedMethod::remove;
    }

    private void beginMethod(State state, String method, ListableBeanFactory beans) {
        noteMethod(state, method);
        int dot = method.lastIndexOf('.');
        if (dot < 0 || BeanLocks.isOfLibrary(method) || !risks.isWorthChecking(RiskKind.LOCK_RELEASED_EARLY, method)) {
            state.locks = null;
            return;
        }
        if (beanLocks.size() > CLASSES_MAX) {
            beanLocks.clear();
        }
        BeanLocks bean = beanLocks.computeIfAbsent(method.substring(0, dot), type -> new BeanLocks(type, beans));
        state.locks = new MethodLocks(risks, monitors, bean, method);
    }

    /**
     * Called before a method that such a method calls. JPA writes its changes only later.
     *
     * @param isJoined whether another process has begun the transaction
     */
    public void onInnerMethod(String method, boolean isJoined) {
        JoinedMethod joined = joinedMethod();
        State state = joined != null ? joined.state() : isJoined ? null : state();
        if (state == null) {
            return;
        }
        noteMethod(state, method);
        if (state.suspicion == null && hasLockedMethods.getAsBoolean()) {
            state.suspicion = TransactionalFrames.findMissingLock();
        }
        MethodLocks locks = state.locks;
        if (locks != null && locks.isOfCallingThread()) {
            locks.onInnerMethod(method);
        }
    }

    private void noteMethod(State state, String method) {
        Suspicion refusedBefore = lambdas.onMethod(method);
        if (refusedBefore != null) {
            state.suspicion = refusedBefore;
        }
    }

    private @Nullable Suspicion findMissingTransaction(boolean beginning) {
        Suspicion suspicion = TransactionalFrames.find(beginning);
        return suspicion != null ? suspicion : tasks.find();
    }

    /** Called before Spring's default commits after this exception. Returns true to roll back instead. */
    boolean refusesCommitAfter(Throwable thrown, String method) {
        State state = nemcon.enlister().inTransaction() ? state() : null;
        if (state == null) {
            return false;
        }
        Suspicion suspicion = new Suspicion(
                RiskKind.COMMIT_AFTER_EXCEPTION,
                method,
                "the method " + method + " has written, and has ended with "
                        + thrown.getClass().getName());
        if (!state.hasWritten) {
            state.suspicion = suspicion; // JPA writes during the commit.
            return false;
        }
        Risk risk = risks.report(suspicion.kind(), suspicion.subject(), suspicion.detail());
        if (risk.status() != Risk.Status.REFUSED) {
            return false;
        }
        thrown.addSuppressed(new RiskRefusedException(risk));
        return true;
    }

    private void checkWrite(@Nullable State state) throws SQLException {
        if (state != null) {
            state.hasWritten = true;
            check(state.suspicion);
        }
        if (hasLockedMethods.getAsBoolean()) {
            check(TransactionalFrames.findMissingLock());
        }
        MethodLocks locks = state == null ? null : state.locks;
        if (locks != null && locks.isOfCallingThread()) {
            locks.beforeWrite();
        }
    }

    /** The client runs no checks before the writes of a joined call. Afterwards, a refusal still stops the commit. */
    private final class JoinedWrites implements WriteChecks.Results {
        @Override
        public void onWritten(String resource, String sql, boolean autoCommit) {
            JoinedMethod joined = autoCommit ? null : joinedMethod();
            if (joined == null) {
                return;
            }
            try {
                checkWrite(joined.state());
            } catch (SQLException refused) {
                TransactionControl.of(joined.transaction()).setRollbackOnlyAfterRefusal(refused);
            }
        }

        @Override
        public void onAutoCommitFailed(String resource, SQLException failure) {}
    }

    /** Returns null unless the calling thread is in such a method, and has not suspended its transaction. */
    private @Nullable JoinedMethod joinedMethod() {
        JoinedMethod joined = joinedMethod.get();
        return joined != null
                        && !joined.status().isCompleted()
                        && joined.transaction().equals(Transactions.ofThread(nemcon.transactionManager()))
                ? joined
                : null;
    }

    /** Spring's flag is also set in the transactions of other managers, and in the callbacks after a commit. */
    private void beforeWriteOutsideTransaction(String resource) throws SQLException {
        if (!nemcon.enlister().inTransaction()) {
            check(
                    TransactionSynchronizationManager.isActualTransactionActive()
                            ? LocalTransactions.besideWriteTo(resource)
                            : findMissingTransaction(false));
        }
    }

    private void check(@Nullable Suspicion suspicion) throws SQLException {
        if (suspicion == null) {
            return;
        }
        boolean onOtherThread = suspicion.kind() == RiskKind.WORK_ON_OTHER_THREAD;
        if (onOtherThread && HandedTask.ofThread(risks) != null) {
            return; // A task of a watched executor is reported under that executor's name.
        }
        try {
            risks.checkStatement(suspicion.kind(), suspicion.subject(), suspicion.detail());
        } catch (SQLException refused) {
            if (!onOtherThread || stopsLambda(suspicion, refused)) {
                throw refused;
            }
        }
    }

    /** If the lambda's transaction has committed already, a refusal would leave the work half done. */
    private boolean stopsLambda(Suspicion lambda, SQLException refusal) {
        boolean rollsBack = lambdas.rollBackCallers(lambda, refusal);
        if (tasks.find() != null) {
            return true;
        }
        if (lambdas.hasEndedOtherwise(lambda, rollsBack)) {
            risks.report(
                    RiskKind.PARTIAL_COMMIT,
                    lambda.subject(),
                    "a write of a lambda of " + lambda.subject() + " on another thread was "
                            + (rollsBack ? "refused" : "let through")
                            + ", but it may belong to an earlier transaction of"
                            + " that method, which has " + (rollsBack ? "committed" : "rolled back"));
        }
        return rollsBack;
    }

    /** Returns null if the thread's transaction has ended, so that it can commit nothing. */
    private @Nullable State state() {
        TransactionSynchronizationRegistry registry = nemcon.synchronizationRegistry();
        try {
            State state = (State) registry.getResource(this);
            if (state == null) {
                state = new State();
                registry.putResource(this, state);
            }
            return state;
        } catch (IllegalStateException ended) {
            return null;
        }
    }
}
