package io.nemcon.spring.boot.risk;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.HandedTask;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Reports {@code @Transactional} methods whose writes are not atomic: those that run without their transaction, and
 * those that commit after a checked exception. Thread-safe.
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
    private final AtomicInteger looks = new AtomicInteger();
    private volatile long lastLookNanos;

    /** Begins to watch the writes of this client. */
    public TransactionalMethods(Nemcon nemcon) {
        this.nemcon = nemcon;
        this.risks = RiskRegistry.of(nemcon.risks());
        risks.writes().add(resource -> beforeWriteOutsideTransaction());
        risks.writes().addInTransaction(this::beforeWriteInTransaction);
    }

    /** Called when Spring has begun a transaction that may write, on a thread that had none. */
    public void onOutermostBegin() {
        Suspicion suspicion = mayLook() ? TransactionalFrames.find(true) : null;
        State state = suspicion == null ? null : state();
        if (state != null) {
            state.suspicion = suspicion;
        }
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
        return risk.status() == Risk.Status.REFUSED;
    }

    private void beforeWriteInTransaction() throws SQLException {
        State state = state();
        if (state != null) {
            state.hasWritten = true;
            check(state.suspicion);
        }
    }

    /** Spring's flag is also set in the transactions of other managers, and in the callbacks after a commit. */
    private void beforeWriteOutsideTransaction() throws SQLException {
        if (!TransactionSynchronizationManager.isActualTransactionActive()
                && !nemcon.enlister().inTransaction()
                && mayLook()) {
            check(TransactionalFrames.find(false));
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
