package io.nemcon.simulation.network;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/** The state of all network paths: which are blocked, and how messages are delayed, lost, repeated and reordered. */
public final class Weather {

    private static final long MICRO = 1_000;
    private static final long MILLI = 1_000_000;
    private static final int PER_MILLE = 1_000;
    private static final long LATE_NS = 1_500 * MILLI;

    private final SplittableRandom random;

    /** Number of faults that block each path now. Never iterated. */
    private final Map<Path, Integer> blocks = new HashMap<>();

    private int lossPerMille;
    private int repeatPerMille;
    private int reorderPerMille;
    private long extraDelayNs;

    public Weather(SplittableRandom random) {
        this.random = random;
    }

    public boolean isOpen(String from, String to) {
        return blocks.getOrDefault(new Path(from, to), 0) == 0;
    }

    /** Whether both directions are open. */
    public boolean isOpenBothWays(String one, String other) {
        return isOpen(one, other) && isOpen(other, one);
    }

    /** Blocks a path. Several faults may block the same one; it is open when all of them are over. */
    public void block(Path path) {
        blocks.merge(path, 1, Integer::sum);
    }

    public void unblock(Path path) {
        blocks.merge(path, -1, Integer::sum);
    }

    /** Sets how many of a thousand messages are lost, repeated and reordered, on every path. */
    public void misbehave(int losses, int repeats, int reorders) {
        lossPerMille = losses;
        repeatPerMille = repeats;
        reorderPerMille = reorders;
    }

    public void slowDown(long moreNs) {
        extraDelayNs = moreNs;
    }

    boolean loses() {
        return lossPerMille > 0 && random.nextInt(PER_MILLE) < lossPerMille;
    }

    boolean repeats() {
        return repeatPerMille > 0 && random.nextInt(PER_MILLE) < repeatPerMille;
    }

    /** Whether a message may overtake those before it on its connection. */
    boolean reorders() {
        return reorderPerMille > 0 && random.nextInt(PER_MILLE) < reorderPerMille;
    }

    /** Returns the delay of a message: mostly short, sometimes long. */
    public long delayNs() {
        long delay = 50 * MICRO + random.nextLong(300 * MICRO);
        if (random.nextInt(50) == 0) {
            delay += random.nextLong(20 * MILLI);
        }
        return extraDelayNs == 0 ? delay : delay + random.nextLong(extraDelayNs);
    }

    /** Returns the delay of a message's copy, which may come long after later messages were answered. */
    long lateNs() {
        return random.nextInt(2) == 0 ? delayNs() : random.nextLong(LATE_NS);
    }

    /** Returns the pause before a client tries again. */
    long pauseNs(long aboutNs) {
        return aboutNs / 2 + random.nextLong(aboutNs / 2 + 1);
    }
}
