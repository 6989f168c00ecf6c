package io.nemcon.node;

/**
 * Consistency level of a read: how current its answer has to be. Any node answers at any level, or says why it can't.
 *
 * <pre>{@code
 * nemcon.registry().instances("orders", ReadLevel.any()) // what the nearest node knows
 * }</pre>
 *
 * @param kind the level
 * @param value the index for SESSION, milliseconds for BOUNDED, otherwise 0
 */
public record ReadLevel(Kind kind, long value) {

    /** The levels, from the strictest to the cheapest. */
    public enum Kind {
        /** The answer holds everything that was acknowledged before the question. Costs a round trip between nodes. */
        LINEARIZABLE,
        /** The answer holds everything up to an index, so that a session reads its own writes and never goes back. */
        SESSION,
        /** The answer holds everything that was acknowledged up to a given time before it. */
        BOUNDED,
        /** The answer is from whatever state the node has in memory. */
        ANY
    }

    public ReadLevel {
        if (value < 0) {
            throw new IllegalArgumentException(
                    "the value of read level " + kind + " must not be negative," + " but is " + value);
        }
    }

    /** The answer holds everything that was acknowledged before the question. */
    public static ReadLevel linearizable() {
        return new ReadLevel(Kind.LINEARIZABLE, 0);
    }

    /**
     * The answer holds everything up to an entry of the group's log.
     *
     * @param index the entry that the answer has to include; a client uses its session's highest index if that is
     *     higher
     */
    public static ReadLevel session(long index) {
        return new ReadLevel(Kind.SESSION, index);
    }

    /** The answer holds everything that was acknowledged this many milliseconds before it arrives. */
    public static ReadLevel bounded(long ms) {
        return new ReadLevel(Kind.BOUNDED, ms);
    }

    /** The answer may be old: it is what the asked node has. The cheapest. */
    public static ReadLevel any() {
        return new ReadLevel(Kind.ANY, 0);
    }
}
