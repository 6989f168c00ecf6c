package io.nemcon.server.access;

import static io.nemcon.wire.access.AccessRole.APPLICATION;
import static io.nemcon.wire.access.AccessRole.NODE;
import static io.nemcon.wire.access.AccessRole.OPERATOR;
import static io.nemcon.wire.access.AccessRole.READER;

import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Query.RestoreQuery;
import io.nemcon.core.protocol.RegistryQuery;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.server.peer.PeerReport;
import io.nemcon.server.tree.service.TreeImport;
import io.nemcon.server.tree.service.TreeSettings;
import io.nemcon.wire.access.AccessRole;
import java.util.Map;
import java.util.Set;

/** Says which roles may send each request. A request without a rule is for nodes only. */
public final class RequestRules {

    private static final Set<AccessRole> NODES = Set.of(NODE);
    private static final Set<AccessRole> OPERATORS = Set.of(NODE, OPERATOR);
    private static final Set<AccessRole> APPLICATIONS = Set.of(NODE, OPERATOR, APPLICATION);
    private static final Set<AccessRole> READERS = Set.of(NODE, OPERATOR, READER);
    private static final Set<AccessRole> EVERYBODY = Set.of(AccessRole.values());

    /** The service for log levels, which lets only operators change them. */
    private static final int LOG_LEVELS = 3;

    private static final Map<Integer, Set<AccessRole>> LEDGER_METHODS = Map.ofEntries(
            Map.entry(LedgerProtocol.PROPOSE, APPLICATIONS),
            Map.entry(LedgerProtocol.HEARTBEAT, APPLICATIONS),
            Map.entry(LedgerProtocol.INQUIRE, APPLICATIONS),
            Map.entry(LedgerProtocol.COMMIT_JOINED, APPLICATIONS),
            Map.entry(LedgerProtocol.CALLS, APPLICATIONS),
            Map.entry(LedgerProtocol.VOTE, APPLICATIONS),
            Map.entry(LedgerProtocol.AWAIT_PHASE_TWO, APPLICATIONS),
            Map.entry(LedgerProtocol.ACKNOWLEDGE, APPLICATIONS),
            Map.entry(LedgerProtocol.REQUEST_VOTES, APPLICATIONS),
            Map.entry(LedgerProtocol.REPORT, APPLICATIONS),
            Map.entry(LedgerProtocol.REPORT_WAITS, APPLICATIONS),
            Map.entry(LedgerProtocol.ROW_WAITS, READERS),
            Map.entry(LedgerProtocol.REPORT_OUTBOX, APPLICATIONS),
            Map.entry(LedgerProtocol.OUTBOX_PROBLEMS, READERS),
            Map.entry(LedgerProtocol.QUERY, EVERYBODY),
            Map.entry(LedgerProtocol.READ, EVERYBODY),
            Map.entry(LedgerProtocol.WATCH, EVERYBODY),
            Map.entry(LedgerProtocol.UNWATCH, EVERYBODY),
            Map.entry(LedgerProtocol.NODE_STATUS, READERS),
            Map.entry(LedgerProtocol.MEMBERS, READERS),
            Map.entry(LedgerProtocol.MEMBERS_BY, OPERATORS),
            Map.entry(LedgerProtocol.CLIENT_VERSION, APPLICATIONS),
            Map.entry(LedgerProtocol.SESSION_CLIENTS, READERS),
            Map.entry(LedgerProtocol.INSTANCE_DETAILS, READERS),
            Map.entry(LedgerProtocol.REMOVE_INSTANCE, OPERATORS),
            Map.entry(LedgerProtocol.EVENTS, READERS),
            Map.entry(LedgerProtocol.REPORTS, READERS),
            Map.entry(LedgerProtocol.REPORT_HISTORY, READERS),
            Map.entry(LedgerProtocol.BACKUP, OPERATORS));

    private static final Map<Integer, Set<AccessRole>> PEER_METHODS =
            Map.of(PeerReport.REPORT, READERS, PeerReport.FOUND, OPERATORS);

    private static final Map<Class<? extends Query>, Set<AccessRole>> QUERIES = Map.ofEntries(
            Map.entry(Query.Outcomes.class, EVERYBODY),
            Map.entry(Query.Status.class, EVERYBODY),
            Map.entry(Query.Group.class, EVERYBODY),
            Map.entry(Query.JoinKeys.class, EVERYBODY),
            Map.entry(Query.Agents.class, EVERYBODY),
            Map.entry(Query.Transaction.class, EVERYBODY),
            Map.entry(Query.Unfinished.class, EVERYBODY),
            Map.entry(Query.Standing.class, EVERYBODY),
            Map.entry(DeciderQuery.ToSettle.class, EVERYBODY),
            Map.entry(DeciderQuery.DecidersOf.class, EVERYBODY),
            Map.entry(DeciderQuery.ReportsOwed.class, EVERYBODY),
            Map.entry(DeciderQuery.ReportsAwaited.class, EVERYBODY),
            Map.entry(DeciderQuery.LogPosition.class, EVERYBODY),
            Map.entry(DeciderQuery.Servers.class, EVERYBODY),
            Map.entry(DeciderQuery.Counters.class, EVERYBODY),
            Map.entry(DeciderQuery.Aliases.class, READERS),
            Map.entry(RestoreQuery.UnfinishedWhileHeld.class, EVERYBODY),
            Map.entry(RestoreQuery.MayCommit.class, EVERYBODY),
            Map.entry(RestoreQuery.Marker.class, EVERYBODY),
            Map.entry(RestoreQuery.OnLoss.class, EVERYBODY),
            Map.entry(LockQuery.Locks.class, EVERYBODY),
            Map.entry(LockQuery.Claims.class, EVERYBODY),
            Map.entry(RegistryQuery.Services.class, EVERYBODY),
            Map.entry(RegistryQuery.Instances.class, EVERYBODY),
            Map.entry(RegistryQuery.InstancesAgain.class, EVERYBODY),
            Map.entry(LockQuery.Awaited.class, READERS),
            Map.entry(Query.Sessions.class, READERS),
            Map.entry(Query.Incidents.class, READERS),
            Map.entry(Query.Incident.class, READERS),
            Map.entry(Query.Transactions.class, READERS),
            Map.entry(Query.Search.class, READERS),
            Map.entry(Query.Resources.class, READERS),
            Map.entry(Query.Resource.class, READERS),
            Map.entry(Query.Audit.class, READERS),
            Map.entry(Query.Rehearse.class, OPERATORS));

    private RequestRules() {}

    /** Returns the roles that may call a method. Some methods have further rules for their content. */
    public static Set<AccessRole> rolesFor(int service, int method) {
        return switch (service) {
            case LedgerProtocol.SERVICE -> LEDGER_METHODS.getOrDefault(method, NODES);
            case LOG_LEVELS -> method == 1 ? READERS : NODES;
            case TreeImport.SERVICE -> method == TreeImport.METHOD || method == TreeSettings.METHOD ? OPERATORS : NODES;
            case PeerReport.SERVICE -> PEER_METHODS.getOrDefault(method, NODES);
            default -> NODES;
        };
    }

    /** Returns the roles that may send a query of this type. */
    public static Set<AccessRole> rolesFor(Class<? extends Query> query) {
        return QUERIES.getOrDefault(query, NODES);
    }
}
