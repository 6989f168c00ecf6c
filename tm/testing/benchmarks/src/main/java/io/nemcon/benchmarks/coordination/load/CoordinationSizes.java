package io.nemcon.benchmarks.coordination.load;

import java.time.Duration;

/**
 * The sizes of a comparison of locks or registries. Immutable.
 *
 * @param ttl of sessions
 * @param waiters for one lock
 * @param kills of a lock's holder
 * @param watchers of one service, each with a session of its own
 * @param instances of the service that is read
 * @param held locks or instances whose memory is measured; 0 for no such measure
 */
public record CoordinationSizes(Duration ttl, int waiters, int kills, int watchers, int instances, int held) {

    /** With Nemcon's default for sessions. */
    public static final CoordinationSizes USUAL =
            new CoordinationSizes(Duration.ofSeconds(10), 16, 3, 1_000, 10_000, 100_000);

    /** To check that it runs. ZooKeeper's shortest session is two of its ticks, which are 2 seconds by default. */
    public static final CoordinationSizes SHORT = new CoordinationSizes(Duration.ofSeconds(4), 4, 1, 20, 100, 1_000);

    /** Without the measure of memory, which takes long and gives the same each time. */
    public CoordinationSizes withoutHeld() {
        return new CoordinationSizes(ttl, waiters, kills, watchers, instances, 0);
    }
}
