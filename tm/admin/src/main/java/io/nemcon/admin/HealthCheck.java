package io.nemcon.admin;

import io.nemcon.admin.group.Advice;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Listings;
import io.nemcon.admin.group.Page;
import io.nemcon.admin.group.ResourceView;
import io.nemcon.admin.rules.DatabaseRules;
import io.nemcon.admin.rules.IncidentRules;
import io.nemcon.admin.rules.NodeRules;
import io.nemcon.admin.rules.RowWaitRules;
import io.nemcon.admin.rules.WorkRules;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Answer.TransactionInfo;
import io.nemcon.core.protocol.LockAnswer.LockInfo;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.RegistryAnswer.ServiceInfo;
import io.nemcon.core.text.Plurals;
import io.nemcon.node.health.Area;
import io.nemcon.node.health.OutboxRules;
import io.nemcon.node.health.Problem;
import io.nemcon.node.health.Rule;
import io.nemcon.node.health.Severity;
import io.nemcon.node.recent.OutboxProblem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Reads the state of a group, and applies the rules of {@code io.nemcon.node.health} to it. It has no rule of its own.
 * An instance makes one check, on one thread.
 */
public final class HealthCheck {

    /** Rows of one list that a check reads. A longer list is reported as not fully checked. */
    static final int ROWS_MAX = 100_000;

    private static final int PAGE = Query.PAGE_ROWS_MAX;

    private interface Pages<T> {
        /** @param after empty for the first page */
        Page<T> read(String after) throws AskFailedException, InterruptedException;
    }

    private final GroupClient client;
    private final long nowMs;
    private final List<Problem> found = new ArrayList<>();
    private final Map<Area, String> areas = new EnumMap<>(Area.class);
    private final List<String> refusingWork = new ArrayList<>();
    private final Map<Area, Severity> incidentsIn = new EnumMap<>(Area.class);

    /** The applications of unfinished transactions, by the transactions' ids. */
    private final Map<String, String> applications = new HashMap<>();

    public HealthCheck(GroupClient client) {
        this(client, System.currentTimeMillis());
    }

    /** Creates a check that measures ages against this time. */
    public HealthCheck(GroupClient client, long nowMs) {
        this.client = client;
        this.nowMs = nowMs;
    }

    /** Checks everything. It also works without a leader, and reports what it could not read as a problem. */
    public HealthReport ofGroup(GroupNodes nodes) throws InterruptedException {
        found.addAll(nodes.problems());
        found.addAll(NodeRules.ofVoters(nodes.voters()));
        areas.put(Area.CLUSTER, nodes.summary());
        if (nodes.hasLeader()) {
            try {
                checkTransactions();
                checkIncidents(incident -> true);
                checkDatabases(allDatabases());
                checkOutboxes(outbox -> true);
                checkServices("");
                checkLocks();
            } catch (AskFailedException failed) {
                found.add(NodeRules.incomplete(String.valueOf(failed.getMessage())));
            }
        }
        return report();
    }

    /** Checks for open incidents. */
    public HealthReport ofIncidents() throws AskFailedException, InterruptedException {
        checkIncidents(incident -> true);
        return report();
    }

    /** Checks all databases, with their incidents. */
    public HealthReport ofDatabases() throws AskFailedException, InterruptedException {
        checkDatabases(allDatabases());
        checkOutboxes(outbox -> true);
        return ofIncidents();
    }

    /** Checks one database, with its incidents. */
    public HealthReport ofDatabase(ResourceView database) throws AskFailedException, InterruptedException {
        checkDatabases(List.of(database));
        checkOutboxes(outbox -> outbox.resource().equals(database.row().resource()));
        checkIncidents(incident -> incident.resource().equals(database.row().resource()));
        return report();
    }

    /** Checks the services whose names begin with the prefix. */
    public HealthReport ofServices(String prefix) throws AskFailedException, InterruptedException {
        checkServices(prefix);
        return report();
    }

    private HealthReport report() {
        found.stream()
                .filter(problem -> problem.rule() == Rule.UNDO_LOG_DAMAGED)
                .forEach(problem -> refusingWork.add(problem.database()));
        return new HealthReport(found, areas, refusingWork, incidentsIn);
    }

    /** The list begins with the oldest, so one page shows whether any is overdue. */
    private void checkTransactions() throws AskFailedException, InterruptedException {
        Answer.Transactions page = client.query(new Query.Transactions(0, PAGE), Answer.Transactions.class);
        List<TransactionInfo> oldest = page.transactions();
        oldest.forEach(one -> applications.put(one.gtrid().toString(), one.owner()));
        found.addAll(WorkRules.transactions(oldest, page.more(), nowMs));
        areas.put(Area.TRANSACTIONS, oldest.size() + (page.more() ? "+" : "") + " unfinished");
    }

