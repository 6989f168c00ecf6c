package io.nemcon.agent;

import io.nemcon.core.protocol.Answer;
import io.nemcon.node.host.Host;
import java.util.concurrent.TimeUnit;

/**
 * Decides how often an active agent scans its resource when nothing is left to finish. Thread-safe.
 *
 * <p>In a process with many active agents, the agent of a resource in which nothing has happened for a while
 * <em>rests</em>: it scans less often, and mostly only lists the prepared branches. Any work that the group knows of ends
 * the rest, by a notification or by the {@link AgentPoll}. So only a branch that the group cannot know of is found later.
 */
final class ScanPace {

    static final long INTERVAL_MS = 3_000;

    /** Half of the time after which an agent without a scan counts as stuck, and the leader drops its report. */
    static final long RESTING_INTERVAL_MS = Vitals.SCAN_AGE_MAX_MS / 2;

    /** Time without any activity after which an agent may rest. */
    static final long QUIET_MS = 30_000;

    /** Interval of a resting agent's complete rounds, which also count and clean up. */
    static final long COMPLETE_INTERVAL_MS = 60_000;

    private final Host host;

    private boolean mayRest;
    private boolean resting;
    private long mark;
    private long activityNanos;
    private long completeNanos;

    ScanPace(Host host) {
        this.host = host;
        this.activityNanos = host.nanoTime();
        this.completeNanos = activityNanos;
    }

    /** Notes that something has happened. Returns whether the agent was resting, and so has to be woken. */
    synchronized boolean noteActivity() {
        activityNanos = host.nanoTime();
        boolean wasResting = resting;
        resting = false;
        return wasResting;
    }

    /** Notes the group's answer to a poll. Returns whether the agent has to be woken. */
    synchronized boolean notePoll(Answer.AgentState state, boolean restAllowed) {
        boolean committedSince = state.standing().mark() != mark;
        mark = state.standing().mark();
        mayRest = restAllowed;
        return (state.workWaiting() || committedSince || (resting && !restAllowed)) && noteActivity();
    }

    /** Notes a complete round, and the number of prepared branches that it has listed. */
    synchronized void noteCompleteRound(int listed) {
        completeNanos = host.nanoTime();
        if (listed > 0) {
            noteActivity();
        }
    }

    /** Whether this round may end as soon as it has found no prepared branch. */
    synchronized boolean isListingEnough() {
        return resting && millisSince(completeNanos) < COMPLETE_INTERVAL_MS;
    }

    /** Returns the time until the next round. The first rest has a random length, which spreads the agents' rounds. */
    synchronized long nextWaitMs() {
        if (resting) {
            return RESTING_INTERVAL_MS;
        }
        resting = mayRest && millisSince(activityNanos) >= QUIET_MS;
        return resting
                ? INTERVAL_MS + Math.floorMod(host.randomLong(), RESTING_INTERVAL_MS - INTERVAL_MS)
                : INTERVAL_MS;
    }

    private long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(host.nanoTime() - nanos);
    }
}
