package io.nemcon.admin.group;

import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Answer.ResourceRow;
import io.nemcon.core.protocol.Answer.TransactionInfo;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.LockAnswer;
import io.nemcon.core.protocol.LockAnswer.LockInfo;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.core.protocol.RegistryAnswer;
import io.nemcon.core.protocol.RegistryAnswer.ServiceInfo;
import io.nemcon.core.protocol.RegistryQuery;
import io.nemcon.core.protocol.Topics;
import io.nemcon.node.recent.SessionClient;
import io.nemcon.server.registry.InstanceDetails;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Asks for a page of each list. {@code after} is what {@link Page#next} of the page before was; empty or 0 for the
 * first page.
 */
public final class Listings {

    private Listings() {}

    private static <T> @Nullable String next(List<T> rows, boolean more, Function<T, Object> place) {
        return more ? place.apply(rows.get(rows.size() - 1)).toString() : null;
    }

    /** Transactions that are not over and fit, the oldest first. */
    public static Page<TransactionInfo> transactions(GroupClient client, Query.Search search)
            throws AskFailedException, InterruptedException {
        List<UnscannedDatabase> unscanned = UnscannedDatabase.ask(client);
        Answer.Transactions page = client.query(search, Answer.Transactions.class);
        String next = next(page.transactions(), page.more(), TransactionInfo::place);
        return Page.of(
                page.transactions(),
                next,
                info -> TransactionJson.Transaction.of(info, TransactionState.ofUnfinished(info)),
                (rows, more) -> new TransactionJson.Transactions(
                        rows, more, unscanned, JsonText.nullIfEmpty(UnscannedDatabase.warning(unscanned))));
    }

    static boolean contains(String name, String part) {
        return name.toLowerCase(Locale.ROOT).contains(part.toLowerCase(Locale.ROOT));
    }

    /** Incidents, the oldest first: the open ones, or the closed ones that are still kept. */
    public static Page<IncidentInfo> incidents(GroupClient client, long after, int limit, boolean closed)
            throws AskFailedException, InterruptedException {
        Answer.Incidents page = client.query(new Query.Incidents(after, limit, closed), Answer.Incidents.class);
        String next = next(page.incidents(), page.more(), IncidentInfo::incident);
        return Page.of(page.incidents(), next, TransactionJson.Incident::of, TransactionJson.Incidents::new);
    }

    /** All open incidents, or all closed ones that are kept, the oldest first. */
    public static List<IncidentInfo> allIncidents(GroupClient client, boolean closed)
            throws AskFailedException, InterruptedException {
        List<IncidentInfo> all = new ArrayList<>();
        Answer.Incidents page;
        do {
            long after = all.isEmpty() ? 0 : all.getLast().incident();
            page = client.query(new Query.Incidents(after, Query.PAGE_ROWS_MAX, closed), Answer.Incidents.class);
            all.addAll(page.incidents());
        } while (page.more());
        return all;
    }

    /** All resources, by name. */
    public static List<ResourceRow> allResources(GroupClient client) throws AskFailedException, InterruptedException {
        List<ResourceRow> all = new ArrayList<>();
        Answer.Resources page;
        do {
            ResourceName after = all.isEmpty() ? null : all.getLast().resource();
            page = client.query(new Query.Resources(after, Query.PAGE_ROWS_MAX), Answer.Resources.class);
            all.addAll(page.resources());
        } while (page.more());
        return all;
    }

    /** Applications and standalone agents that have a session, the oldest first, whose names contain this text. */
    public static Page<Answer.SessionInfo> applications(GroupClient client, String name, long after, int limit)
            throws AskFailedException, InterruptedException {
        Query.requirePage(limit);
        List<Answer.SessionInfo> rest = client.query(new Query.Sessions(), Answer.Sessions.class).sessions().stream()
                .filter(one -> one.session().index() > after && contains(one.name(), name))
                .sorted(Comparator.comparing(Answer.SessionInfo::session))
                .toList();
        List<Answer.SessionInfo> rows = rest.stream().limit(limit).toList();
        String next = next(rows, rest.size() > limit, one -> one.session().index());
        Map<SessionId, SessionClient> clients =
                client.clientsOf(rows.stream().map(Answer.SessionInfo::session).toList());
        return Page.of(
                rows,
                next,
                one -> ActivityJson.Application.of(one, clients.get(one.session())),
                ActivityJson.Applications::new);
    }

    /** All applications and standalone agents that have a session, the oldest first. */
    public static List<ActivityJson.Application> allApplications(GroupClient client)
            throws AskFailedException, InterruptedException {
        List<Answer.SessionInfo> all = client.query(new Query.Sessions(), Answer.Sessions.class).sessions().stream()
                .sorted(Comparator.comparing(Answer.SessionInfo::session))
                .toList();
        List<SessionId> sessions = all.stream().map(Answer.SessionInfo::session).toList();
        Map<SessionId, SessionClient> clients = new HashMap<>();
        for (int from = 0; from < sessions.size(); from += Query.PAGE_ROWS_MAX) {
            clients.putAll(
                    client.clientsOf(sessions.subList(from, Math.min(sessions.size(), from + Query.PAGE_ROWS_MAX))));
        }
        return all.stream()
                .map(one -> ActivityJson.Application.of(one, clients.get(one.session())))
                .toList();
    }

    /** Resources, by name. */
    public static Page<ResourceView> resources(GroupClient client, String after, int limit)
            throws AskFailedException, InterruptedException {
        ResourceName last = after.isEmpty() ? null : new ResourceName(after);
        Answer.Resources page = client.query(new Query.Resources(last, limit), Answer.Resources.class);
        String next = next(page.resources(), page.more(), ResourceRow::resource);
        return Page.of(ResourceView.of(client, page.resources()), next, ResourceView::json, ReportJson.Resources::new);
    }

    /** Locks that somebody holds or waits for, by name. */
    public static Page<LockInfo> locks(GroupClient client, String prefix, String after, int limit)
            throws AskFailedException, InterruptedException {
        return locks(client.query(new LockQuery.Locks(prefix, after, limit), LockAnswer.Locks.class));
    }

    /** Those that somebody waits for, without elections. */
    public static Page<LockInfo> awaitedLocks(GroupClient client, String prefix, String after, int limit)
            throws AskFailedException, InterruptedException {
        return locks(client.query(new LockQuery.Awaited(prefix, after, limit), LockAnswer.Locks.class));
    }

    private static Page<LockInfo> locks(LockAnswer.Locks page) {
        return Page.of(
                page.locks(), next(page.locks(), page.more(), LockInfo::lock), LockJson.Lock::of, LockJson.Locks::new);
    }

    /** Elections, by name. */
    public static Page<LockInfo> elections(GroupClient client, String after, int limit)
            throws AskFailedException, InterruptedException {
        String last = after.isEmpty() ? "" : Topics.ELECTIONS + after;
        LockAnswer.Locks page =
                client.query(new LockQuery.Locks(Topics.ELECTIONS, last, limit), LockAnswer.Locks.class);
        String next = next(page.locks(), page.more(), LockJson::election);
        return Page.of(page.locks(), next, LockJson.Election::of, LockJson.Elections::new);
    }

    /** Services, by name. */
    public static Page<ServiceInfo> services(GroupClient client, String prefix, String after, int limit)
            throws AskFailedException, InterruptedException {
        RegistryAnswer.Services page =
                client.query(new RegistryQuery.Services(prefix, after, limit), RegistryAnswer.Services.class);
        String next = next(page.services(), page.more(), ServiceInfo::service);
        return Page.of(page.services(), next, ServiceJson.Service::of, ServiceJson.Services::new);
    }

    /** Counts all instances of a service by zone. Fails if it has none. */
    public static ServiceJson.Zones zones(GroupClient client, ServiceName service)
            throws AskFailedException, InterruptedException {
        Map<String, List<RegisteredInstance>> zones =
                select(client, service, InstanceFilter.ALL, "", Integer.MAX_VALUE).instances().stream()
                        .collect(
                                Collectors.groupingBy(row -> row.instance().zone(), TreeMap::new, Collectors.toList()));
        return new ServiceJson.Zones(zones.entrySet().stream()
                .map(zone -> new ServiceJson.Zone(
                        JsonText.nullIfEmpty(zone.getKey()),
                        zone.getValue().size(),
                        zone.getValue().stream()
                                .filter(RegisteredInstance::isUp)
                                .count()))
                .toList());
    }

    private static RegistryAnswer.Instances select(
            GroupClient client, ServiceName service, InstanceFilter filter, String after, int limit)
            throws AskFailedException, InterruptedException {
        List<RegisteredInstance> selected = new ArrayList<>();
        String last = after;
        while (true) {
            RegistryAnswer.Instances page = client.query(
                    new RegistryQuery.Instances(service, last, Query.PAGE_ROWS_MAX), RegistryAnswer.Instances.class);
            if (page.instances().isEmpty() && last.isEmpty()) {
                throw AskFailedException.missing(
                        "service " + service + " has no registered instance: 'nemcon service list' shows all services");
            }
            page.instances().stream().filter(filter::selects).forEach(selected::add);
            if (!page.more() || selected.size() > limit) {
                return new RegistryAnswer.Instances(
                        page.incarnation(),
                        page.index(),
                        selected.stream().limit(limit).toList(),
                        selected.size() > limit);
            }
            last = page.instances().getLast().key().id();
        }
    }

    /** The selected instances of a service, by id. Fails if it has none at all. */
    public static ServiceView instances(
            GroupClient client, ServiceName service, InstanceFilter filter, String after, int limit)
            throws AskFailedException, InterruptedException {
        Query.requirePage(limit);
        RegistryAnswer.Instances page = select(client, service, filter, after, limit);
        String next = next(page.instances(), page.more(), row -> row.key().id());
        List<InstanceKey> keys =
                page.instances().stream().map(RegisteredInstance::key).toList();
        Map<InstanceKey, InstanceDetails> details =
                GroupClient.ifAllowed("the details of the instances", () -> client.detailsOf(keys)).stream()
                        .collect(Collectors.toMap(InstanceDetails::key, one -> one));
        Page<RegisteredInstance> rows = Page.of(
                page.instances(),
                next,
                row -> ServiceJson.Instance.of(row, details),
                (all, more) -> new ServiceJson.Instances(service.value(), page.index(), all, more));
        return new ServiceView(service, page.index(), rows, details);
    }
}
