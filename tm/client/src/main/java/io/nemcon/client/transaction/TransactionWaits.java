package io.nemcon.client.transaction;

import io.nemcon.client.branch.Enlister.BranchFactory;
import io.nemcon.client.internal.LockWaitSource;
import io.nemcon.client.internal.WaitingBranch.ServerConnection;
import io.nemcon.client.session.LockClaim;
import io.nemcon.core.deadlock.LockHolder;
import io.nemcon.core.deadlock.ServerWaits;
import io.nemcon.core.deadlock.WaitReport;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Reason;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The locks that one transaction waits for and holds in this process, for deadlock detection. The transaction's threads
 * only record when each statement starts; {@link WaitReporter} does the rest. Thread-safe.
 */
public final class TransactionWaits {

    private final GlobalTransaction transaction;

    /** When the transaction's latest statement or lock request began. */
    private volatile long lastOperationStartNanos;

    /**
     * The distributed locks that the thread held at its latest statement. Even if it unlocks them, they stay held until
     * the transaction completes.
     */
    private volatile List<LockClaim> threadLocks = List.of();

    private volatile @Nullable LockClaim lastLockRequest;
    private volatile boolean deadlockVictim;

    TransactionWaits(GlobalTransaction transaction) {
        this.transaction = transaction;
        this.lastOperationStartNanos = transaction.deadline().startedAtNanos();
    }

    Gtrid gtrid() {
        return transaction.gtrid();
    }

    /** Called by the thread that is about to run a statement. */
    void onStatementStart(long nowNanos) {
        lastOperationStartNanos = nowNanos;
        List<LockClaim> held = transaction.environment().threadLocks().ofThisThread();
        if (!held.isEmpty() && transaction.environment().threadTransactions().current() == transaction) {
            threadLocks = held;
        }
    }

    /** Called by the thread that is about to wait for these locks. Returns its argument. */
    public LockClaim onLockRequest(LockClaim claim) {
        onStatementStart(transaction.environment().host().nanoTime());
        lastLockRequest = claim;
        return claim;
    }

    /** Whether the transaction can still be part of a deadlock. */
    boolean isOpen() {
        return !deadlockVictim && !transaction.isCompleted();
    }

    /** Whether the transaction's latest statement or lock request began no later than the given time. */
    boolean hasLastOperationStartedBy(long nanos) {
        return nanos - lastOperationStartNanos >= 0;
    }

    /**
     * Whether the transaction waits for distributed locks or a connection, or runs a statement in a database whose lock waits can be
     * queried.
     */
    boolean mayBeWaiting() {
        return awaitedLocks() != null
                || transaction.branches().opening() != null
                || transaction.branches().all().stream()
                        .anyMatch(branch -> branch.isDatabaseCallRunning() && branch.serverConnection() != null);
    }

    private @Nullable LockClaim awaitedLocks() {
        LockClaim claim = lastLockRequest;
        return claim != null && claim.isWaiting() ? claim : null;
    }

    boolean hasConnectionOf(BranchFactory pool) {
        return transaction.branches().all().stream().anyMatch(branch -> branch.hasConnectionOf(pool));
    }

    Stream<ServerConnection> connections() {
        return transaction.branches().all().stream()
                .map(Enlistment::serverConnection)
                .filter(Objects::nonNull);
    }

    /**
     * Returns this transaction's entry in the report of lock waits.
     *
     * @param cutoffNanos a time before the databases were queried. Waits that began later are left out
     * @param answers returns null for a database that did not respond
     * @param poolHolders returns the transactions that have all connections of a pool; empty if they don't
     */
    WaitReport.Part buildReportEntry(
            SessionId session,
            long cutoffNanos,
            Function<LockWaitSource, @Nullable ServerWaits> answers,
            Function<BranchFactory, List<Gtrid>> poolHolders) {
        long nowNanos = transaction.environment().host().nanoTime();
        long started = lastOperationStartNanos;
        boolean overdue = cutoffNanos - started >= 0;
        List<LockHolder> holds = new ArrayList<>();
        List<WaitReport.Wait> waits = new ArrayList<>();
        for (Enlistment branch : transaction.branches().all()) {
            ServerConnection connection = branch.serverConnection();
            ServerWaits server = connection == null ? null : answers.apply(connection.source());
            if (connection == null || server == null || server.started() != connection.serverStarted()) {
                continue;
            }
            holds.add(new LockHolder.Connection(server.server(), connection.id()));
            List<LockHolder> blockers = server.finalBlockersOf(connection.id());
            if (overdue && branch.isDatabaseCallRunning() && !blockers.isEmpty()) {
                waits.add(new WaitReport.RowWait(started, branch.resource(), toMillis(nowNanos - started), blockers));
            }
        }
        BranchList.Opening opening = transaction.branches().opening();
        if (overdue && opening != null) {
            List<Gtrid> holders = poolHolders.apply(opening.factory());
            if (!holders.isEmpty() && !holders.contains(gtrid())) {
                waits.add(new WaitReport.PoolWait(started, opening.resource(), holders));
            }
        }
        LockClaim awaited = awaitedLocks();
        if (overdue && awaited != null && awaited.sessionId().equals(session)) {
            waits.add(new WaitReport.LockWait(awaited.requestNumber()));
        }
        Stream.concat(threadLocks.stream(), transaction.environment().threadLocks().keptBy(gtrid()).stream())
                .filter(claim -> claim.isHeld() && claim.sessionId().equals(session))
                .distinct()
                .forEach(claim -> holds.add(new LockHolder.Claim(session, claim.requestNumber())));
        long ageMs = toMillis(nowNanos - transaction.deadline().startedAtNanos());
        return new WaitReport.Part(gtrid(), ageMs, !transaction.lifecycle().isOpen(), holds, waits);
    }

    private static long toMillis(long nanos) {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(nanos));
    }

    /**
     * Starts the transaction's rollback, unless its commit has reached the databases. Returns whether the rollback was
     * started. Never blocks.
     */
    public boolean rollBackAsynchronously(RollbackCause reason) {
        return transaction.terminator().rollBackAsynchronously(reason);
    }

    /**
     * Cancels the waits of a deadlock victim and rolls it back, unless its commit has reached the databases. Never
     * blocks.
     */
    void rollBackAsDeadlockVictim(String reason) {
        String message = "tx " + gtrid() + " is rolled back: " + reason;
        SQLException error = new SQLTransactionRollbackException(message, RollbackCause.DEADLOCK_SQL_STATE);
        if (deadlockVictim || !rollBackAsynchronously(new RollbackCause(Reason.DEADLOCK, reason, error))) {
            return;
        }
        deadlockVictim = true;
        LockClaim awaited = awaitedLocks();
        if (awaited != null) {
            awaited.refuseAsVictim(message);
        }
    }
}
