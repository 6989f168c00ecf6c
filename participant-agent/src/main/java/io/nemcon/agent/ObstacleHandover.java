package io.nemcon.agent;

import java.util.concurrent.TimeUnit;

/**
 * Decides when an agent that can recover only some modes lets another agent try the rest. It steps down only now and
 * then, because it may be the only agent. Agent thread only.
 */
final class ObstacleHandover {

    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private boolean obstructed;
    private boolean timing;
    private long sinceNanos;

    /** Records whether a round has met an obstacle, and returns whether the agent should step down now. */
    boolean onRound(boolean metObstacle, long nowNanos) {
        boolean due = timing && metObstacle && nowNanos - sinceNanos >= INTERVAL_NANOS;
        if (!timing) {
            sinceNanos = nowNanos;
        }
        timing = metObstacle && !due; // The time on standby does not count.
        obstructed = metObstacle;
        return due;
    }

    boolean isObstructed() {
        return obstructed;
    }
}
