package io.nemcon.agent;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.node.health.AgentRules;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the health data from one agent's recovery rounds. Only the agent's thread writes; any thread may call {@link
 * #publishedHealth}, which returns the state at the last {@link #publish}.
 */
final class AgentHealthTracker {

    /** Time without a scan after which an active agent counts as stuck. */
    static final long SCAN_AGE_MAX_MS = AgentRules.SCAN_AGE_MAX_MS;

    private static final Logger LOG = LoggerFactory.getLogger(AgentHealthTracker.class);

    /** What is published together. Times are on the monotonic clock, so that ages keep growing between rounds. */
    private static final class State implements Cloneable {
        private String coordinatorFailure = "";
        private String resourceFailure = "";
        private @Nullable Long activeSinceNanos;
        private @Nullable Long lastScanNanos;

        /** When the agent last scanned, or found that no scan was due. */
        private @Nullable Long lastOnScheduleNanos;

        private long logIndex;
        private int unfinishedBranchCount;
        private @Nullable Long oldestUnfinishedSinceNanos;

        /** When the oldest prepared branch was prepared. */
        private @Nullable Long oldestPreparedSinceNanos;

        private @Nullable PreparedUse preparedTxUsage;
        private @Nullable UndoUse undoLogState;
        private long roundsCompleted;
        private long roundsFailed;
        private long branchesCommitted;
        private long branchesRolledBack;

        /** Returns a copy that shares nothing mutable, because all fields hold immutable values. */
        State snapshot() {
            try {
                return (State) clone();
            } catch (CloneNotSupportedException impossible) {
                throw new AssertionError(impossible);
            }
        }
    }

    private final ResourceName resource;
    private final Watching thresholds;
    private final LongSupplier clockNanos;

    private final State state = new State();
    private boolean preparedLimitWarningLogged;

    /** When the redo log last had all committed changes. Set by the redo shipping thread. */
    private volatile @Nullable Long redoCaughtUpNanos;

    /** Set by the redo shipping thread and visible at once, without {@link #publish}. */
    private volatile String redoShippingFailure = "";

    private volatile State publishedSnapshot;

    AgentHealthTracker(ResourceName resource, Watching thresholds, LongSupplier clockNanos) {
        this.resource = resource;
        this.thresholds = thresholds;
        this.clockNanos = clockNanos;
        this.publishedSnapshot = state.snapshot();
    }

    /** Records whether the coordinator has made this agent the active one. */
    void recordRole(boolean active) {
        state.coordinatorFailure = "";
        if (!active) {
            resetForStandby();
        } else if (state.activeSinceNanos == null) {
            state.activeSinceNanos = clockNanos.getAsLong();
        }
    }

    /** Clears the state of the resource, because another agent recovers it now. */
    private void resetForStandby() {
        state.activeSinceNanos = null;
        state.resourceFailure = "";
        state.oldestPreparedSinceNanos = null;
        state.preparedTxUsage = null;
        state.undoLogState = null;
        preparedLimitWarningLogged = false;
        state.unfinishedBranchCount = 0;
        state.oldestUnfinishedSinceNanos = null;
    }

    void recordCoordinatorFailure(String reason) {
        state.coordinatorFailure = reason;
        state.activeSinceNanos = null; // The coordinator may have made another agent active meanwhile.
    }

    void recordResourceFailure(String reason) {
        state.resourceFailure = reason;
    }

    /** Records the branches that the coordinator wants this agent to finish. */
    void recordUnfinishedBranches(Answer.Unfinished answer) {
        long nowNanos = clockNanos.getAsLong();
        state.logIndex = answer.index();
        state.unfinishedBranchCount = answer.branches().size();
        state.oldestUnfinishedSinceNanos =
                answer.branches().stream().mapToLong(Answer.UnfinishedBranch::decidedAgoMs).max().stream()
                        .mapToObj(agoMs -> nowNanos - TimeUnit.MILLISECONDS.toNanos(Math.max(0, agoMs)))
                        .findFirst()
                        .orElse(null);
    }

    void recordScan() {
        state.lastScanNanos = clockNanos.getAsLong();
        state.lastOnScheduleNanos = state.lastScanNanos;
        state.resourceFailure = "";
    }

    void recordNoScanDue() {
        state.lastOnScheduleNanos = clockNanos.getAsLong();
    }

    /** @param ageMs age of the oldest prepared branch; negative if there is none */
    void recordOldestPreparedAge(long ageMs) {
        state.oldestPreparedSinceNanos =
                ageMs < 0 ? null : clockNanos.getAsLong() - TimeUnit.MILLISECONDS.toNanos(ageMs);
    }

    /**
     * Records the server's count of prepared transactions. Warns when it reaches the threshold, and again only after it
     * has fallen below.
     */
    void recordPreparedTxUsage(PreparedUse use) {
        state.preparedTxUsage = use;
        boolean reached = use.reaches(thresholds.preparedWarningPercent());
        if (reached && !preparedLimitWarningLogged) {
            LOG.warn("resource {}: {}", resource, describeTooManyPrepared(use));
        } else if (preparedLimitWarningLogged && !reached) {
            LOG.info(
                    "resource {}: {} prepared transactions are in use, which is below {} % again",
                    resource, use, thresholds.preparedWarningPercent());
        }
        preparedLimitWarningLogged = reached;
    }

    /** Records the state of the undo log, and warns of new damage. */
    void recordUndoLogState(@Nullable UndoUse use) {
        String before = undoLogDamage(state.undoLogState);
        String damage = undoLogDamage(use);
        state.undoLogState = use;
        if (!damage.isEmpty() && !damage.equals(before)) {
            LOG.warn("resource {}: {}", resource, AgentRules.damaged(damage));
        } else if (damage.isEmpty() && !before.isEmpty()) {
            LOG.info("resource {}: its undo log is intact again", resource);
        }
    }

    void recordRoundCompleted() {
        state.roundsCompleted++;
    }

    void recordRoundFailed() {
        state.roundsFailed++;
    }

    void recordBranchFinished(boolean byCommit) {
        state.branchesCommitted += byCommit ? 1 : 0;
        state.branchesRolledBack += byCommit ? 0 : 1;
    }

    /** Records that everything committed so far is copied for the redo log. */
    void recordRedoCaughtUp() {
        redoCaughtUpNanos = clockNanos.getAsLong();
    }

    /** Records why committed changes cannot be copied to the redo log. An empty string clears the failure. */
    void setRedoShippingFailure(String reason) {
        redoShippingFailure = reason;
    }

    private static String undoLogDamage(@Nullable UndoUse use) {
        return use == null ? "" : use.damage();
    }

    private String describeTooManyPrepared(PreparedUse use) {
        return AgentRules.nearLimit(use.prepared(), use.limit(), thresholds.preparedWarningPercent());
    }

    /** Makes the data recorded so far visible to {@link #publishedHealth}. */
    void publish() {
        publishedSnapshot = state.snapshot();
    }

    VitalSigns publishedHealth() {
        State snapshot = publishedSnapshot;
        boolean active = snapshot.activeSinceNanos != null;
        long nowNanos = clockNanos.getAsLong();
        return new VitalSigns(
                resource,
                active,
                snapshot.coordinatorFailure.isEmpty(),
                snapshot.resourceFailure.isEmpty(),
                ageMs(snapshot.lastScanNanos, nowNanos),
                snapshot.logIndex,
                snapshot.unfinishedBranchCount,
                ageMs(snapshot.oldestUnfinishedSinceNanos, nowNanos),
                ageMs(snapshot.oldestPreparedSinceNanos, nowNanos),
                snapshot.preparedTxUsage,
                describeFaults(snapshot, nowNanos),
                snapshot.undoLogState,
                new RecoveryWork(
                        snapshot.roundsCompleted,
                        snapshot.roundsFailed,
                        snapshot.branchesCommitted,
                        snapshot.branchesRolledBack,
                        active ? ageMs(redoCaughtUpNanos, nowNanos) : VitalSigns.NEVER));
    }

    private List<String> describeFaults(State snapshot, long nowNanos) {
        PreparedUse use = snapshot.preparedTxUsage;
        return AgentRules.faults(new AgentRules.Observation(
                snapshot.coordinatorFailure,
                snapshot.resourceFailure,
                timeWithoutScanMs(snapshot, nowNanos),
                snapshot.unfinishedBranchCount,
                ageMs(snapshot.oldestUnfinishedSinceNanos, nowNanos),
                ageMs(snapshot.oldestPreparedSinceNanos, nowNanos),
                use != null && use.reaches(thresholds.preparedWarningPercent()) ? describeTooManyPrepared(use) : "",
                redoShippingFailure,
                Math.min(ageMs(redoCaughtUpNanos, nowNanos), ageMs(snapshot.activeSinceNanos, nowNanos)),
                undoLogDamage(snapshot.undoLogState)));
    }

    /**
     * Returns the time since the agent was last on schedule, or since it became active if that was later; 0 if it is not
     * active.
     */
    private static long timeWithoutScanMs(State snapshot, long nowNanos) {
        Long since = snapshot.activeSinceNanos;
        if (since == null) {
            return 0;
        }
        long activeMs = ageMs(since, nowNanos);
        Long onSchedule = snapshot.lastOnScheduleNanos;
        return onSchedule == null ? activeMs : Math.min(activeMs, ageMs(onSchedule, nowNanos));
    }

    private static long ageMs(@Nullable Long sinceNanos, long nowNanos) {
        return sinceNanos == null
                ? VitalSigns.NEVER
                : Math.max(0, TimeUnit.NANOSECONDS.toMillis(nowNanos - sinceNanos));
    }
}
