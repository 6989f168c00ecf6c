package io.nemcon.agent;

import io.nemcon.agent.internal.CounterReader;
import io.nemcon.agent.internal.CounterRows;
import io.nemcon.client.AgentPort;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer.PrimaryAnswer;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;
import io.nemcon.core.protocol.DeciderQuery;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares the commit counters that the coordinator knows with their rows in a database. It asks the coordinator first,
 * because a step is reported only after it is durable. For one check.
 */
final class CounterCheck<X extends Exception> {

    /** A row may be forgotten and deleted between the two questions, so each loss is confirmed by another answer. */
    private static final int ATTEMPTS_MAX = 5;

    private final AgentPort port;
    private final CoordinatorCalls coordinator;
    private final ResourceName resource;
    private final @Nullable CounterReader<X> reader;
    private final @Nullable CounterRow own;

    private boolean foundLivingWriter;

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
        return foundLivingWriter;
    }

    /** Describes a step that the database has lost; empty if there is none. */
    String findLoss() throws X, GroupUnreachableException, InterruptedException {
        if (reader == null) {
            return "";
        }
        OwnStep step = own == null ? null : own.lastStep();
        List<Counter> expected = OwnStep.expected(queryCounters(), step);
        for (int left = ATTEMPTS_MAX; left > 0; left--) {
            CounterRows rows = expected.isEmpty() ? null : reader.readCounters();
            if (rows == null
                    || OwnStep.loss(rows, expected, step, port.isEmbedded()).isEmpty()) {
                reader.onVerified(rows == null ? List.of() : expected);
                return "";
            }
            step = own == null ? null : own.lastStep();
            List<Counter> now = OwnStep.expected(queryCounters(), step);
            Set<Long> kept = now.stream()
                    .filter(one -> one.steps() != 0)
                    .map(Counter::writer)
                    .collect(Collectors.toSet());
            Optional<String> loss = OwnStep.loss(
                    rows,
                    expected.stream().filter(one -> kept.contains(one.writer())).toList(),
                    step,
                    port.isEmbedded());
            if (loss.isPresent()) {
                return loss.get();
            }
            expected = now;
        }
        throw new GroupUnreachableException(
                "the commit counters of " + resource + " kept changing while they were compared");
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
        foundLivingWriter = !known.ofLivingSessions().isEmpty();
        return known.all();
    }
}
