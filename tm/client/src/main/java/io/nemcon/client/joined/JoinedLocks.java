package io.nemcon.client.joined;

import io.nemcon.client.commit.TransactionLocks;
import io.nemcon.client.lock.Claiming;
import io.nemcon.client.lock.LockException;
import io.nemcon.client.lock.ThreadHolds;
import io.nemcon.client.session.LockClaim;
import io.nemcon.client.session.SessionException;
import io.nemcon.client.transaction.Environment;
import io.nemcon.client.transaction.GlobalTransaction;
import io.nemcon.client.transaction.RollbackCause;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * The distributed locks that this process takes for a transaction that it has joined. The coordinator checks and
 * releases them with the decision, so this process sends no release. Thread-safe.
 */
final class JoinedLocks {

    private final SessionId session;
    private final GlobalTransaction transaction;
    private final LoggedJoin loggedJoin;

    /**
     * The lock owner id shared by all threads that serve calls of the transaction. Thread ids would not work: the next
     * call may run on another thread, and the same thread may serve another transaction, which has to wait.
     */
    private final long lockOwnerId;

    private final List<LockClaim> grantedLocks = new CopyOnWriteArrayList<>();

    /** The requests that are not granted, and that the coordinator may still have. */
    private final List<LockClaim> openRequests = new CopyOnWriteArrayList<>();

    /** Creates the locks of the session that has joined the transaction. */
    JoinedLocks(SessionId session, GlobalTransaction transaction, LoggedJoin loggedJoin) {
        this.loggedJoin = loggedJoin;
        this.session = session;
        this.transaction = transaction;
        this.lockOwnerId = transaction.environment().threadLocks().unusedNumber();
    }

    /** Acquires the locks that the transaction does not hold yet, like {@link TransactionLocks#lock}. */
    boolean lock(List<LockWant> wants, long timeoutNanos) throws InterruptedException {
        List<LockWant> missing = wants.stream()
                .filter(want -> !TransactionLocks.isCoveredByHeldLocks(want, grantedLocks))
                .toList();
        if (missing.isEmpty()) {
            return true;
        }
        Gtrid gtrid = transaction.gtrid();
        transaction.branches().checkNoSnapshotBeforeLock(missing);
        refuseIfHeldByThread(gtrid, missing);
        if (grantedLocks.size() >= CommandCodec.TOKENS_MAX) {
            throw new LockException(
                    LockException.Kind.REFUSED,
                    "lock " + missing.get(0).lock() + ": limit tokensMax of " + CommandCodec.TOKENS_MAX
                            + " locks of tx " + gtrid + " reached in this process: lock several names in one call");
        }
        Result refusal = loggedJoin.awaitOrRefusal();
        if (refusal != null) {
            throw Claiming.refused(missing, refusal);
        }
        LockCommand.AcquireJoined command = new LockCommand.AcquireJoined(
                gtrid,
                new LockCommand.Acquire(lockOwnerId, 0, missing, timeoutNanos > 0, 0, "for the joined tx " + gtrid));
        long timeout = timeoutNanos > 0
                ? Math.min(timeoutNanos, transaction.deadline().nanosLeft())
                : transaction.deadline().nanosLeft();
        Environment environment = transaction.environment();
        LockClaim claim = Claiming.awaitOnce(environment.host(), missing, () -> request(command), timeout);
        if (claim == null) {
            return false;
        }
        openRequests.remove(claim);
        environment.threadLocks().granted(claim);
        grantedLocks.add(claim);
        transaction.whenCompleted(claim::endedWithTransaction);
        return true;
    }

    private LockClaim request(LockCommand.AcquireJoined command) throws SessionException {
        LockClaim claim = transaction.environment().sessions().joinRequests().claim(session, command);
        openRequests.removeIf(request -> request.removed().isDone());
        openRequests.add(claim);
        return transaction.lockWaits().onLockRequest(claim);
    }

    /**
     * Waits until the coordinator has removed the requests that were withdrawn, for example after their timeout. It may
     * have granted one meanwhile. If the withdrawal arrived during the commit, it would count as a lost lock and roll
     * the transaction back.
     */
    void awaitWithdrawals() {
        try {
            for (LockClaim request : openRequests) {
                if (request.isGivenUp()) {
                    transaction
                            .deadline()
                            .awaitUninterruptibly(
                                    request.removed(), transaction.deadline().expiresAtNanos());
                }
            }
        } catch (ExecutionException | TimeoutException timedOut) {
            transaction.markForRollback(RollbackCause.timeoutAcrossServices(transaction.deadline()));
        }
    }

    /**
     * Refuses a lock that the calling thread already holds. The commit of a joined transaction does not check a
     * thread's locks, and the transaction would wait for the lock until it timed out.
     */
    private void refuseIfHeldByThread(Gtrid gtrid, List<LockWant> wants) {
        ThreadHolds holds = transaction.environment().threadLocks();
        List<LockClaim> held = new ArrayList<>(holds.ofThisThread());
        held.addAll(holds.keptBy(gtrid));
        for (LockWant want : wants) {
            if (TransactionLocks.isCoveredByHeldLocks(LockWant.shared(want.lock()), held)) {
                throw new LockException(
                        LockException.Kind.REFUSED,
                        "lock " + want.lock() + " was already taken as a thread's lock, which the joined tx " + gtrid
                                + " can't depend on: take it only through the transaction");
            }
        }
    }

    boolean hasLocks() {
        return !grantedLocks.isEmpty();
    }
}
