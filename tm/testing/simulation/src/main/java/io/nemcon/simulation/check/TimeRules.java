package io.nemcon.simulation.check;

/** Checks the times that leaders write into their entries against true time (CLOCK). */
final class TimeRules {

    /** The slowest clock of a leader, in per cent of true time. */
    private static final int SLOWEST_PERCENT = 94;

    /**
     * The fastest clock of a leader, in per cent of true time. It may also be catching up with a wall clock that is
     * ahead.
     */
    private static final int FASTEST_PERCENT = 118;

    /** Tolerance for the time between reading the clock and proposing, and for rounding down to milliseconds. */
    private static final long SLACK_MS = 5;

    private static final long MILLI = 1_000_000;

    private long term;
    private long beganNs;
    private long beganMs;
    private long lastNs;
    private boolean wasAhead;

    /**
     * For how long in this term the ledger's time was ahead of the leader's wall clock. Then it may have run at half
     * its pace to let that catch up.
     */
    private long aheadNs;

    /**
     * Describes what is wrong with an entry's time; empty if nothing is. One term is led by one incarnation of one
     * node.
     *
     * @param wallMs the leader's wall clock
     */
    String wrongTime(long entryTerm, long proposedNs, long entryMs, long wallMs) {
        if (entryTerm != term) {
            term = entryTerm;
            beganNs = proposedNs;
            beganMs = entryMs;
            aheadNs = 0;
        } else if (wasAhead) {
            aheadNs += proposedNs - lastNs;
        }
        lastNs = proposedNs;
        wasAhead = entryMs > wallMs;
        long trueMs = (proposedNs - beganNs) / MILLI;
        long passedMs = entryMs - beganMs;
        long leastMs = trueMs - aheadNs / 2 / MILLI;
        boolean right = passedMs >= leastMs * SLOWEST_PERCENT / 100 - SLACK_MS
                && passedMs <= trueMs * FASTEST_PERCENT / 100 + SLACK_MS;
        return right
                ? ""
                : "in term " + term + " " + passedMs + " ms passed by the leader's entries, and " + trueMs
                        + " in truth";
    }
}
