package io.nemcon.server.ledger;

import io.nemcon.core.id.ResourceName;
import io.nemcon.node.GroupException;
import io.nemcon.node.host.Host;
import io.nemcon.node.recent.OutboxProblem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The problems of outboxes that were reported to this node lately. A process repeats its report every few seconds for
 * as long as the problem lasts, so they are kept in memory only. Thread-safe.
 */
final class OutboxProblems {

    /** So many fit into one answer. Further ones are refused until there is room. */
    static final int PROBLEMS_MAX = 200;

    private record Source(ResourceName resource, String connection) {}

    private record Reported(OutboxProblem problem, long atNanos) {}

    private final Host host;
    private final Map<Source, Reported> latest = new LinkedHashMap<>();

    OutboxProblems(Host host) {
        this.host = host;
    }

    /** @param connection tells processes of the same name apart */
    synchronized void add(OutboxProblem problem, String connection) {
        Source source = new Source(problem.resource(), connection);
        latest.remove(source);
        if (problem.fault().isEmpty()) {
            return;
        }
        removeOld();
        if (latest.size() >= PROBLEMS_MAX) {
            throw new GroupException(
                    GroupException.Knowledge.REFUSED,
                    "limit outboxProblemsMax of " + PROBLEMS_MAX + " reached: operators will not see the problem of"
                            + " outbox " + problem.resource());
        }
        latest.put(source, new Reported(problem, host.nanoTime()));
    }

    synchronized List<OutboxProblem> current() {
        removeOld();
        return latest.values().stream().map(Reported::problem).toList();
    }

    private void removeOld() {
        long nowNanos = host.nanoTime();
        latest.values().removeIf(one -> TimeUnit.NANOSECONDS.toMillis(nowNanos - one.atNanos) > AgentReports.KEPT_MS);
    }
}
