package io.nemcon.spring.boot.risk;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.HandedTask;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.client.risk.RiskRefusedException;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Reports {@code @Transactional} methods whose writes are not atomic or not guarded: those that run without their
 * transaction or lock, release a monitor too early, or commit after a checked exception. Thread-safe.
 */
public final class TransactionalMethods {
    /** A look at the stack takes some microseconds. If risks are only reported, later looks are a sample. */
    private static final int UNSAMPLED_LOOKS = 10_000;

    private static final long SAMPLE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** What is known of one transaction. */
    private static final class State {
        volatile boolean hasWritten;
        volatile @Nullable Suspicion suspicion;
    }

    private final Nemcon nemcon;
    private final RiskRegistry risks;
    private final BooleanSupplier hasLockedMethods;
    private final AwaitedTasks tasks = new AwaitedTasks();
    private final HeldMonitors monitors = new HeldMonitors();
    private final AtomicInteger looks = new AtomicInteger();
    private volatile long lastLookNanos;

    /** Begins to watch the writes of this client. */
    public TransactionalMethods(Nemcon nemcon, BooleanSupplier hasLockedMethods) {
        this.hasLockedMethods = hasLockedMethods;
        this.nemcon = nemcon;
        this.risks = RiskRegistry.of(nemcon.risks());
        risks.writes().add(this::beforeWriteOutsideTransaction);
        risks.writes().addInTransaction(this::beforeWriteInTransaction);
    }

    /** Called when Spring has begun a transaction that may write, on a thread that had none. */
    public void onOutermostBegin() {
        Suspicion suspicion = findMissingTransaction(true);
        tasks.onBegin();
        State state = suspicion == null ? null : state();
        if (state != null) {
            state.suspicion = suspicion;
        }
    }

    /** Called when the transaction of {@link #onOutermostBegin} has ended. */
    public void onOutermostEnd() {
        tasks.onEnd();
    }

    private @Nullable Suspicion findMissingTransaction(boolean beginning) {
        if (!mayLook()) {
            return null;
        }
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

    private void beforeWriteInTransaction() throws SQLException {
        State state = state();
        if (state != null) {
            state.hasWritten = true;
            check(state.suspicion);
        }
        if (hasLockedMethods.getAsBoolean() && mayLook()) {
            check(TransactionalFrames.findMissingLock());
        }
        String method = TransactionSynchronizationManager.getCurrentTransactionName();
        if (method != null && risks.isWorthChecking(RiskKind.LOCK_RELEASED_EARLY, method)) {
            check(monitors.find(method));
        }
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
        // A task of a watched executor is reported under that executor's name.
        if (suspicion != null
                && !(suspicion.kind() == RiskKind.WORK_ON_OTHER_THREAD && HandedTask.ofThread(risks) != null)) {
            risks.checkStatement(suspicion.kind(), suspicion.subject(), suspicion.detail());
        }
    }

    private boolean mayLook() {
        if (risks.policy() == RiskPolicy.REFUSE) {
            return true;
        }
        if (looks.get() < UNSAMPLED_LOOKS) {
            looks.incrementAndGet();
            lastLookNanos = System.nanoTime();
            return true;
        }
        long now = System.nanoTime();
        if (now - lastLookNanos < SAMPLE_INTERVAL_NANOS) {
            return false;
        }
        lastLookNanos = now;
        return true;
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
