package io.nemcon.agent;

import io.nemcon.core.protocol.Answer;
import io.nemcon.node.host.Host;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides how often an active agent scans its resource when nothing is left to finish. Thread-safe.
 *
 * <p><em>Activity</em> is whatever may leave a branch prepared: a commit over several resources, the end of a session,
 * work that the coordinator knows of, a restart of the server, or a failed round. It is followed by full rounds at a
 * short interval. After those the agent is <em>idle</em>: each pause is about twice as long as the one before, and most
 * scans only list the prepared branches. They are needed only for a branch that the coordinator cannot know of, such as
 * one whose prepare reached the server after its application had died.
 */
final class ScanPace {
    static final long INTERVAL_MS = 3_000;

    /** The time without any activity after which the pauses begin to grow. */
    static final long IDLE_AFTER_MS = 30_000;

    /** The longest pause with a group, where a process that has lost its session can still prepare branches. */
    static final long GROUP_PAUSE_MAX_MS = 15_000;

    /** The longest pause with an embedded ledger and several resources. For a single resource there is no limit. */
    static final long EMBEDDED_PAUSE_MAX_MS = 60_000;

    /** Half of the time after which a silent agent counts as stuck, and the leader drops its report. */
    static final long WAIT_MAX_MS = AgentHealthTracker.SCAN_AGE_MAX_MS / 2;

    /** One of this many idle scans is a full round, which also counts and cleans up. */
    static final int SCANS_PER_FULL_ROUND = 4;

    /** What an agent has to do in its resource now. */
    enum Step {
        FULL_ROUND,
        LIST_PREPARED,
        NOTHING
    }

    private final Host host;
    private final boolean embedded;

    private boolean onlyAgent;
    private boolean idle;
    private int idleScans;
    private long highestCommittedTxNumber;
    private long lastScanNanos;
    private long pauseMs;

    /** Null while nothing can have been prepared. */
    private @Nullable Long lastActivityNanos;

    /** @param onlyResource whether the application has no other resource, so that its start is no activity */
    ScanPace(Host host, boolean embedded, boolean onlyResource) {
        this.host = host;
        this.embedded = embedded;
        this.onlyAgent = onlyResource;
        this.lastScanNanos = host.nanoTime();
        this.lastActivityNanos = onlyResource ? null : lastScanNanos;
    }

    /** Records activity on the resource. Returns whether the agent was idle, and so has to be woken. */
    synchronized boolean recordActivity() {
        lastActivityNanos = host.nanoTime();
        boolean wasIdle = idle;
        idle = false;
        return wasIdle;
    }

    /**
     * Records the coordinator's response to a poll. Returns whether the agent has to be woken.
     *
     * @param alone whether this is the only agent of its process
     */
    synchronized boolean onPollResponse(Answer.AgentState state, boolean alone) {
        boolean committedSince = state.standing().mark() != highestCommittedTxNumber;
        boolean resourceAdded = onlyAgent && !alone;
        highestCommittedTxNumber = state.standing().mark();
        onlyAgent = alone;
        return (state.workWaiting() || committedSince || resourceAdded) && recordActivity();
    }

    synchronized Step nextStep() {
        if (!idle) {
            return Step.FULL_ROUND;
        }
        if (millisSince(lastScanNanos) < pauseMs) {
            return Step.NOTHING;
        }
        return ++idleScans % SCANS_PER_FULL_ROUND == 0 ? Step.FULL_ROUND : Step.LIST_PREPARED;
    }

    /** Begins the pause after a scan. Its random part spreads the scans of many agents over time. */
    synchronized void recordScan() {
        long limitMs = !embedded ? GROUP_PAUSE_MAX_MS : onlyAgent ? Long.MAX_VALUE : EMBEDDED_PAUSE_MAX_MS;
        long longestMs =
                lastActivityNanos == null ? limitMs : Math.min(limitMs, millisSince(lastActivityNanos) - IDLE_AFTER_MS);
        lastScanNanos = host.nanoTime();
        idle = longestMs > INTERVAL_MS;
        pauseMs = idle ? longestMs - Math.floorMod(host.randomLong(), longestMs / 10) : INTERVAL_MS;
    }

    /** Returns the time until the agent has to ask for its {@link #nextStep}. */
    synchronized long nextWaitMs() {
        return idle ? Math.max(1, Math.min(WAIT_MAX_MS, pauseMs - millisSince(lastScanNanos))) : INTERVAL_MS;
    }

    /**
     * Records a scan that has failed. Returns whether the connection had been unused for so long that the server or a
     * firewall may have closed it.
     */
    synchronized boolean recordFailedScan() {
        boolean longUnused = millisSince(lastScanNanos) > 2 * EMBEDDED_PAUSE_MAX_MS;
        lastScanNanos = host.nanoTime();
        recordActivity();
        return longUnused;
    }

    private long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(host.nanoTime() - nanos);
    }
}
