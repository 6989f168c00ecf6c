package io.nemcon.xa.redo;

import org.jspecify.annotations.Nullable;

/**
 * The number that an undo log has reached, as this process last read it. Each vote gets the next number, so a log whose
 * number has fallen is in an older state: somebody restored a backup, also under living connections. Thread-safe.
 */
public final class ReachedNumber {

    private static final long UNKNOWN = -1;

    /** The last number that was read. */
    private volatile long read = UNKNOWN;

    private volatile boolean toTellAgain;

    /**
     * Returns the next number, for {@link io.nemcon.agent.Position#take}.
     *
     * @param reached null if the log tells none; then the answer is above every number, and nothing follows from it
     */
    public long next(@Nullable Long reached) {
        read = reached == null ? UNKNOWN : reached;
        toTellAgain = false;
        return reached == null ? Long.MAX_VALUE : reached + 1;
    }

    /** Compares the number with the last one. To be called every few seconds. */
    public void see(@Nullable Long reached) {
        if (reached != null) {
            toTellAgain |= reached < read || read == UNKNOWN;
            read = reached;
        }
    }

    /** Whether the group has to be asked again, because the number has fallen, or is known by now. */
    public boolean isToTellAgain() {
        return toTellAgain;
    }
}
