package io.nemcon.agent;

import io.nemcon.agent.internal.CountedDatabase;
import io.nemcon.client.AgentPort;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.id.ResourceName;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Counts the commits of a data source. A second after a branch of a distributed transaction has committed, a background
 * job makes a step of the process's {@link CounterRow}, which also looks for the markers of the commits since the
 * previous one. Thread-safe.
 */
final class CommitCounter {

    private static final Logger LOG = LoggerFactory.getLogger(CommitCounter.class);

    private static final long STEP_INTERVAL_MS = 1_000;

    private static final long CLOSE_TIMEOUT_MS = 3_000;

    /** Shorter failures are those of a restart or an election, which others report. */
    private static final int FAILED_ROUNDS_BEFORE_WARNING = 60;

    private static final RiskKind RISK = RiskKind.UNNOTICED_RESTORE;

    private static final String NO_COUNTERS =
            "a restore or a failover that loses commits may go unnoticed, because the group keeps no"
                    + " commit counters for it. They are off after 'nemcon resource bind --any-server'";

    private final AgentPort port;
    private final RiskRegistry risks;
    private final CounterRow row;
    private final ResourceName resource;
    private final CountedDatabase database;
    private final AgentThreads.Job job;
    private final CompletableFuture<Void> lastRound = new CompletableFuture<>();
    private volatile boolean closing;

    // The following fields belong to the job.

    /** When the next round is due; null while there is nothing to do. */
    private @Nullable Long dueNanos;

    private boolean hasRun;
    private int failedRounds;

    /** Whether the group kept no counters for this resource when it was last asked. */
    private boolean unsupported;

    CommitCounter(
            AgentPort port, ResourceName resource, CounterRow row, CountedDatabase database, AgentThreads threads) {
        this.port = port;
        this.risks = RiskRegistry.of(port.risks());
        this.resource = resource;
        this.row = row;
        this.database = database;
        this.job = threads.addJob(this::run);
    }

    /** @param onCommit is called at the first commit after each step, and must not block */
    void start(Runnable onCommit) {
        database.start(() -> {
            job.wake();
            onCommit.run();
        });
    }

    /** Called while an incident says that the database has lost commits, so that they are not reported again later. */
    void lossIsKnown() {
        database.forgetCommits();
    }

    private long run() {
        boolean last = closing;
        long nowNanos = port.host().nanoTime();
        long intervalNanos = TimeUnit.MILLISECONDS.toNanos(STEP_INTERVAL_MS);
        // Only an application creates the table, and a standalone agent needs it as soon as this one is killed.
        boolean atOnce = !hasRun && !port.isEmbedded();
        hasRun = true;
        long leftNanos = atOnce ? 0 : dueNanos == null ? intervalNanos : dueNanos - nowNanos;
        if (leftNanos > 0 && !last) {
            dueNanos = nowNanos + leftNanos;
            return TimeUnit.NANOSECONDS.toMillis(leftNanos) + 1;
        }
        try {
            CounterRow.Progress progress = row.stepAndReport(database, database.hasUncountedCommits(), last);
            if (progress == CounterRow.Progress.UNSUPPORTED && !atOnce) { // A new group may be raising its version.
                giveUp();
            } else if (progress == CounterRow.Progress.COUNTED && unsupported) {
                unsupported = false;
                risks.withdraw(RISK, resource.value(), NO_COUNTERS);
            }
            failedRounds = 0;
        } catch (SQLException | GroupUnreachableException | RuntimeException failed) {
            LOG.atLevel(++failedRounds == FAILED_ROUNDS_BEFORE_WARNING ? Level.WARN : Level.DEBUG)
                    .log(
                            "resource {}: its commit counter can't be raised or reported, so other processes would not"
                                    + " notice a loss of this one's last commits: {}",
                            resource,
                            JdbcPasswords.masked(failed.toString()));
        } catch (InterruptedException closed) {
            return AgentThreads.UNTIL_WOKEN;
        }
        if (last) {
            lastRound.complete(null);
        }
        boolean more = !last && (row.hasUnreportedStep() || database.hasUncountedCommits());
        dueNanos = more ? nowNanos + intervalNanos : null;
        return more
                ? Math.max(
                        1,
                        STEP_INTERVAL_MS
                                - TimeUnit.NANOSECONDS.toMillis(port.host().nanoTime() - nowNanos))
                : AgentThreads.UNTIL_WOKEN;
    }

    /** The version of an embedded ledger is raised soon after its start, so its commits can wait for that. */
    private void giveUp() {
        if (port.isEmbedded()) {
            return;
        }
        database.forgetCommits();
        unsupported = true;
        risks.reportResource(RISK, resource.value(), NO_COUNTERS);
    }

    /** Begins the last step, so that {@link #close} need not wait for several databases in turn. Never blocks. */
    void beginClose() {
        closing = true;
        job.wake();
    }

    /** Counts and reports the last commits, but waits only a few seconds for that. */
    void close() {
        if (!closing) {
            beginClose();
        }
        try {
            port.host().await(lastRound, TimeUnit.MILLISECONDS.toNanos(CLOSE_TIMEOUT_MS));
        } catch (ExecutionException | TimeoutException tooSlow) {
            LOG.debug("resource {}: its last commits were not counted", resource);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        var unused = job.cancel();
        database.forgetCommits();
    }
}
