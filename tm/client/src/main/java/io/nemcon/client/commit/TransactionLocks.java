package io.nemcon.client.commit;

import io.nemcon.client.lock.Claiming;
import io.nemcon.client.lock.HeldClaim;
import io.nemcon.client.lock.LockException;
import io.nemcon.client.lock.ThreadHolds;
import io.nemcon.client.session.LockClaim;
import io.nemcon.client.session.LockClaims;
import io.nemcon.client.session.TransactionSlot;
import io.nemcon.client.transaction.BranchList;
import io.nemcon.client.transaction.GlobalTransaction;
import io.nemcon.client.transaction.LocalModeLocks;
import io.nemcon.client.transaction.TransactionDeadline;
import io.nemcon.client.transaction.TransactionWaits;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.node.host.Host;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The distributed locks that one transaction depends on: its own, and those that its thread or process holds.
 * Thread-safe.
 */
public final class TransactionLocks {

    private final Host host;
    private final LockClaims claims;
    private final TransactionSlot slot;
    private final TransactionDeadline deadline;
    private final BranchList branches;
    private final ThreadHolds threadLocks;
    private final TransactionWaits waits;

    /** The transaction's own locks, and those added with {@link #dependOn}. Guarded by this. */
    private Set<LockClaim> heldLocks = Set.of();

    /** The locks that the transaction depended on when its commit began. */
    private volatile List<LockClaim> locksAtCommit = List.of();

    TransactionLocks(TransactionSlot slot, GlobalTransaction transaction) {
        this.host = transaction.environment().host();
        this.claims = transaction.environment().sessions().claims();
        this.slot = slot;
        this.deadline = transaction.deadline();
        this.branches = transaction.branches();
        this.threadLocks = transaction.environment().threadLocks();
        this.waits = transaction.lockWaits();
    }

    /**
     * Acquires the locks that the transaction does not hold yet. Returns false if they are not granted within the given
     * timeout, or before the transaction times out.
     */
    boolean lock(List<LockWant> wants, long timeoutNanos) throws InterruptedException {
        List<LockWant> missing =
                wants.stream().filter(want -> !isAlreadyHeld(want)).toList();
        if (missing.isEmpty()) {
            return true;
        }
        claims.requireAllowed();
        branches.checkNoSnapshotBeforeLock(missing);
        LocalModeLocks.checkBeforeLock(slot.gtrid(), branches.all());
        if (currentLocks().size() >= CommandCodec.TOKENS_MAX) {
            throw new LockException(
                    LockException.Kind.REFUSED, "lock " + missing.get(0).lock() + ": " + tooManyLocksMessage());
        }
        LockCommand.Acquire acquire = new LockCommand.Acquire(
                threadLocks.thread(), slot.gtrid().sequence(), missing, timeoutNanos > 0, 0, "");
        long timeout = timeoutNanos > 0 ? Math.min(timeoutNanos, deadline.nanosLeft()) : deadline.nanosLeft();
        LockClaim claim = Claiming.awaitOnce(host, missing, () -> waits.onLockRequest(slot.claim(acquire)), timeout);
        if (claim == null) {
            return false;
        }
        threadLocks.granted(claim);
        add(claim);
        return true;
    }

    synchronized void add(LockClaim claim) {
        if (heldLocks.isEmpty()) {
            heldLocks = new LinkedHashSet<>();
        }
        heldLocks.add(claim);
    }

    void dependOn(HeldClaim held) {
        LocalModeLocks.checkBeforeLock(slot.gtrid(), branches.all());
        add(held.claim());
    }

    /** Refuses work, on the calling thread, that could not commit under the locks that the transaction depends on. */
    void checkBeforeWork() throws SQLException {
        if (LocalModeLocks.findBranchThatCannotPrepare(branches.all()).isPresent() && hasLocks()) {
            LocalModeLocks.checkBeforeWork(slot.gtrid(), branches.all());
        }
    }

    private synchronized boolean isAlreadyHeld(LockWant want) {
        return isCoveredByHeldLocks(want, heldLocks)
                || isCoveredByHeldLocks(want, threadLocks.ofThisThread())
                || isCoveredByHeldLocks(want, threadLocks.keptBy(slot.gtrid()));
    }

