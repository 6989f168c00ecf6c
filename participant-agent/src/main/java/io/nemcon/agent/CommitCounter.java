package io.nemcon.agent;

import io.nemcon.agent.internal.CountedDatabase;
import io.nemcon.client.AgentPort;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.PrimaryAnswer;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Result;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Keeps this process's commit counter in one database, by which every process notices that the database has lost commits.
 *
 * <p>A second after a branch of a distributed transaction has committed, a background transaction raises the process's
 * row in the counter table, and the new value is reported to the coordinator. A backup or a replica that has the step has
 * all earlier commits too. The step itself may reach a server that has lost them, so it first looks for the previous step
 * and for the markers of the commits since.
 *
 * <p>Each session begins a row of its own. Its first step verifies the rows of all others, and so can stand for those of
 * ended sessions, which are then forgotten and deleted. The model is {@code counter.pml}. Thread-safe.
 */
final class CommitCounter {

    private static final Logger LOG = LoggerFactory.getLogger(CommitCounter.class);

    private static final long STEP_INTERVAL_MS = 1_000;

    /** Steps go on while the coordinator is away, so they do not wait long for it. */
    private static final long COORDINATOR_TIMEOUT_MS = 2_000;

    private static final long CLOSE_TIMEOUT_MS = 3_000;

    /** Shorter failures are those of a restart or an election, which others report. */
    private static final int FAILED_ROUNDS_BEFORE_WARNING = 60;

    /** Every database can store numbers of 18 digits. */
    private static final long WRITER_BOUND = 999_999_999_999_999_999L;

    private final AgentPort port;
    private final CoordinatorCalls coordinator;
    private final ResourceName resource;
    private final CountedDatabase database;
    private final AgentThreads.Job job;
    private final AtomicReference<@Nullable OwnStep> lastStep = new AtomicReference<>();
    private final CompletableFuture<Void> lastRound = new CompletableFuture<>();
    private volatile boolean closing;

    // The following fields belong to the job.

    /** When the next round is due; null while there is nothing to do. */
    private @Nullable Long dueNanos;

    /** The value of the latest attempt. None is used twice, because an unanswered step may have been made. */
    private long steps;

    private int failedRounds;
    private boolean needsNewRow;
    private DeciderCommand.@Nullable Counted unreported;
    private boolean warned;

    CommitCounter(AgentPort port, ResourceName resource, CountedDatabase database, AgentThreads threads) {
        this.port = port;
        this.coordinator = new CoordinatorCalls(port, COORDINATOR_TIMEOUT_MS);
        this.resource = resource;
        this.database = database;
        this.job = threads.addJob(this::run);
    }

    void start() {
        database.start(job::wake);
    }

    @Nullable
    OwnStep lastStep() {
        return lastStep.get();
    }

    /** Called while an incident says that the database has lost commits, so that they are not reported again later. */
    void lossIsKnown() {
        lastStep.set(null);
        database.forgetCommits();
    }

