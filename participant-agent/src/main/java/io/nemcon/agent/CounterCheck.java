package io.nemcon.agent;

import io.nemcon.agent.internal.CountedDatabase;
import io.nemcon.agent.internal.CounterReader;
import io.nemcon.agent.internal.CounterRows;
import io.nemcon.client.AgentPort;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Answer.PrimaryAnswer;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;
import io.nemcon.core.protocol.DeciderQuery;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares the commit counters that the coordinator knows with their rows in a database. It asks the coordinator first,
 * because a step is reported only after it is durable. A step that is missing proves a loss, unless its writer still runs
 * and repeats it. For one check.
 */
final class CounterCheck<X extends Exception> {

    /** A row may be forgotten and deleted between the two questions, so each loss is confirmed by another answer. */
    private static final int ATTEMPTS_MAX = 5;

    /** How long another process may take to repeat its step. It has been told of the new server by then. */
    private static final long REPEAT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final AgentPort port;
    private final CoordinatorCalls coordinator;
    private final ResourceName resource;
    private final @Nullable CounterReader<X> reader;
    private final @Nullable CounterRow own;

    private List<Counter> ofLivingWriters = List.of();
    private Set<SessionId> intactWriters = Set.of();

    /**
     * @param source a position or a resource
     * @param own null if this process has no agent for the database
     */
    @SuppressWarnings("unchecked") // An owner declares the exception of the position or resource that it is.
    CounterCheck(
            AgentPort port,
            CoordinatorCalls coordinator,
            ResourceName resource,
            Object source,
            @Nullable CounterRow own) {
        this.port = port;
        this.coordinator = coordinator;
        this.resource = resource;
        this.reader = source instanceof CounterReader.Owner<?> owner ? (CounterReader<X>) owner.counters() : null;
        this.own = own;
    }

    /** Whether the database has commit counters at all. */
    boolean isPossible() {
        return reader != null;
    }

    /** Whether a running process has committed in the database, and may still have to look for its markers. */
    boolean foundLivingWriter() {
        return !ofLivingWriters.isEmpty();
    }

    /** Returns the running processes whose last steps {@link #findLoss} has found in the database. */
    Set<SessionId> intactWriters() {
        return intactWriters;
    }

    /** Describes a step that the database has lost, or a commit of this process since its last one; empty if there is none. */
    String findLoss() throws X, GroupUnreachableException, InterruptedException {
        String ownCommit = reader == null ? "" : reader.findLostOwnCommit();
        if (!ownCommit.isEmpty()) {
            return ownCommit;
        }
        long untilNanos = port.host().nanoTime() + REPEAT_TIMEOUT_NANOS;
        Loss loss = reader == null ? null : compare(reader);
        while (reader != null
                && loss != null
                && loss.mayBeRepeated()
                && port.host().nanoTime() - untilNanos < 0
                && !isSuspended()) {
            coordinator.sleepBeforeRetry();
            loss = compare(reader);
        }
        return loss == null ? "" : loss.evidence();
    }

    /** Returns the end of a loss's evidence, which says up to when the database has all commits; empty if that is unknown. */
    String describeCompleteness() throws X, GroupUnreachableException, InterruptedException {
        CounterRows rows = reader == null ? null : reader.readCounters();
        if (rows == null) {
            return "";
        }
        OwnStep step = own == null ? null : own.lastStep();
        boolean isOnlyLoser = queryCounters().stream().allMatch(one -> rows.stepsOf(one) >= one.steps());
        long untilMs = rows.completeUntilMs(ofLivingWriters.stream()
                .filter(one -> rows.stepsOf(one) >= one.steps())
                .map(Counter::writer)
                .filter(writer ->
                        !isOnlyLoser || step == null || writer != step.counter().writer())
                .toList());
        return untilMs == 0 ? "" : IncidentInfo.COMPLETE_UNTIL + Instant.ofEpochMilli(untilMs);
    }

    /** Called when a loss has been reported, so that it is not reported again. */
    void lossIsKnown() {
        if (own != null) {
            own.lossIsKnown();
        }
        CountedDatabase counted = reader == null ? null : reader.countedDatabase();
        if (counted != null) {
            counted.forgetCommits();
        }
    }

    /** @param mayBeRepeated whether nothing is missing but the last steps of other processes that still run */
    private record Loss(String evidence, boolean mayBeRepeated) {}

