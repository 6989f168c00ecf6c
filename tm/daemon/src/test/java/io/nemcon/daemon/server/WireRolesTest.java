package io.nemcon.daemon.server;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.admin.LevelRequest;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.OperatorCommand.RestoreScope;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Query.RestoreQuery;
import io.nemcon.core.protocol.QueryCodec;
import io.nemcon.core.protocol.RegistryQuery;
import io.nemcon.daemon.loglevel.LogLevelService;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.ReadCodec;
import io.nemcon.node.ReadLevel;
import io.nemcon.node.forward.ForwardRequest;
import io.nemcon.server.members.MemberRequest;
import io.nemcon.server.peer.PeerReport;
import io.nemcon.server.raft.rpc.RaftTransport;
import io.nemcon.server.tree.service.TreeImport;
import io.nemcon.server.tree.service.TreeSettings;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends every request that a node's port knows with every role. */
class WireRolesTest {

    private static final String DENIED = "permission denied";
    private static final List<String> ROLES = List.of("operator", "application", "reader");
    private static final byte[] EMPTY = {};
    private static final int METHODS_TRIED = 128;
    private static final int SERVICES_TRIED = 1_100;

    /** The roles besides nodes that may call each method, by service and method. */
    private static final Map<String, String> METHODS = Map.ofEntries(
            ledger(LedgerProtocol.PROPOSE, "operator application"),
            ledger(LedgerProtocol.HEARTBEAT, "operator application"),
            ledger(LedgerProtocol.INQUIRE, "operator application"),
            ledger(LedgerProtocol.COMMIT_JOINED, "operator application"),
            ledger(LedgerProtocol.AWAIT_PHASE_TWO, "operator application"),
            ledger(LedgerProtocol.ACKNOWLEDGE, "operator application"),
            ledger(LedgerProtocol.REQUEST_VOTES, "operator application"),
            ledger(LedgerProtocol.CALLS, "operator application"),
            ledger(LedgerProtocol.VOTE, "operator application"),
            ledger(LedgerProtocol.REPORT, "operator application"),
            ledger(LedgerProtocol.REPORT_WAITS, "operator application"),
            ledger(LedgerProtocol.ROW_WAITS, "operator reader"),
            ledger(LedgerProtocol.REPORT_OUTBOX, "operator application"),
            ledger(LedgerProtocol.OUTBOX_PROBLEMS, "operator reader"),
            ledger(LedgerProtocol.QUERY, "operator application reader"),
            ledger(LedgerProtocol.READ, "operator application reader"),
            ledger(LedgerProtocol.WATCH, "operator application reader"),
            ledger(LedgerProtocol.UNWATCH, "operator application reader"),
            ledger(LedgerProtocol.NODE_STATUS, "operator reader"),
            ledger(LedgerProtocol.MEMBERS, "operator reader"),
            ledger(LedgerProtocol.CLIENT_VERSION, "operator application"),
            ledger(LedgerProtocol.SESSION_CLIENTS, "operator reader"),
            ledger(LedgerProtocol.INSTANCE_DETAILS, "operator reader"),
            ledger(LedgerProtocol.REMOVE_INSTANCE, "operator"),
            ledger(LedgerProtocol.EVENTS, "operator reader"),
            ledger(LedgerProtocol.REPORTS, "operator reader"),
            ledger(LedgerProtocol.REPORT_HISTORY, "operator reader"),
            ledger(LedgerProtocol.MEMBERS_BY, "operator"),
            ledger(LedgerProtocol.BACKUP, "operator"),
            entry(LogLevelService.SERVICE + "/" + LogLevelService.LEVELS, "operator reader"),
            entry(ForwardRequest.SERVICE + "/" + ForwardRequest.FORWARD, "operator application reader"),
            entry(ForwardRequest.SERVICE + "/" + ForwardRequest.STOP, "operator application reader"),
            entry(PeerReport.SERVICE + "/" + PeerReport.REPORT, "operator reader"),
            entry(PeerReport.SERVICE + "/" + PeerReport.FOUND, "operator"),
            entry(TreeImport.SERVICE + "/" + TreeImport.METHOD, "operator"),
            entry(TreeImport.SERVICE + "/" + TreeSettings.METHOD, "operator"));