    private void checkIncidents(Predicate<IncidentInfo> wanted) throws AskFailedException, InterruptedException {
        List<IncidentInfo> open = all(
                "incidents",
                after -> Listings.incidents(client, after.isEmpty() ? 0 : Long.parseLong(after), PAGE, false));
        found.addAll(IncidentRules.of(
                open.stream().filter(wanted).filter(one -> !one.suspends()).toList(),
                Advice::meaning,
                incident -> applications.getOrDefault(Advice.tx(incident), "")));
        open.stream().filter(wanted).filter(IncidentInfo::suspends).forEach(incident -> {
            found.add(IncidentRules.ofSuspension(incident, Advice.meaning(incident)));
            refusingWork.add(incident.resource().value());
        });
        open.stream().filter(wanted).forEach(this::markAreaOf);
        areas.put(Area.INCIDENTS, open.size() + " open");
    }

    private void markAreaOf(IncidentInfo incident) {
        if (incident.suspends() || Advice.tx(incident) != null) {
            incidentsIn.merge(
                    incident.suspends() ? Area.DATABASES : Area.TRANSACTIONS,
                    IncidentRules.ruleOf(incident).severity(),
                    BinaryOperator.minBy(Comparator.naturalOrder()));
        }
    }

    private List<ResourceView> allDatabases() throws AskFailedException, InterruptedException {
        return all("databases", after -> Listings.resources(client, after, PAGE));
    }

    private void checkDatabases(List<ResourceView> databases) throws AskFailedException, InterruptedException {
        long listeningMs = listeningMs(databases);
        databases.forEach(one -> found.addAll(DatabaseRules.of(one.row(), one.report(), listeningMs, nowMs)));
        Set<ResourceName> names =
                databases.stream().map(one -> one.row().resource()).collect(Collectors.toSet());
        client.aliases().stream()
                .filter(alias -> names.contains(alias.other()) || names.contains(alias.recovered()))
                .forEach(alias -> found.add(DatabaseRules.otherName(alias)));
        long unscanned =
                databases.stream().filter(one -> one.row().scanWanted()).count();
        if (unscanned > 0) {
            areas.computeIfPresent(
                    Area.TRANSACTIONS,
                    (_, known) -> known + ", " + Plurals.count(unscanned, "database") + " not scanned");
        }
        areas.put(Area.DATABASES, databases.size() + " known");
    }

    private void checkOutboxes(Predicate<OutboxProblem> wanted) throws AskFailedException, InterruptedException {
        found.addAll(
                OutboxRules.of(client.outboxProblems().stream().filter(wanted).toList(), nowMs));
    }

    /** Returns for how long the leader has been taking reports. It is asked only if a report is missing. */
    private long listeningMs(List<ResourceView> databases) throws AskFailedException, InterruptedException {
        for (ResourceView database : databases) {
            if (database.report() == null && database.row().agentCount() > 0) {
                return client.history(database.row().resource()).keptMs();
            }
        }
        return 0;
    }

    private void checkServices(String prefix) throws AskFailedException, InterruptedException {
        List<ServiceInfo> services = all("services", after -> Listings.services(client, prefix, after, PAGE));
        services.forEach(service -> found.addAll(WorkRules.service(service)));
        areas.put(Area.SERVICES, services.size() + " registered");
    }

    private void checkLocks() throws AskFailedException, InterruptedException {
        List<LockInfo> locks = all("locks", after -> Listings.awaitedLocks(client, "", after, PAGE));
        locks.forEach(lock -> found.addAll(WorkRules.lock(lock, nowMs)));
        found.addAll(RowWaitRules.of(client.rowWaits(), nowMs));
        areas.put(Area.LOCKS, locks.size() + " waited for");
    }

    private <T> List<T> all(String name, Pages<T> pages) throws AskFailedException, InterruptedException {
        List<T> rows = new ArrayList<>();
        String after = "";
        for (int read = 0; read < ROWS_MAX; read += PAGE) {
            Page<T> page = pages.read(after);
            rows.addAll(page.rows());
            String next = page.next();
            if (next == null) {
                return rows;
            }
            after = next;
        }
        found.add(NodeRules.incomplete(
                "limit checkRowsMax of " + ROWS_MAX + " reached: further " + name + " are not checked"));
        return rows;
    }
}
