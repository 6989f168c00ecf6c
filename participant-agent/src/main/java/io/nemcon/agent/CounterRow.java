package io.nemcon.agent;

import io.nemcon.agent.internal.CounterReader;
import io.nemcon.agent.internal.CounterRows;
import io.nemcon.agent.internal.CounterWriter;
import io.nemcon.agent.internal.RepeatableStep;
import io.nemcon.client.AgentPort;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.PrimaryAnswer;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.Result;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * This process's row in the counter table of one database, by which every process notices that the database has lost
 * commits. A <em>step</em> raises the row, and reports the new value to the coordinator. A backup or a replica that has the
 * step has all earlier commits too. The step itself may reach a server that has lost them, so it first looks for the
 * previous step.
 *
 * <p>Each session begins a row of its own. Its first step verifies the rows of all others, and so can stand for those of
 * ended sessions, which are then forgotten and deleted. The model is {@code counter.pml}. Thread-safe.
 */
final class CounterRow {

    /** How long a database that can't be forced may keep a step in memory. */
    private static final long WRITE_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Steps go on while the coordinator is away, so they do not wait long for it. */
    private static final long COORDINATOR_TIMEOUT_MS = 2_000;

    /** Every database can store numbers of 18 digits. */
    private static final long WRITER_BOUND = 999_999_999_999_999_999L;

    enum Progress {
        /** A step was made, and the coordinator has it. */
        COUNTED,
        NOT_COUNTED,
        /** The coordinator keeps no counters for this resource. */
        UNSUPPORTED
    }

    private final AgentPort port;
    private final CoordinatorCalls coordinator;
    private final ResourceName resource;
    private final AtomicReference<@Nullable OwnStep> lastStep = new AtomicReference<>();

    /** Another lock than that of a step, which may itself be waiting for the check that repeats its predecessor. */
    private final ReentrantLock repeating = new ReentrantLock();

    /** Guards the following fields, and is held during a step. */
    private final ReentrantLock lock = new ReentrantLock();

    /** The value of the latest attempt. None is used twice, because an unanswered step may have been made. */
    private long steps;

    private boolean needsNewRow;
    private volatile DeciderCommand.@Nullable Counted unreported;

    CounterRow(AgentPort port, ResourceName resource) {
        this.port = port;
        this.coordinator = new CoordinatorCalls(port, COORDINATOR_TIMEOUT_MS);
        this.resource = resource;
    }

    @Nullable
    OwnStep lastStep() {
        return lastStep.get();
    }

    /** Called while an incident says that the database has lost commits, so that they are not reported again later. */
    void lossIsKnown() {
        lastStep.set(null);
    }

    boolean hasRepeatableStep() {
        OwnStep step = lastStep.get();
        return step != null && step.repeatable() != null;
    }

    /** Makes the last step again if that is all that these rows lack of this process. Returns whether it has tried to. */
    <X extends Exception> boolean repeatIfLost(CounterRows rows, CounterReader<X> database)
            throws X, InterruptedException {
        OwnStep last = lastStep.get();
        RepeatableStep step = last == null ? null : last.repeatable();
        if (step == null || !step.isNextIn(rows)) {
            return false;
        }
        repeating.lockInterruptibly();
        try {
            database.repeat(step);
        } finally {
            repeating.unlock();
        }
        return true;
    }

    boolean hasUnreportedStep() {
        return unreported != null;
    }

    /**
     * Makes a step if one is needed, and reports the last one.
     *
     * @param wanted whether there are commits to count
     * @param hurried whether a step is reported before it is known to be on disk
     */
    Progress stepAndReport(CounterWriter database, boolean wanted, boolean hurried)
            throws SQLException, GroupUnreachableException, InterruptedException {
        lock.lockInterruptibly();
        try {
            return stepAndReportLocked(database, wanted, hurried);
        } finally {
            lock.unlock();
        }
    }

    /** Makes a step and reports it, unless another thread is making one, which may be waiting for a connection. */
    Progress tryStepAndReport(CounterWriter database)
            throws SQLException, GroupUnreachableException, InterruptedException {
        if (!lock.tryLock()) {
            return Progress.NOT_COUNTED;
        }
        try {
            return stepAndReportLocked(database, true, false);
        } finally {
            lock.unlock();
        }
    }

    private Progress stepAndReportLocked(CounterWriter database, boolean wanted, boolean hurried)
            throws SQLException, GroupUnreachableException, InterruptedException {
        SessionId session = port.session();
        OwnStep before = lastStep.get();
        boolean first =
                before == null || needsNewRow || !before.counter().session().equals(session);
        if (before == null) {
            unreported = null;
        }
        CounterWriter.Step step = null;
        if (session != null && (wanted || (first && unreported != null))) {
            if (before == null || first) {
                PrimaryAnswer.Counters known =
                        coordinator.query(new DeciderQuery.Counters(resource), PrimaryAnswer.Counters.class);
                if (!known.supported()) {
                    unreported = null;
                    return Progress.UNSUPPORTED;
                }
                step = beginRow(database, session, known, before);
            } else {
                step = raiseRow(database, before);
            }
        }
        if (step != null && !step.durable() && !hurried) {
            port.host().sleep(WRITE_DELAY_NANOS);
        }
        DeciderCommand.Counted due = unreported;
        boolean reported = due != null && !needsNewRow && report(database, due);
        return step != null && reported ? Progress.COUNTED : Progress.NOT_COUNTED;
    }

    private CounterWriter.@Nullable Step beginRow(
            CounterWriter database, SessionId session, PrimaryAnswer.Counters known, @Nullable OwnStep before)
            throws SQLException {
        List<Counter> own = known.all().stream()
                .filter(one -> one.session().equals(session))
                .toList();
        own.forEach(one -> steps = Math.max(steps, one.steps()));
        List<Counter> expected = OwnStep.expected(known.all(), before);
        CounterWriter.Step step = database.step(
                session,
                1 + Math.floorMod(port.host().randomLong(), WRITER_BOUND),
                ++steps,
                true,
                rows -> OwnStep.loss(rows, expected, before, port.isEmbedded()).isEmpty());
        if (step != null) {
            List<Counter> replaced = Stream.concat(known.ofEndedSessions().stream(), own.stream())
                    .filter(one -> one.table() == step.counter().table())
                    .toList();
            List<Long> verified =
                    replaced.stream().map(Counter::writer).distinct().toList();
            needsNewRow = false;
            unreported = new DeciderCommand.Counted(resource, step.counter(), true, verified);
            List<Counter> earlier = Stream.concat(
                            replaced.stream(), Stream.ofNullable(before).map(OwnStep::counter))
                    .filter(one -> one.database() == step.counter().database())
                    .toList();
            lastStep.set(OwnStep.of(step, false, earlier));
        }
        return step;
    }

    private CounterWriter.@Nullable Step raiseRow(CounterWriter database, OwnStep before) throws SQLException {
        Counter row = before.counter();
        CounterWriter.Step step = database.step(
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
            lastStep.compareAndSet(before, OwnStep.of(step, before.sent(), List.of(row)));
        }
        return step;
    }

    private boolean report(CounterWriter database, DeciderCommand.Counted step)
            throws SQLException, GroupUnreachableException, InterruptedException {
        if (lastStep.updateAndGet(own -> own == null ? null : own.asSent()) == null) {
            return false;
        }
        if (!(coordinator.request(step) instanceof Result.Done)) {
            needsNewRow = true;
            return false;
        }
        unreported = null;
        if (!step.verified().isEmpty()) {
            database.delete(step.verified());
        }
        return true;
    }
}