    /**
     * The services whose other methods are all for nodes: Raft, the ZooKeeper tree, Eureka's and Consul's ports,
     * forwarding, and the exchange of heap sizes.
     */
    private static final Set<Integer> BETWEEN_NODES =
            Set.of(RaftTransport.SERVICE, TreeImport.SERVICE, 1001, ForwardRequest.SERVICE, 1010);

    @TempDir
    static Path folder;

    @AutoClose
    private static SharedNode node;

    @BeforeAll
    static void start() throws Exception {
        node = new SharedNode(folder, "operator.role=operator", "application.role=application", "reader.role=reader");
    }

    private static Map.Entry<String, String> ledger(int method, String roles) {
        return entry(LedgerProtocol.SERVICE + "/" + method, roles);
    }

    private static String rolesThatMay(int service, int method, byte[] payload) throws InterruptedException {
        List<String> allowed = new ArrayList<>();
        for (String role : ROLES) {
            if (!node.failureOf(role, service, method, payload).contains(DENIED)) {
                allowed.add(role);
            }
        }
        return String.join(" ", allowed);
    }

    /** Finds the services and methods by asking the node, so a new one fails here until it has a rule. */
    @Test
    void everyMethodHasARuleAndEveryRoleFollowsIt() throws Exception {
        Map<String, String> found = new TreeMap<>();
        for (int service = 0; service < SERVICES_TRIED; service++) {
            if (node.failureOf("node", service, 0, EMPTY).contains("it has no service")) {
                continue;
            }
            for (int method = 0; method < METHODS_TRIED; method++) {
                String roles = rolesThatMay(service, method, EMPTY);
                if (!roles.isEmpty() || !BETWEEN_NODES.contains(service) && exists(service, method)) {
                    found.put(service + "/" + method, roles);
                }
            }
        }
        assertThat(found).containsExactlyInAnyOrderEntriesOf(METHODS);
    }

    private static boolean exists(int service, int method) throws InterruptedException {
        return node.call("node", service, method, EMPTY)
                .handle((answer, failure) ->
                        !(failure instanceof WireException known && known.status() == WireStatus.UNKNOWN_METHOD))
                .join();
    }

    private static Stream<Class<?>> recordsOf(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(WireRolesTest::recordsOf)
                : Stream.of(type);
    }

    @Test
    void everyQueryHasARuleAndEveryRoleFollowsIt() throws Exception {
        ResourceName orders = new ResourceName("orders");
        ServiceName shop = new ServiceName("shop");
        SessionId session = node.openSession("node");
        Gtrid gtrid = node.gtrid(session, 1);
        Map<Query, String> expected = new LinkedHashMap<>();
        Stream.<Query>of(
                        new Query.Outcomes(List.of(gtrid)),
                        new Query.Status(),
                        new Query.Group(),
                        new Query.JoinKeys(),
                        new Query.Agents(session, List.of(orders)),
                        new Query.Transaction(gtrid),
                        new Query.Unfinished(orders),
                        new Query.Standing(orders),
                        new DeciderQuery.ToSettle(orders),
                        new DeciderQuery.DecidersOf(gtrid),
                        new DeciderQuery.ReportsOwed(orders),
                        new DeciderQuery.ReportsAwaited(orders),
                        new DeciderQuery.LogPosition(orders),
                        new DeciderQuery.Counters(orders),
                        new DeciderQuery.Servers(orders, session),
                        new RestoreQuery.UnfinishedWhileHeld(orders),
                        new RestoreQuery.OnLoss(orders),
                        new RestoreQuery.Marker(orders, node.gtrid(session, 1), 0),
                        new RestoreQuery.MayCommit(orders, List.of()),
                        new LockQuery.Locks("", "", 1),
                        new LockQuery.Claims(session, List.of()),
                        new RegistryQuery.Services("", "", 1),
                        new RegistryQuery.Instances(shop, "", 1),
                        new RegistryQuery.InstancesAgain(shop, 1, 1))
                .forEach(query -> expected.put(query, "operator application reader"));
        Stream.<Query>of(
                        new LockQuery.Awaited("", "", 1),
                        new DeciderQuery.Aliases(),
                        new Query.Sessions(),
                        Query.Incidents.open(),
                        new Query.Incident(1),
                        new Query.Transactions(0, 1),
                        new Query.Search(0, 1, null, "", ""),
                        new Query.Resources(null, 1),
                        new Query.Resource(orders),
                        new Query.Audit(0, 1, "", "", 0))
                .forEach(query -> expected.put(query, "operator reader"));
        expected.put(
                new Query.Rehearse(new Command.FromOperator("anna", "a test", new OperatorCommand.CloseIncident(1))),
                "operator");

        assertThat(expected.keySet())
                .<Class<?>>map(Query::getClass)
                .containsExactlyInAnyOrderElementsOf(recordsOf(Query.class).toList());
        for (Map.Entry<Query, String> one : expected.entrySet()) {
            byte[] read = ReadCodec.encode(one.getKey(), ReadLevel.linearizable());
            assertThat(List.of(
                            rolesThatMay(LedgerProtocol.SERVICE, LedgerProtocol.QUERY, QueryCodec.encode(one.getKey())),
                            rolesThatMay(LedgerProtocol.SERVICE, LedgerProtocol.READ, read)))
                    .as("%s", one.getKey())
                    .containsOnly(one.getValue());
        }
    }

