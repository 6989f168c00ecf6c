package io.nemcon.client.jta;

import io.nemcon.client.lock.Claiming;
import io.nemcon.client.lock.HeldClaim;
import io.nemcon.client.lock.LockException;
import io.nemcon.client.lock.ThreadHolds;
import io.nemcon.client.session.LockClaim;
import io.nemcon.client.session.TransactionSlot;
import io.nemcon.core.id.Gtrid;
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

/** The locks that one transaction relies on: its own, and those that its process holds. Thread-safe. */
final class TransactionLocks {

    private final Host host;
    private final TransactionSlot slot;
    private final TransactionDeadline deadline;
    private final BranchList branches;
    private final ThreadHolds holds;
    private final TransactionWaits waits;

    /** Claims of the transaction, and those that it was told to depend on. Guarded by this. */
    private Set<LockClaim> claims = Set.of();

    /** The claims that it relied on when its end began. */
    private volatile List<LockClaim> relied = List.of();

    TransactionLocks(TransactionSlot slot, TransactionParts parts) {
        this.host = parts.environment().host();
        this.slot = slot;
        this.deadline = parts.deadline();
        this.branches = parts.branches();
        this.holds = parts.environment().holds();
        this.waits = parts.transaction().waits();
    }

    /**
     * Locks what the transaction does not have yet. Waits at most this long, and never beyond the transaction's
     * timeout; false if the locks are not granted.
     */
    boolean lock(List<LockWant> wants, long nanos) throws InterruptedException {
        List<LockWant> missing = wants.stream().filter(want -> !has(want)).toList();
        if (missing.isEmpty()) {
            return true;
        }
        refuseIfRowsMayBeOld(slot.gtrid(), branches, missing);
        LocalModeLocks.checkBeforeLock(slot.gtrid(), branches.all());
        if (reliedOnNow().size() >= CommandCodec.TOKENS_MAX) {
            throw new LockException(
                    LockException.Kind.REFUSED, "lock " + missing.get(0).lock() + ": " + tooMany());
        }
        LockCommand.Acquire acquire =
                new LockCommand.Acquire(holds.thread(), slot.gtrid().sequence(), missing, nanos > 0, 0, "");
        long timeout = nanos > 0 ? Math.min(nanos, deadline.nanosLeft()) : deadline.nanosLeft();
        LockClaim claim = Claiming.awaitOnce(host, missing, () -> waits.onLockRequest(slot.claim(acquire)), timeout);
        if (claim == null) {
            return false;
        }
        holds.granted(claim);
        add(claim);
        return true;
    }

    synchronized void add(LockClaim claim) {
        if (claims.isEmpty()) {
            claims = new LinkedHashSet<>();
        }
        claims.add(claim);
    }

    void dependOn(HeldClaim held) {
        LocalModeLocks.checkBeforeLock(slot.gtrid(), branches.all());
        add(held.claim());
    }

    /** Refuses work, on the calling thread, that could not commit under the locks that the transaction depends on. */
    void checkBeforeWork() throws SQLException {
        if (LocalModeLocks.inLocalMode(branches.all()).isPresent()
                && !reliedOnNow().isEmpty()) {
            LocalModeLocks.checkBeforeWork(slot.gtrid(), branches.all());
        }
    }

    private synchronized boolean has(LockWant want) {
        return isCovered(want, claims)
                || isCovered(want, holds.ofThisThread())
                || isCovered(want, holds.keptBy(slot.gtrid()));
    }

    static boolean isCovered(LockWant want, Iterable<LockClaim> held) {
        for (LockClaim claim : held) {
            for (LockWant has : claim.acquire().wants()) {
                if (claim.isHeld() && has.lock().equals(want.lock()) && has.permits() >= want.permits()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Refuses a lock if a branch reads from a snapshot: that may be older than what the last holder wrote. */
    static void refuseIfRowsMayBeOld(Gtrid gtrid, BranchList branches, List<LockWant> wants) {
        for (Enlistment branch : branches.all()) {
            if (branch.hasSnapshot()) {
                throw new LockException(
                        LockException.Kind.TOO_LATE,
                        "tx " + gtrid + ": lock " + wants.get(0).lock() + " is requested too late: "
                                + branch.describe()
                                + " already uses a snapshot (REPEATABLE READ or above), so it may read rows as they"
                                + " were before the lock; lock first, then use the connection");
            }
        }
    }

    private String tooMany() {
        return "limit tokensMax of " + CommandCodec.TOKENS_MAX + " locks reached, counting the locks of tx "
                + slot.gtrid()
                + " and of its thread: lock several names in one call, or commit more often";
    }

    /**
     * Begins the end, on the calling thread. Returns the tokens of all locks that the transaction relies on.
     *
     * @throws IllegalStateException if they are more than a decision can name
     */
    List<Long> rely() {
        Set<LockClaim> all = reliedOnNow();
        if (all.isEmpty()) {
            return List.of();
        }
        if (all.size() > CommandCodec.TOKENS_MAX) {
            throw new IllegalStateException(tooMany());
        }
        relied = List.copyOf(all);
        return tokensOf(relied);
    }

    private Set<LockClaim> reliedOnNow() {
        List<LockClaim> ofThread = holds.ofThisThread();
        List<LockClaim> kept = holds.keptBy(slot.gtrid());
        Set<LockClaim> all;
        synchronized (this) {
            if (claims.isEmpty() && ofThread.isEmpty() && kept.isEmpty()) {
                return Set.of();
            }
            all = new LinkedHashSet<>(claims);
        }
        all.addAll(ofThread);
        all.addAll(kept);
        return all;
    }

    /** Whether the end relies on any locks. */
    boolean isReliedOn() {
        return !relied.isEmpty();
    }

    List<LockClaim> relied() {
        return relied;
    }

    /** Whether they all are held, and are the transaction's own. */
    boolean areItsOwn() {
        long sequence = slot.gtrid().sequence();
        for (LockClaim claim : relied) {
            if (claim.acquire().sequence() != sequence || !claim.isHeld()) {
                return false;
            }
        }
        return isReliedOn();
    }

    /** Whether the end relies on any lock that is the transaction's own. */
    boolean isAnyItsOwn() {
        return relied.stream().anyMatch(claim -> claim.acquire().sequence() != 0);
    }

    /**
     * The transaction's own locks pass on when the group has heard of its end. Until then this thread has to wait for
     * them like any other.
     */
    void passOnWhenTold() {
        holds.becomeAnother();
    }

    /** The transaction is over: its own locks pass on without a word from here. */
    synchronized void ended() {
        if (claims.isEmpty()) {
            return;
        }
        for (LockClaim claim : claims) {
            if (claim.acquire().sequence() != 0) {
                claim.endedWithTransaction();
            }
        }
    }

    /** Returns the tokens of the transaction's own locks, which the group's decision frees. */
    synchronized List<Long> own() {
        return tokensOf(claims);
    }

    private static List<Long> tokensOf(Collection<LockClaim> claims) {
        List<Long> tokens = new ArrayList<>(claims.size());
        claims.forEach(claim -> tokens.add(claim.token()));
        return tokens;
    }

    /**
     * Gives up the locks that the transaction relied on beyond its own. Called if it is not known here whether each
     * branch has ended: under these locks, old rows could be read. The group passes them on when the branches have
     * ended, also to this thread.
     */
    void giveUp() {
        for (LockClaim claim : relied) {
            if (claim.acquire().sequence() == 0) {
                claim.release();
            }
        }
        if (isReliedOn()) { // these include all that the thread held
            holds.becomeAnother();
        }
    }
}