    public static boolean isCoveredByHeldLocks(LockWant want, Iterable<LockClaim> held) {
        for (LockClaim claim : held) {
            for (LockWant granted : claim.acquire().wants()) {
                if (claim.isHeld() && granted.lock().equals(want.lock()) && granted.permits() >= want.permits()) {
                    return true;
                }
            }
        }
        return false;
    }

    private String tooManyLocksMessage() {
        return "limit tokensMax of " + CommandCodec.TOKENS_MAX + " locks reached, counting the locks of tx "
                + slot.gtrid()
                + " and of its thread: lock several names in one call, or commit more often";
    }

    /**
     * Records the locks that the commit depends on, and returns their fencing tokens. Must be called on the committing
     * thread.
     *
     * @throws IllegalStateException if there are more locks than a decision can list
     */
    List<Long> captureTokensForCommit() {
        Set<LockClaim> all = currentLocks();
        if (all.isEmpty()) {
            return List.of();
        }
        if (all.size() > CommandCodec.TOKENS_MAX) {
            throw new IllegalStateException(tooManyLocksMessage());
        }
        locksAtCommit = List.copyOf(all);
        return tokensOf(locksAtCommit);
    }

    private Set<LockClaim> currentLocks() {
        List<LockClaim> ofThread = threadLocks.ofThisThread();
        List<LockClaim> kept = threadLocks.keptBy(slot.gtrid());
        Set<LockClaim> all;
        synchronized (this) {
            if (heldLocks.isEmpty() && ofThread.isEmpty() && kept.isEmpty()) {
                return Set.of();
            }
            all = new LinkedHashSet<>(heldLocks);
        }
        all.addAll(ofThread);
        all.addAll(kept);
        return all;
    }

    /** Whether a commit on the calling thread would depend on any lock. */
    boolean hasLocks() {
        return !currentLocks().isEmpty();
    }

    /** Whether the commit depends on any lock. */
    boolean hasLocksAtCommit() {
        return !locksAtCommit.isEmpty();
    }

    List<LockClaim> locksAtCommit() {
        return locksAtCommit;
    }

    /**
     * Whether the commit depends on locks, all of which are still held and belong to the transaction rather than to a
     * thread.
     */
    boolean areAllOwnedByTransaction() {
        long sequence = slot.gtrid().sequence();
        for (LockClaim claim : locksAtCommit) {
            if (claim.acquire().sequence() != sequence || !claim.isHeld()) {
                return false;
            }
        }
        return hasLocksAtCommit();
    }

    /** Whether the commit depends on any lock that belongs to the transaction rather than to a thread. */
    boolean isAnyOwnedByTransaction() {
        return locksAtCommit.stream().anyMatch(claim -> claim.acquire().sequence() != 0);
    }

    /**
     * Gives the calling thread a new lock owner id. The transaction's locks are released only when the coordinator
     * learns of the commit, and until then this thread must wait for them like any other.
     */
    void renewThreadLockOwnerId() {
        threadLocks.becomeAnother();
    }

    /**
     * Marks the transaction's own locks as released. No request is sent, because the coordinator releases them with the
     * transaction.
     */
    synchronized void onTransactionCompleted() {
        if (heldLocks.isEmpty()) {
            return;
        }
        for (LockClaim claim : heldLocks) {
            if (claim.acquire().sequence() != 0) {
                claim.endedWithTransaction();
            }
        }
    }

    /**
     * Returns the fencing tokens of the transaction's own locks, which the coordinator's decision releases, and of
     * those added with {@link #dependOn}, which it does not.
     */
    synchronized List<Long> heldFencingTokens() {
        return tokensOf(heldLocks);
    }

    private static List<Long> tokensOf(Collection<LockClaim> heldLocks) {
        List<Long> tokens = new ArrayList<>(heldLocks.size());
        heldLocks.forEach(claim -> tokens.add(claim.token()));
        return tokens;
    }

    /**
     * Releases the locks that the commit depended on and that do not belong to the transaction. Called if a branch may
     * be unfinished, because the holder could otherwise read stale rows under these locks. The coordinator grants them
     * again, also to this thread, only when the branches are finished.
     */
    void releaseThreadAndSessionLocks() {
        for (LockClaim claim : locksAtCommit) {
            if (claim.acquire().sequence() == 0) {
                claim.release();
            }
        }
        if (hasLocksAtCommit()) { // The released locks include all that the thread held.
            threadLocks.becomeAnother();
        }
    }
}
