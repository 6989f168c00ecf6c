package io.nemcon.client.jta;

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
 * What one transaction waits for in this process, and what it holds here. Its own threads only note the time of each
 * statement; {@link WaitReporter} does the rest. Thread-safe.
 */
final class TransactionWaits {

    private final TransactionParts parts;

    /** When its last statement or request for locks began. */
    private volatile long startedNanos;

    /** The locks that the thread of that work held. Even if it unlocks them, they stay until the transaction ends. */
    private volatile List<LockClaim> threadLocks = List.of();

    private volatile @Nullable LockClaim requested;
    private volatile boolean victim;

    TransactionWaits(TransactionParts parts) {
        this.parts = parts;
        this.startedNanos = parts.deadline().begunNanos();
    }

    Gtrid gtrid() {
        return parts.transaction().gtrid();
    }

    /** Called by the thread that is about to run a statement. */
    void onWork(long nowNanos) {
        startedNanos = nowNanos;
        List<LockClaim> held = parts.environment().holds().ofThisThread();
        if (!held.isEmpty() && parts.environment().threads().current() == parts.transaction()) {
            threadLocks = held;
        }
    }

    /** Called by the thread that is about to wait for these locks. Returns its argument. */
    LockClaim onLockRequest(LockClaim claim) {
        onWork(parts.environment().host().nanoTime());
        requested = claim;
        return claim;
    }

    /** Whether it can still be part of a deadlock. */
    boolean isOpen() {
        return !victim && !parts.transaction().isOver();
    }

    /** Whether its last statement or request began at this time or before. */
    boolean isStartedBy(long nanos) {
        return nanos - startedNanos >= 0;
    }

    /** Whether it waits for locks, or runs a statement of which its database can say whether it waits. */
    boolean mayBeWaiting() {
        return awaitedLocks() != null
                || parts.branches().all().stream()
                        .anyMatch(branch -> branch.isInDatabase() && branch.serverConnection() != null);
    }

    private @Nullable LockClaim awaitedLocks() {
        LockClaim claim = requested;
        return claim != null && claim.isWaiting() ? claim : null;
    }

    Stream<ServerConnection> connections() {
        return parts.branches().all().stream().map(Enlistment::serverConnection).filter(Objects::nonNull);
    }

    /**
     * Returns its part of a report.
     *
     * @param limitNanos a time before the databases were asked. Waits that began later are left out
     * @param answers returns null for a database that did not answer
     */
    WaitReport.Part report(
            SessionId session, long limitNanos, Function<LockWaitSource, @Nullable ServerWaits> answers) {
        long nowNanos = parts.environment().host().nanoTime();
        long started = startedNanos;
        boolean overdue = limitNanos - started >= 0;
        List<LockHolder> holds = new ArrayList<>();
        List<WaitReport.Wait> waits = new ArrayList<>();
        for (Enlistment branch : parts.branches().all()) {
            ServerConnection connection = branch.serverConnection();
            ServerWaits server = connection == null ? null : answers.apply(connection.source());
            if (connection == null || server == null || server.started() != connection.serverStarted()) {
                continue;
            }
            holds.add(new LockHolder.Connection(server.server(), connection.id()));
            List<LockHolder> blockers = server.finalBlockersOf(connection.id());
            if (overdue && branch.isInDatabase() && !blockers.isEmpty()) {
                waits.add(new WaitReport.RowWait(started, branch.resource(), millis(nowNanos - started), blockers));
            }
        }
        LockClaim awaited = awaitedLocks();
        if (overdue && awaited != null && awaited.sessionId().equals(session)) {
            waits.add(new WaitReport.LockWait(awaited.requestNumber()));
        }
        Stream.concat(threadLocks.stream(), parts.environment().holds().keptBy(gtrid()).stream())
                .filter(claim -> claim.isHeld() && claim.sessionId().equals(session))
                .distinct()
                .forEach(claim -> holds.add(new LockHolder.Claim(session, claim.requestNumber())));
        long ageMs = millis(nowNanos - parts.deadline().begunNanos());
        return new WaitReport.Part(gtrid(), ageMs, !parts.lifecycle().beforeEnd(), holds, waits);
    }

    private static long millis(long nanos) {
        return Math.max(0, TimeUnit.NANOSECONDS.toMillis(nanos));
    }

    /** Starts its rollback, unless its commit has reached the databases. Returns whether it has. Never blocks. */
    boolean rollBackSoon(RollbackCause why) {
        return parts.transaction().rollBackSoon(why);
    }

    /** Ends its waits and rolls it back, unless its commit has reached the databases. Never blocks. */
    void rollBackAsVictim(String why) {
        String message = "tx " + gtrid() + " is rolled back: " + why;
        SQLException error = new SQLTransactionRollbackException(message, RollbackCause.DEADLOCK_STATE);
        if (victim || !rollBackSoon(new RollbackCause(Reason.DEADLOCK, why, error))) {
            return;
        }
        victim = true;
        LockClaim awaited = awaitedLocks();
        if (awaited != null) {
            awaited.refuseAsVictim(message);
        }
    }
}