    private long run() {
        boolean last = closing;
        long nowNanos = port.host().nanoTime();
        long intervalNanos = TimeUnit.MILLISECONDS.toNanos(STEP_INTERVAL_MS);
        long leftNanos = dueNanos == null ? intervalNanos : dueNanos - nowNanos;
        if (leftNanos > 0 && !last) {
            dueNanos = nowNanos + leftNanos;
            return TimeUnit.NANOSECONDS.toMillis(leftNanos) + 1;
        }
        try {
            stepAndReport(last);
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
        boolean more = !last && (unreported != null || database.hasUncountedCommits());
        dueNanos = more ? nowNanos + intervalNanos : null;
        return more
                ? Math.max(
                        1,
                        STEP_INTERVAL_MS
                                - TimeUnit.NANOSECONDS.toMillis(port.host().nanoTime() - nowNanos))
                : AgentThreads.UNTIL_WOKEN;
    }

    private void stepAndReport(boolean last) throws SQLException, GroupUnreachableException, InterruptedException {
        SessionId session = port.session();
        OwnStep before = lastStep.get();
        boolean first =
                before == null || needsNewRow || !before.counter().session().equals(session);
        if (before == null) {
            unreported = null;
        }
        if (session != null && (database.hasUncountedCommits() || (first && unreported != null))) {
            CountedDatabase.Step step = before == null || first ? beginRow(session, before) : raiseRow(before);
            if (step != null && !step.durable() && !last) {
                port.host().sleep(TimeUnit.MILLISECONDS.toNanos(STEP_INTERVAL_MS));
            }
        }
        if (unreported != null && !needsNewRow) {
            report(unreported);
        }
    }

    private CountedDatabase.@Nullable Step beginRow(SessionId session, @Nullable OwnStep before)
            throws SQLException, GroupUnreachableException, InterruptedException {
        PrimaryAnswer.Counters known =
                coordinator.queryIfKnown(new DeciderQuery.Counters(resource), PrimaryAnswer.Counters.class);
        if (known == null || !known.supported()) {
            unreported = null;
            giveUp();
            return null;
        }
        List<Counter> own = known.all().stream()
                .filter(one -> one.session().equals(session))
                .toList();
        own.forEach(one -> steps = Math.max(steps, one.steps()));
        List<Counter> expected = OwnStep.expected(known.all(), before);
        CountedDatabase.Step step = database.step(
                session, 1 + Math.floorMod(port.host().randomLong(), WRITER_BOUND), ++steps, true, rows -> OwnStep.loss(
                                rows, expected, before, port.isEmbedded())
                        .isEmpty());
        if (step != null) {
            List<Long> verified = Stream.concat(known.ofEndedSessions().stream(), own.stream())
                    .filter(one -> one.table() == step.counter().table())
                    .map(Counter::writer)
                    .distinct()
                    .toList();
            needsNewRow = false;
            unreported = new DeciderCommand.Counted(resource, step.counter(), true, verified);
            lastStep.set(new OwnStep(step.counter(), false));
        }
        return step;
    }

    private CountedDatabase.@Nullable Step raiseRow(OwnStep before) throws SQLException {
        Counter row = before.counter();
        CountedDatabase.Step step = database.step(
                row.session(),
                row.writer(),
                ++steps,
                false,
                rows -> !rows.hasOtherIdThan(row) && rows.lossOf(row, true).isEmpty());
        needsNewRow = step == null; // The coordinator knows whether the row still counts.
        if (step != null) {
            DeciderCommand.Counted earlier = unreported;
            unreported = earlier == null
                    ? new DeciderCommand.Counted(resource, step.counter(), false, List.of())
                    : new DeciderCommand.Counted(resource, step.counter(), earlier.first(), earlier.verified());
            lastStep.compareAndSet(before, new OwnStep(step.counter(), before.sent()));
        }
        return step;
    }

    private void report(DeciderCommand.Counted step)
            throws SQLException, GroupUnreachableException, InterruptedException {
        if (lastStep.updateAndGet(own -> own == null ? null : new OwnStep(own.counter(), true)) == null) {
            return;
        }
        if (!(coordinator.request(step) instanceof Result.Done)) {
            needsNewRow = true;
            return;
        }
        unreported = null;
        if (!step.verified().isEmpty()) {
            database.delete(step.verified());
        }
    }

    /** The version of an embedded ledger is raised soon after its start, so its commits can wait for that. */
    private void giveUp() {
        if (port.isEmbedded()) {
            return;
        }
        database.forgetCommits();
        if (!warned) {
            warned = true;
            LOG.warn(
                    "resource {}: a restore or a failover that loses commits may go unnoticed, because the group keeps no"
                            + " commit counters for it. They need ledger version {} on all nodes, and are off after"
                            + " 'nemcon resource bind --any-server'",
                    resource,
                    LedgerVersions.WITH_COUNTERS);
        }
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