    /** The requests of sessions are in {@link ApplicationLimitsTest}. */
    @Test
    void onlyAnOperatorMaySendTheCommandsOfOneAndTheAuditHasItsCredential() throws Exception {
        List<OperatorCommand> commands = List.of(
                new OperatorCommand.Resolve(node.gtrid(node.openSession("node"), 1), Decision.ABORT),
                new OperatorCommand.CloseIncident(1),
                new OperatorCommand.DeclareRestore(1, RestoreScope.SEVERAL_DATABASES),
                new OperatorCommand.BindResource(new ResourceName("gone"), 1),
                new OperatorCommand.ChooseOnLoss(new ResourceName("gone"), true),
                new OperatorCommand.ReleaseLock(new LockName("a"), 1),
                new OperatorCommand.RemoveResource(new ResourceName("gone"), false),
                new OperatorCommand.RemoveInstance(new InstanceKey(new ServiceName("shop"), "a"), 1),
                OperatorCommand.Note.of("backup save", "a file", true, "saved"));
        assertThat(commands)
                .<Class<?>>map(OperatorCommand::getClass)
                .containsExactlyInAnyOrderElementsOf(
                        recordsOf(OperatorCommand.class).toList());

        for (OperatorCommand body : commands) {
            Command command = new Command.FromOperator("mallory", "the commands of an operator", body);
            assertThat(node.propose("application", command).toString()).contains(DENIED);
            assertThat(node.propose("reader", command).toString()).contains(DENIED);
            assertThat(node.propose("operator", command).toString()).doesNotContain(DENIED);
        }

        assertThat(audit("mallory")).contains("operator (mallory)").doesNotContain("who=mallory");
    }

    private static String audit(String who) throws InterruptedException {
        return node.query(new Query.Audit(0, 100, who, "", 0), Answer.Audit.class)
                .toString();
    }

    @Test
    void aReaderListsTheMembersAndTheLogLevelsAndChangesNeither() throws Exception {
        MemberRequest transfer = new MemberRequest(MemberRequest.Verb.TRANSFER, null, false, "berta", "a test");
        int ledger = LedgerProtocol.SERVICE;

        assertThat(rolesThatMay(
                        ledger, LedgerProtocol.MEMBERS, MemberRequest.list().toBytes()))
                .isEqualTo("operator reader");
        assertThat(rolesThatMay(ledger, LedgerProtocol.MEMBERS, transfer.toBytes()))
                .isEqualTo("operator");
        assertThat(rolesThatMay(ledger, LedgerProtocol.MEMBERS_BY, transfer.toBytesWithPerson()))
                .isEqualTo("operator");
        await().atMost(SharedNode.TIMEOUT)
                .untilAsserted(() -> assertThat(audit("berta")).contains("operator (berta)"));

        byte[] reset = new LevelRequest("berta", "io.nemcon.test", LevelRequest.RESET, 1_000).toBytes();
        assertThat(rolesThatMay(
                        LogLevelService.SERVICE,
                        LogLevelService.LEVELS,
                        LevelRequest.show().toBytes()))
                .isEqualTo("operator reader");
        assertThat(rolesThatMay(LogLevelService.SERVICE, LogLevelService.LEVELS, reset))
                .isEqualTo("operator");
    }
}