    private @Nullable Loss compare(CounterReader<X> database)
            throws X, GroupUnreachableException, InterruptedException {
        OwnStep step = own == null ? null : own.lastStep();
        List<Counter> expected = OwnStep.expected(queryCounters(), step);
        for (int left = ATTEMPTS_MAX; left > 0; left--) {
            CounterRows rows = expected.isEmpty() ? null : readAfterRepeating(database);
            if (rows == null
                    || OwnStep.loss(rows, expected, step, port.isEmbedded()).isEmpty()) {
                database.onVerified(rows == null ? List.of() : expected);
                intactWriters = rows == null ? Set.of() : livingWritersIn(rows);
                return null;
            }
            step = own == null ? null : own.lastStep();
            List<Counter> now = OwnStep.expected(queryCounters(), step);
            Set<Long> kept = now.stream()
                    .filter(one -> one.steps() != 0)
                    .map(Counter::writer)
                    .collect(Collectors.toSet());
            List<Counter> confirmed =
                    expected.stream().filter(one -> kept.contains(one.writer())).toList();
            Optional<String> loss = OwnStep.loss(rows, confirmed, step, port.isEmbedded());
            if (loss.isPresent()) {
                List<Counter> others = confirmed.stream()
                        .filter(one -> !mayBeRepeated(one, rows))
                        .toList();
                Optional<String> certain = OwnStep.loss(rows, others, step, port.isEmbedded());
                return new Loss(certain.orElse(loss.get()), certain.isEmpty());
            }
            expected = now;
        }
        throw new GroupUnreachableException(
                "the commit counters of " + resource + " kept changing while they were compared");
    }

    private @Nullable CounterRows readAfterRepeating(CounterReader<X> database) throws X, InterruptedException {
        CounterRows rows = database.readCounters();
        return rows != null && own != null && own.repeatIfLost(rows, database) ? database.readCounters() : rows;
    }

    private boolean mayBeRepeated(Counter counter, CounterRows rows) {
        return rows.stepsOf(counter) == counter.steps() - 1
                && !rows.hasOtherIdThan(counter)
                && !counter.session().equals(port.session())
                && ofLivingWriters.stream().anyMatch(living -> living.writer() == counter.writer());
    }

    private Set<SessionId> livingWritersIn(CounterRows rows) {
        return ofLivingWriters.stream()
                .filter(one -> one.steps() != 0 && rows.stepsOf(one) >= one.steps())
                .map(Counter::session)
                .collect(Collectors.toSet());
    }

    /** A writer that finds its commits missing opens the incident itself. */
    private boolean isSuspended() throws GroupUnreachableException, InterruptedException {
        return new RestoreDetector(coordinator, port).findOpenRestoreIncident(resource) != 0;
    }

    /**
     * Returns {@link CounterRows#endedBelow} if this database has the stored id and all steps that the coordinator knows;
     * otherwise 0.
     *
     * @param sameIdentity whether only lower numbers of its server can show that it is a copy. Those of an undo log do not,
     *     because that may have been restored without the counters
     */
    long endedBelowOfCopy(boolean sameIdentity) throws X, GroupUnreachableException, InterruptedException {
        if (reader == null) {
            return 0;
        }
        List<Counter> known = queryCounters();
        CounterRows rows = known.isEmpty() ? null : reader.readCounters();
        if (rows == null || rows.endedBelow() == 0 || (sameIdentity && !reader.isBelow(rows.endedBelow()))) {
            return 0;
        }
        boolean intact = known.stream().allMatch(one -> one.steps() != 0 && rows.stepsOf(one) >= one.steps());
        return intact ? rows.endedBelow() : 0;
    }

    /** Whether this database claims to be an upgrade of the previous one, but lacks the id that is stored in that. */
    boolean lacksStoredId(String previousIdentity, String identity)
            throws X, GroupUnreachableException, InterruptedException {
        if (reader == null || port.isEmbedded() || !reader.needsStoredId(previousIdentity, identity)) {
            return false;
        }
        List<Counter> known = queryCounters();
        CounterRows rows = known.isEmpty() ? null : reader.readCounters();
        return !known.isEmpty() && (rows == null || known.stream().anyMatch(rows::hasOtherIdThan));
    }

    private List<Counter> queryCounters() throws GroupUnreachableException, InterruptedException {
        PrimaryAnswer.Counters known =
                coordinator.query(new DeciderQuery.Counters(resource), PrimaryAnswer.Counters.class);
        ofLivingWriters = known.ofLivingSessions();
        return known.all();
    }
}
