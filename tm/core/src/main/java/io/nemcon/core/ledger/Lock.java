package io.nemcon.core.ledger;

import io.nemcon.core.id.LockName;
import io.nemcon.core.protocol.LockWant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A lock with its holders and its queue. A thread that holds it and wants more of it, as for a change from reading to
 * writing, goes before all others, because they wait for what it holds. Otherwise it is first come, first served, even
 * where a later claim would fit: otherwise readers could keep a writer out for ever.
 *
 * <p>Not chosen: recipes over nodes, as in ZooKeeper, because no commit can check them; a lease for each lock, because
 * the session's lease says as much.
 */
final class Lock {

    final LockName name;
    final int capacity;

    private final List<LedgerClaim> holders = new ArrayList<>(1);

    /** Permits given out by a semaphore; for a lock the number of exclusive holders. */
    private long given;

    /** Waiting claims of threads that hold the lock already, by ticket. Null while there are none. */
    private @Nullable NavigableMap<Long, LedgerClaim> upgrades;

    private @Nullable NavigableMap<Long, LedgerClaim> waiters;

    Lock(LockName name, int capacity) {
        this.name = name;
        this.capacity = capacity;
    }

    /** Returns the part of the claim that concerns this lock. */
    LockWant wantOf(LedgerClaim claim) {
        return claim.wants.get(placeIn(claim));
    }

    private int placeIn(LedgerClaim claim) {
        int place = 0;
        while (!claim.wants.get(place).lock().equals(name)) {
            place++;
        }
        return place;
    }

    /** Returns the holders in the order of their tokens. */
    List<LedgerClaim> holders() {
        return holders;
    }

    void hold(LedgerClaim claim) {
        holders.add(claim);
        given += weightOf(claim);
    }

    void letGo(LedgerClaim claim) {
        if (holders.remove(claim)) {
            given -= weightOf(claim);
        }
    }

    private int weightOf(LedgerClaim claim) {
        int permits = wantOf(claim).permits();
        if (capacity != LockWant.WHOLE) {
            return permits;
        }
        return permits == LockWant.WHOLE ? 1 : 0;
    }

    void enqueue(LedgerClaim claim) {
        boolean upgrade = (claim.upgrades >>> placeIn(claim) & 1) == 1;
        NavigableMap<Long, LedgerClaim> queue = upgrade ? upgrades : waiters;
        if (queue == null) {
            queue = new TreeMap<>();
            if (upgrade) {
                upgrades = queue;
            } else {
                waiters = queue;
            }
        }
        queue.put(claim.ticket, claim);
    }

    void dequeue(LedgerClaim claim) {
        upgrades = without(upgrades, claim);
        waiters = without(waiters, claim);
    }

    private static @Nullable NavigableMap<Long, LedgerClaim> without(
            @Nullable NavigableMap<Long, LedgerClaim> queue, LedgerClaim claim) {
        if (queue == null) {
            return null;
        }
        queue.remove(claim.ticket);
        return queue.isEmpty() ? null : queue;
    }

    boolean isUnused() {
        return holders.isEmpty() && upgrades == null && waiters == null;
    }

    int waiting() {
        return (upgrades == null ? 0 : upgrades.size()) + (waiters == null ? 0 : waiters.size());
    }

    /** Returns the claim that is next; null if none waits. */
    @Nullable
    LedgerClaim first() {
        if (upgrades != null) {
            return upgrades.firstEntry().getValue();
        }
        return waiters == null ? null : waiters.firstEntry().getValue();
    }

    /** Whether no waiting claim goes before this one, which need not be queued here. */
    boolean isTurnOf(LedgerClaim claim) {
        LedgerClaim first = first();
        return first == null || first == claim || upgrades == null && !isQueued(claim) && isHeldByThreadOf(claim);
    }

    private boolean isQueued(LedgerClaim claim) {
        return waiters != null && waiters.containsKey(claim.ticket);
    }

    /** Whether the claim's thread or transaction holds the lock already. */
    boolean isHeldByThreadOf(LedgerClaim claim) {
        if (capacity != LockWant.WHOLE) {
            return false;
        }
        for (LedgerClaim holder : holders) {
            if (holder.isOpenTo(claim)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the claim right before this one in the queue, or null. */
    @Nullable
    LedgerClaim before(LedgerClaim claim) {
        boolean upgrade = upgrades != null && upgrades.containsKey(claim.ticket);
        NavigableMap<Long, LedgerClaim> queue = upgrade ? upgrades : waiters;
        Map.Entry<Long, LedgerClaim> lower = queue == null ? null : queue.lowerEntry(claim.ticket);
        if (lower != null) {
            return lower.getValue();
        }
        return upgrade || upgrades == null ? null : upgrades.lastEntry().getValue();
    }

    /** Returns the claim right after this one in the queue, or null. */
    @Nullable
    LedgerClaim after(LedgerClaim claim) {
        boolean upgrade = upgrades != null && upgrades.containsKey(claim.ticket);
        NavigableMap<Long, LedgerClaim> queue = upgrade ? upgrades : waiters;
        Map.Entry<Long, LedgerClaim> higher = queue == null ? null : queue.higherEntry(claim.ticket);
        if (higher != null) {
            return higher.getValue();
        }
        return upgrade && waiters != null ? waiters.firstEntry().getValue() : null;
    }

    /** Returns the waiting claims, the next one first. */
    List<LedgerClaim> queue(int limit) {
        List<LedgerClaim> queue = new ArrayList<>();
        for (NavigableMap<Long, LedgerClaim> part : Arrays.asList(upgrades, waiters)) {
            Iterator<LedgerClaim> rest = part == null
                    ? List.<LedgerClaim>of().iterator()
                    : part.values().iterator();
            while (rest.hasNext() && queue.size() < limit) {
                queue.add(rest.next());
            }
        }
        return queue;
    }

    /** Whether the holders leave room for the claim. */
    boolean hasRoomFor(LedgerClaim claim) {
        int permits = wantOf(claim).permits();
        if (capacity != LockWant.WHOLE) {
            return given + permits <= capacity;
        }
        if (permits == 1 && given == 0) {
            return true;
        }
        for (LedgerClaim holder : holders) {
            if (isInTheWay(holder, claim)) {
                return false;
            }
        }
        return true;
    }

    /** Whether the claim waits for that holder, which belongs to another thread or transaction. Not for semaphores. */
    boolean keepsWaiting(LedgerClaim holder, LedgerClaim claim) {
        return !holder.lost && !holder.isOpenTo(claim) && isInTheWay(holder, claim);
    }

    /** Whether the claim can't be granted while that one is held. Not for semaphores. */
    boolean isInTheWay(LedgerClaim holder, LedgerClaim claim) {
        boolean bothShare = wantOf(holder).permits() == 1 && wantOf(claim).permits() == 1;
        boolean open = holder.isOpenTo(claim) && holder.committing.isEmpty();
        return !bothShare && !open;
    }
}
