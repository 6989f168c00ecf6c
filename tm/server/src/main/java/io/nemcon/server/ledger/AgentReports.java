package io.nemcon.server.ledger;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Query;
import io.nemcon.node.GroupException;
import io.nemcon.node.host.Host;
import io.nemcon.node.recent.AgentReport;
import io.nemcon.node.recent.ReportHistory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Reports of agents about their resources, which this node got while it leads, in one term. Kept in memory only: they
 * tell it every few seconds, so a new leader soon knows how they are, but not how they were. Thread-safe.
 */
final class AgentReports {

    /** Many more than a group has; whoever reports others is refused. */
    static final int RESOURCES_MAX = 10_000;

    /** Time after which a report tells nothing about the present: the agent is gone, or told another leader. */
    static final long KEPT_MS = 30_000;

    private record Heard(AgentReport report, long atNs, HourOfReports hour) {}

    private final Host host;
    private final Map<ResourceName, Heard> latest = new HashMap<>();
    private long term;
    private long beganNs;

    AgentReports(Host host) {
        this.host = host;
        this.beganNs = host.nanoTime();
    }

    /** Forgets what was told in an earlier term: another node may have led since, and heard what is missing here. */
    synchronized AgentReports inTerm(long now) {
        if (now > term) {
            term = now;
            latest.clear();
            beganNs = host.nanoTime();
        }
        return this;
    }

    synchronized void heard(AgentReport report) {
        long nowNs = host.nanoTime();
        if (latest.size() >= RESOURCES_MAX && !latest.containsKey(report.resource())) {
            latest.values().removeIf(one -> agoMs(one, nowNs) > KEPT_MS);
        }
        if (latest.size() >= RESOURCES_MAX && !latest.containsKey(report.resource())) {
            throw new GroupException(
                    GroupException.Knowledge.REFUSED,
                    "limit reportsMax of " + RESOURCES_MAX + " resources reached: the agent's report for "
                            + report.resource() + " is dropped, so operators will not see it");
        }
        Heard before = latest.get(report.resource());
        HourOfReports hour = before == null ? new HourOfReports() : before.hour;
        hour.add(report, nowNs);
        latest.put(report.resource(), new Heard(report, nowNs, hour));
    }

    /** Returns what is known of these resources now. At most a page of them, so that the answer fits into a frame. */
    synchronized List<AgentReport> of(List<ResourceName> resources) {
        if (resources.size() > Query.PAGE_ROWS_MAX) {
            throw new GroupException(
                    GroupException.Knowledge.REFUSED,
                    "one request can ask for the reports of at most " + Query.PAGE_ROWS_MAX
                            + " resources (pageRowsMax), but this one asks for " + resources.size());
        }
        long nowNs = host.nanoTime();
        return resources.stream()
                .map(latest::get)
                .filter(Objects::nonNull)
                .filter(one -> agoMs(one, nowNs) <= KEPT_MS)
                .map(one -> one.report.after(agoMs(one, nowNs)))
                .toList();
    }

    /** Returns what was told of a resource in the last hour, also if its agent is gone. */
    synchronized ReportHistory historyOf(ResourceName resource) {
        long nowNs = host.nanoTime();
        Heard heard = latest.get(resource);
        return new ReportHistory(
                TimeUnit.NANOSECONDS.toMillis(nowNs - beganNs), heard == null ? List.of() : heard.hour.points(nowNs));
    }

    private static long agoMs(Heard one, long nowNs) {
        return TimeUnit.NANOSECONDS.toMillis(nowNs - one.atNs);
    }
}
