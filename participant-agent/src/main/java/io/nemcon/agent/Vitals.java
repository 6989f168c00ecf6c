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
 * Collects what one agent finds in its rounds. Only the agent's thread writes; any thread may call {@link #signs},
 * which returns the state of the last {@link #publish}.
 */
final class Vitals {

    /** Time without a scan after which an active agent counts as stuck. */
    static final long SCAN_AGE_MAX_MS = AgentRules.SCAN_AGE_MAX_MS;

    private static final Logger LOG = LoggerFactory.getLogger(Vitals.class);

    /** One published state. Times are on the monotonic clock, so that ages keep growing between rounds. */
    private record Seen(
            boolean active,
            String groupSilent,
            String resourceSilent,
            @Nullable Long activeSinceNanos,
            @Nullable Long scannedNanos,
            long index,
            int unfinished,
            @Nullable Long oldestNanos,
            @Nullable Long preparedNanos,
            @Nullable PreparedUse prepared,
            @Nullable UndoUse undo,
            long rounds,
            long roundsFailed,
            long committed,
            long rolledBack) {}

    private final ResourceName resource;
    private final Watching watching;
    private final LongSupplier clockNanos;

    private String groupSilent = "";
    private String resourceSilent = "";
    private @Nullable Long activeSinceNanos;
    private @Nullable Long scannedNanos;
    private long index;
    private int unfinished;
    private @Nullable Long oldestNanos;

    /** When the oldest prepared branch was prepared. */
    private @Nullable Long preparedNanos;

    private @Nullable PreparedUse prepared;
    private @Nullable UndoUse undo;
    private boolean warned;
    private long rounds;
    private long roundsFailed;
    private long committed;
    private long rolledBack;

    /** When everything committed was copied last. Set by the copying thread, as is the next one. */
    private volatile @Nullable Long copiedNanos;

    /** Set by the copying thread and visible at once, without {@link #publish}. */
    private volatile String notCopied = "";

    private volatile Seen seen;

    Vitals(ResourceName resource, Watching watching, LongSupplier clockNanos) {
        this.resource = resource;
        this.watching = watching;
        this.clockNanos = clockNanos;
        this.seen = seen();
    }

    /** Records the group's answer whether this is the active agent. */
    void registered(boolean active) {
        groupSilent = "";
        if (!active) {
            standsBy();
        } else if (activeSinceNanos == null) {
            activeSinceNanos = clockNanos.getAsLong();
        }
    }

    /** Forgets the state of the resource: another agent looks after it now. */
    private void standsBy() {
        activeSinceNanos = null;
        resourceSilent = "";
        preparedNanos = null;
        prepared = null;
        undo = null;
        warned = false;
        unfinished = 0;
        oldestNanos = null;
    }

    void groupSilent(String why) {
        groupSilent = why;
        activeSinceNanos = null; // like the agent itself: the group may have made another one active
    }

    void resourceSilent(String why) {
        resourceSilent = why;
    }

    /** Records the branches that the group wants this agent to finish. */
    void unfinished(Answer.Unfinished answer) {
        long nowNanos = clockNanos.getAsLong();
        index = answer.index();
        unfinished = answer.branches().size();
        oldestNanos = answer.branches().stream().mapToLong(Answer.UnfinishedBranch::decidedAgoMs).max().stream()
                .mapToObj(agoMs -> nowNanos - TimeUnit.MILLISECONDS.toNanos(Math.max(0, agoMs)))
                .findFirst()
                .orElse(null);
    }

    void scanned() {
        scannedNanos = clockNanos.getAsLong();
        resourceSilent = "";
    }

    /** @param ageMs age of the oldest prepared branch; negative if there is none */
    void oldestPrepared(long ageMs) {
        preparedNanos = ageMs < 0 ? null : clockNanos.getAsLong() - TimeUnit.MILLISECONDS.toNanos(ageMs);
    }

    /** Records a count. Warns when it reaches the threshold, and again only after it was below. */
    void prepared(PreparedUse use) {
        prepared = use;
        boolean reached = use.reaches(watching.preparedWarningPercent());
        if (reached && !warned) {
            LOG.warn("resource {}: {}", resource, tooManyPrepared(use));
        } else if (warned && !reached) {
            LOG.info(
                    "resource {}: {} prepared transactions are in use, which is below {} % again",
                    resource, use, watching.preparedWarningPercent());
        }
        warned = reached;
    }

    /** Records the state of the undo log, and warns of new damage. */
    void undo(@Nullable UndoUse use) {
        String before = damageOf(undo);
        String damage = damageOf(use);
        undo = use;
        if (!damage.isEmpty() && !damage.equals(before)) {
            LOG.warn("resource {}: {}", resource, AgentRules.damaged(damage));
        } else if (damage.isEmpty() && !before.isEmpty()) {
            LOG.info("resource {}: its undo log is intact again", resource);
        }
    }

    void roundEnded() {
        rounds++;
    }

    void roundFailed() {
        roundsFailed++;
    }

    void finished(boolean byCommit) {
        committed += byCommit ? 1 : 0;
        rolledBack += byCommit ? 0 : 1;
    }

    /** Records that everything committed so far is copied for the redo log. */
    void copied() {
        copiedNanos = clockNanos.getAsLong();
    }

    /** Records why committed changes can't be copied for the redo log; empty if they can, or if there is none. */
    void notCopied(String why) {
        notCopied = why;
    }

    private static String damageOf(@Nullable UndoUse use) {
        return use == null ? "" : use.damage();
    }

    private String tooManyPrepared(PreparedUse use) {
        return AgentRules.nearLimit(use.prepared(), use.limit(), watching.preparedWarningPercent());
    }

    /** Makes what was recorded so far visible to {@link #signs}. */
    void publish() {
        seen = seen();
    }

    private Seen seen() {
        return new Seen(
                activeSinceNanos != null,
                groupSilent,
                resourceSilent,
                activeSinceNanos,
                scannedNanos,
                index,
                unfinished,
                oldestNanos,
                preparedNanos,
                prepared,
                undo,
                rounds,
                roundsFailed,
                committed,
                rolledBack);
    }

    VitalSigns signs() {
        Seen now = seen;
        long nowNanos = clockNanos.getAsLong();
        return new VitalSigns(
                resource,
                now.active,
                now.groupSilent.isEmpty(),
                now.resourceSilent.isEmpty(),
                ageMs(now.scannedNanos, nowNanos),
                now.index,
                now.unfinished,
                ageMs(now.oldestNanos, nowNanos),
                ageMs(now.preparedNanos, nowNanos),
                now.prepared,
                faults(now, nowNanos),
                now.undo,
                new RecoveryWork(
                        now.rounds,
                        now.roundsFailed,
                        now.committed,
                        now.rolledBack,
                        now.active ? ageMs(copiedNanos, nowNanos) : VitalSigns.NEVER));
    }

    private List<String> faults(Seen now, long nowNanos) {
        PreparedUse use = now.prepared;
        return AgentRules.faults(new AgentRules.Observation(
                now.groupSilent,
                now.resourceSilent,
                idleMs(now, nowNanos),
                now.unfinished,
                ageMs(now.oldestNanos, nowNanos),
                ageMs(now.preparedNanos, nowNanos),
                use != null && use.reaches(watching.preparedWarningPercent()) ? tooManyPrepared(use) : "",
                notCopied,
                Math.min(ageMs(copiedNanos, nowNanos), ageMs(now.activeSinceNanos, nowNanos)),
                damageOf(now.undo)));
    }

    /**
     * Returns the time since the last scan, or since the agent became active if that was later; 0 if it is not active.
     */
    private static long idleMs(Seen now, long nowNanos) {
        Long since = now.activeSinceNanos;
        if (since == null) {
            return 0;
        }
        long activeMs = ageMs(since, nowNanos);
        return now.scannedNanos == null ? activeMs : Math.min(activeMs, ageMs(now.scannedNanos, nowNanos));
    }

    private static long ageMs(@Nullable Long sinceNanos, long nowNanos) {
        return sinceNanos == null
                ? VitalSigns.NEVER
                : Math.max(0, TimeUnit.NANOSECONDS.toMillis(nowNanos - sinceNanos));
    }
}
