package io.nemcon.torture.check;

import io.nemcon.torture.check.Anomaly.Kind;
import io.nemcon.torture.history.Hold;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Checks the order in which a lock was held. Tokens give the order of its grants, so only this order has to be checked.
 * The lock is linearizable if no time contradicts it: the holder of the higher token got it after the lower one was
 * requested, and after that one's holder was last certain to have it. A claim that is waiting when another one is
 * requested has to be granted first.
 */
public final class LockOrder {

    private final List<Hold> holds;
    private final List<Anomaly> anomalies = new ArrayList<>();

    private LockOrder(List<Hold> ofOneLock) {
        this.holds = ofOneLock.stream()
                .sorted(Comparator.comparingLong(Hold::token).thenComparingLong(Hold::heardNs))
                .toList();
    }

    /**
     * Returns everything that is wrong; nothing if all is well.
     *
     * @param taken tokens of locks that an operator took away: no holder can be certain of those
     */
    public static List<Anomaly> check(Collection<Hold> holds, Set<Long> taken) {
        Map<String, List<Hold>> byLock = holds.stream()
                .map(hold -> taken.contains(hold.token()) ? hold.until(0) : hold)
                .collect(Collectors.groupingBy(Hold::lock, TreeMap::new, Collectors.toList()));
        List<Anomaly> anomalies = new ArrayList<>();
        byLock.values().forEach(ofOne -> anomalies.addAll(new LockOrder(ofOne).judged()));
        return anomalies;
    }

    private List<Anomaly> judged() {
        for (int i = 1; i < holds.size(); i++) {
            if (holds.get(i).token() == holds.get(i - 1).token()) {
                add(Kind.TOKEN_TWICE, holds.get(i - 1), "was given again, as", holds.get(i));
            }
        }
        requireBefore(Hold::askedNs, Kind.TOKEN_BACK, "was asked for after this was granted:");
        requireBefore(Hold::surelyNs, Kind.TWO_HOLDERS, "was still held when this was granted:");
        requireBefore(Hold::reliedNs, Kind.LOST_LOCK_COMMITTED, "was relied on by a commit after this was granted:");
        requireTurns();
        Hold last = null;
        for (Hold hold : holds) {
            if (hold.stored() != 0) {
                if (last != null && last.stored() >= hold.stored()) {
                    add(Kind.FENCE, last, "stored " + last.stored() + ", which was not there for", hold);
                }
                last = hold;
            }
        }
        return anomalies;
    }

    /** Requires that this time of every hold comes before any later hold was granted; 0 stands for never. */
    private void requireBefore(ToLongFunction<Hold> instant, Kind kind, String message) {
        Hold latest = null;
        for (Hold hold : holds) {
            if (latest != null && hold.token() != latest.token() && hold.heardNs() < instant.applyAsLong(latest)) {
                add(kind, latest, message, hold);
            }
            boolean ever = instant.applyAsLong(hold) != 0;
            if (ever && (latest == null || instant.applyAsLong(hold) > instant.applyAsLong(latest))) {
                latest = hold;
            }
        }
    }

    /**
     * Requires the lower token for a claim that was known to wait when another one was requested. The same thread may
     * go first if it requests the lock again: its release may arrive late, and then the group still takes it for the
     * holder.
     */
    private void requireTurns() {
        Hold first = null;
        for (int i = holds.size() - 1; i >= 0; i--) {
            Hold hold = holds.get(i);
            boolean again = i > 0 && holds.get(i - 1).holder().equals(hold.holder());
            if (first != null && !again && first.queuedNs() < hold.askedNs()) {
                add(Kind.OVERTAKEN, first, "was waiting already when this was asked for, and came after it:", hold);
            }
            if (hold.queuedNs() != 0 && (first == null || hold.queuedNs() < first.queuedNs())) {
                first = hold;
            }
        }
    }

    private void add(Kind kind, Hold one, String message, Hold other) {
        anomalies.add(new Anomaly(kind, one.lock() + ": " + one + " " + message + " " + other));
    }
}
