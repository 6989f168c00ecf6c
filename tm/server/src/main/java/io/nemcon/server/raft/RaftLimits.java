package io.nemcon.server.raft;

/**
 * The limits of the log. Whatever is refused names the limit. Immutable.
 *
 * @param proposalsWaitingMax proposals without an answer; further ones fail with BUSY
 * @param readsWaitingMax ReadIndex calls without an answer; further ones fail
 * @param actionsWaitingMax actions that wait for the apply thread; further ones are refused
 * @param applyBytesWaitingMax bytes of committed entries that wait for the apply thread; then Raft waits for it
 * @param entryBytesMax size of the largest entry; fits into a frame of the wire with room to spare
 */
public record RaftLimits(
        int proposalsWaitingMax,
        int readsWaitingMax,
        int actionsWaitingMax,
        int applyBytesWaitingMax,
        int entryBytesMax) {

    /** Size of JRaft's own queues. More proposals at once would be refused there. */
    static final int JRAFT_QUEUE = 16_384;

    private static final int MIB = 1024 * 1024;

    public RaftLimits {
        between("proposalsWaitingMax", proposalsWaitingMax, JRAFT_QUEUE);
        between("readsWaitingMax", readsWaitingMax, JRAFT_QUEUE);
        between("actionsWaitingMax", actionsWaitingMax, Integer.MAX_VALUE);
        between("applyBytesWaitingMax", applyBytesWaitingMax, Integer.MAX_VALUE);
        between("entryBytesMax", entryBytesMax, 14 * MIB);
    }

    public static RaftLimits standard() {
        return new RaftLimits(10_000, 10_000, 100_000, 16 * MIB, 8 * MIB);
    }

    private static void between(String name, int value, int most) {
        if (value < 1 || value > most) {
            throw new IllegalArgumentException(name + " must be between 1 and " + most + ", but is " + value);
        }
    }
}
