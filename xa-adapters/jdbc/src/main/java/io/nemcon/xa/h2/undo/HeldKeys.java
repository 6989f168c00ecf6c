package io.nemcon.xa.h2.undo;

import java.util.Comparator;
import java.util.concurrent.ConcurrentSkipListMap;
import org.h2.value.Value;
import org.jspecify.annotations.Nullable;

/** The values of one unique key that branches hold. They are compared as the key compares them. Thread-safe. */
final class HeldKeys {

    /** The row with this key was written. */
    static final int ROW = 1;

    /** No row has this value any more, but an undo needs it back. */
    static final int GONE = 2;

    /** A row got this value, and an undo takes it away. */
    static final int MADE = 4;

    /** A row that referred to this one is gone, and an undo brings it back. */
    static final int NEEDED = 8;

    /** How one branch holds a value, with a link to the next branch that does. */
    private record Hold(OpenBranch by, int how, @Nullable Hold next) {}

    private final Comparator<Value[]> order;
    private final ConcurrentSkipListMap<Value[], Hold> held;

    HeldKeys(Comparator<Value[]> order) {
        this.order = order;
        this.held = new ConcurrentSkipListMap<>(order);
    }

    Comparator<Value[]> order() {
        return order;
    }

    /** Adds a guard. Called on the branch's own thread, so that nobody else adds to what it holds. */
    void hold(Value[] key, OpenBranch by, int how) {
        Hold before = of(by, held.get(key));
        if (before == null) {
            by.remember(this, key);
        } else if ((before.how | how) == before.how) {
            return;
        }
        held.compute(key, (same, all) -> {
            Hold mine = of(by, all);
            return new Hold(by, mine == null ? how : mine.how | how, without(by, all));
        });
    }

    private static @Nullable Hold of(OpenBranch by, @Nullable Hold all) {
        for (Hold one = all; one != null; one = one.next) {
            if (one.by == by) {
                return one;
            }
        }
        return null;
    }

    private static @Nullable Hold without(OpenBranch by, @Nullable Hold all) {
        if (all == null) {
            return null;
        }
        Hold rest = without(by, all.next);
        return all.by == by || !all.by.isOpen() ? rest : new Hold(all.by, all.how, rest);
    }

    void release(Value[] key, OpenBranch by) {
        held.computeIfPresent(key, (same, all) -> without(by, all));
    }

    /** Returns another open branch that holds the value in one of these ways; null if there is none. */
    @Nullable
    OpenBranch against(Value[] key, int how, @Nullable OpenBranch mine) {
        if (held.isEmpty()) {
            return null;
        }
        for (Hold one = held.get(key); one != null; one = one.next) {
            if (one.by != mine && (one.how & how) != 0 && one.by.isOpen()) {
                return one.by;
            }
        }
        return null;
    }
}
