package io.nemcon.server.ledger;

import io.nemcon.core.calls.CallCodec;
import io.nemcon.core.calls.CallRequest;
import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.deadlock.LockHolder;
import io.nemcon.core.deadlock.WaitCodec;
import io.nemcon.core.deadlock.WaitReport;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.Life;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.QueryCodec;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RegistryCommand;
import io.nemcon.core.protocol.RegistryQuery;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.protocol.Topics;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.protocol.Witness;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.ReadCodec;
import io.nemcon.node.ReadLevel;
import io.nemcon.node.internal.PhaseTwo;
import io.nemcon.node.recent.AgentReport;
import io.nemcon.node.recent.OutboxProblem;
import io.nemcon.node.recent.SessionClient;
import io.nemcon.node.watch.WatchCodec;
import io.nemcon.node.watch.WatchPoint;
import io.nemcon.server.backup.BackupPiece;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Requests of every method of a node's port, right ones and ones with bytes changed, by a seed. */
final class DamagedRequests {

    /** One request. */
    record Request(int service, int method, byte[] payload) {}

    private static final int RAFT = 2;
    private static final int METHODS = 26;
    private static final ResourceName ORDERS = new ResourceName("orders");
    private static final List<String> TEXTS = List.of(
            "",
            "order ",
            " ",
            "\u001b[2J\u202e\u2028",
            "\u0000",
            "election/",
            "election/a ",
            "service/a ",
            "x".repeat(290));

    /** The highest number, as it is written in a variable length, and minus one. */
    private static final List<byte[]> EDGES = List.of(
            new ByteWriter().writeVar(Long.MAX_VALUE).toByteArray(),
            new ByteWriter().writeVar(-1).toByteArray(),
            new byte[1],
            new byte[300]);

    private final Random random;
    private final GroupId group;
    private final List<SessionId> sessions;

    /** @param sessions that are alive */
    DamagedRequests(long seed, GroupId group, List<SessionId> sessions) {
        this.random = new Random(seed);
        this.group = group;
        this.sessions = sessions;
    }

    Request next() {
        Request right = right();
        if (random.nextInt(3) == 0) {
            return right;
        }
        byte[] payload = right.payload();
        for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
            payload = edited(payload);
        }
        return random.nextInt(10) > 0
                ? new Request(right.service(), right.method(), payload)
                : new Request(1 + random.nextInt(RAFT), random.nextInt(METHODS), payload);
    }

    private byte[] edited(byte[] payload) {
        int at = random.nextInt(payload.length + 1);
        byte[] head = Arrays.copyOf(payload, at);
        byte[] tail = Arrays.copyOfRange(payload, Math.min(payload.length, at + random.nextInt(2)), payload.length);
        ByteWriter out = new ByteWriter().writeRaw(head);
        switch (random.nextInt(6)) {
            case 0 -> out.writeRaw(EDGES.get(random.nextInt(EDGES.size()))).writeRaw(tail);
            case 1 -> out.writeRaw(tail);
            case 2 -> {} // cut off
            case 3 -> out.writeRaw(head).writeRaw(tail);
            default -> out.writeByte(random.nextInt(256)).writeRaw(tail);
        }
        return out.toByteArray();
    }

    private Request right() {
        int method = any(List.of(
                LedgerProtocol.PROPOSE,
                LedgerProtocol.PROPOSE,
                LedgerProtocol.PROPOSE,
                LedgerProtocol.PROPOSE,
                LedgerProtocol.QUERY,
                LedgerProtocol.READ,
                LedgerProtocol.READ,
                LedgerProtocol.HEARTBEAT,
                LedgerProtocol.INQUIRE,
                LedgerProtocol.NODE_STATUS,
                LedgerProtocol.COMMIT_JOINED,
                LedgerProtocol.CALLS,
                LedgerProtocol.VOTE,
                LedgerProtocol.AWAIT_PHASE_TWO,
                LedgerProtocol.ACKNOWLEDGE,
                LedgerProtocol.REQUEST_VOTES,
                LedgerProtocol.MEMBERS,
                LedgerProtocol.MEMBERS_BY,
                LedgerProtocol.BACKUP,
                LedgerProtocol.REPORT,
                LedgerProtocol.REPORTS,
                LedgerProtocol.REPORT_HISTORY,
                LedgerProtocol.REPORT_WAITS,
                LedgerProtocol.ROW_WAITS,
                LedgerProtocol.REPORT_OUTBOX,
                LedgerProtocol.OUTBOX_PROBLEMS,
                LedgerProtocol.CLIENT_VERSION,
                LedgerProtocol.SESSION_CLIENTS,
                LedgerProtocol.WATCH,
                LedgerProtocol.UNWATCH));
        return new Request(LedgerProtocol.SERVICE, method, payload(method));
    }

    private CallRequest callRequest() {
        CallRequest.Admitted admitted = new CallRequest.Admitted(gtrid(), 1, 1, 2, 1, List.of(7L));
        return any(List.<CallRequest>of(
                new CallRequest.Admit(any(sessions), 1, gtrid(), random.nextLong(), 1, 7L, true),
                new CallRequest.Release(any(sessions), gtrid(), 1),
                new CallRequest.ListJoins(any(sessions), gtrid(), 1),
                new CallRequest.Report(any(sessions), random.nextInt(9), List.of(admitted), true)));
    }

    private byte[] payload(int method) {
        return switch (method) {
            case LedgerProtocol.PROPOSE -> CommandCodec.encode(command());
            case LedgerProtocol.QUERY -> QueryCodec.encode(query());
            case LedgerProtocol.READ -> ReadCodec.encode(query(), level());
            case LedgerProtocol.HEARTBEAT -> LedgerProtocol.encodeSession(any(sessions));
            case LedgerProtocol.INQUIRE -> LedgerProtocol.encodeGtrids(List.of(gtrid(), gtrid()));
            case LedgerProtocol.COMMIT_JOINED ->
                LedgerProtocol.encodeCommitJoined(request(decide(Decision.COMMIT)), random.nextInt(2_000), 0);
            case LedgerProtocol.CALLS -> CallCodec.encode(callRequest());
            case LedgerProtocol.VOTE ->
                new JoinedVote(any(sessions), gtrid(), any(List.of(Vote.values())), branches(), "why").toBytes();
            case LedgerProtocol.AWAIT_PHASE_TWO -> new PhaseTwo.Wait(gtrid(), List.of(any(sessions))).toBytes();
            case LedgerProtocol.REQUEST_VOTES -> LedgerProtocol.encodeGtrids(List.of(gtrid()));
            case LedgerProtocol.ACKNOWLEDGE -> new PhaseTwo.Acknowledgement(any(sessions), gtrid(), true).toBytes();
            case LedgerProtocol.WATCH ->
                WatchCodec.encode(new WatchCodec.Request(
                        random.nextInt(9), new Topics(any(TEXTS), random.nextBoolean()), WatchPoint.NOWHERE));
            case LedgerProtocol.UNWATCH -> WatchCodec.encodeNumber(random.nextInt(9));
            case LedgerProtocol.REPORT -> report().toBytes();
            case LedgerProtocol.REPORTS -> LedgerProtocol.encodeResources(List.of(report().resource()));
            case LedgerProtocol.REPORT_HISTORY -> LedgerProtocol.encodeResource(report().resource());
            case LedgerProtocol.REPORT_OUTBOX ->
                new OutboxProblem(report().resource(), "", true, random.nextInt(9), any(TEXTS)).toBytes();
            case LedgerProtocol.REPORT_WAITS -> WaitCodec.encode(waits());
            case LedgerProtocol.CLIENT_VERSION -> SessionClient.encodeVersion(any(TEXTS));
            case LedgerProtocol.SESSION_CLIENTS -> LedgerProtocol.encodeSessions(List.of(any(sessions)));
            case LedgerProtocol.BACKUP -> BackupPiece.request(random.nextInt(3) * 5L);
            default -> new byte[0];
        };
    }

    private WaitReport waits() {
        Gtrid gtrid = gtrid();
        List<LockHolder> connection = List.of(new LockHolder.Connection(any(TEXTS), random.nextInt(3)));
        List<WaitReport.Wait> waits = List.of(
                new WaitReport.RowWait(1, new ResourceName("orders"), random.nextInt(9), connection),
                new WaitReport.LockWait(random.nextInt(9)));
        WaitReport.Part part = new WaitReport.Part(gtrid, random.nextInt(9), random.nextBoolean(), connection, waits);
        return new WaitReport(gtrid.session(), random.nextLong(), List.of(part));
    }

    private AgentReport report() {
        return new AgentReport(
                new ResourceName("orders"),
                0,
                random.nextInt(9),
                AgentReport.NONE,
                random.nextInt(9),
                random.nextBoolean() ? null : new AgentReport.Undo(random.nextInt(9), 0, 0),
                AgentReport.NONE,
                0,
                0,
                List.of(any(TEXTS)));
    }

    private ReadLevel level() {
        return new ReadLevel(any(List.of(ReadLevel.Kind.values())), random.nextInt(100));
    }

    private Command command() {
        return switch (random.nextInt(12)) {
            case 0 ->
                new JoinSecret(random.nextInt(9), 0).openSession(SessionKind.CLIENT, any(TEXTS.subList(0, 8)), 60_000);
            case 1 -> new Command.EndSession(any(sessions), EndReason.CLOSED, 0);
            case 2 -> new Command.FromOperator("ann", "why", operatorCommand());
            default -> request(sessionCommand());
        };
    }

    private Command.FromSession request(SessionCommand body) {
        return new Command.FromSession(new RequestHeader(any(sessions), random.nextInt(9_000), 0, 0), body);
    }

    private OperatorCommand operatorCommand() {
        return switch (random.nextInt(5)) {
            case 0 -> new OperatorCommand.Resolve(gtrid(), Decision.ABORT);
            case 1 -> new OperatorCommand.CloseIncident(random.nextInt(100));
            case 2 -> new OperatorCommand.ReleaseLock(lock(), Long.MAX_VALUE);
            case 4 -> new OperatorCommand.Note("backup save", any(TEXTS), true, any(TEXTS));
            default -> new OperatorCommand.RemoveResource(ORDERS, random.nextBoolean());
        };
    }

    private SessionCommand sessionCommand() {
        return switch (random.nextInt(18)) {
            case 14 -> new DeciderCommand.DecidesIn(List.of(ORDERS), random.nextInt(9));
            case 15 -> new DeciderCommand.Settle(ORDERS, List.of(gtrid(), gtrid()));
            case 16 -> new DeciderCommand.Settled(ORDERS, List.of(gtrid()), List.of(gtrid()));
            case 17 ->
                new DeciderCommand.Committed(
                        List.of(new DeciderCommand.CommittedThere(gtrid(), branches())), branches());
            case 12 -> new SessionCommand.Recognize(ORDERS, "one", any(TEXTS.subList(0, 8)));
            case 0 -> decide(Decision.COMMIT);
            case 1 -> decide(Decision.ABORT);
            case 2 -> new SessionCommand.Join(gtrid());
            case 3 -> new SessionCommand.Finished(List.of(new FinishedBranch(BranchId.of(gtrid(), ORDERS, 0))));
            case 4 -> new SessionCommand.RegisterAgent(ORDERS, random.nextInt(9));
            case 5 -> new SessionCommand.UnregisterAgent(ORDERS, random.nextInt(9));
            case 6 -> new SessionCommand.Scanned(ORDERS, random.nextInt(9));
            case 7 ->
                new SessionCommand.OpenIncident(
                        IncidentKind.FORGOTTEN_BRANCH,
                        ORDERS,
                        BranchId.of(gtrid(), ORDERS, 0).toString(),
                        any(TEXTS));
            case 8 -> new LockCommand.Release(List.of(1L, 2L));
            case 9 -> random.nextBoolean() ? new LockCommand.AskBack(lock()) : new LockCommand.Reserve(1, 1_000);
            case 10 -> new RegistryCommand.Register(instance(), random.nextInt(99));
            case 11 -> new RegistryCommand.Deregister(instance().key(), random.nextInt(99));
            default ->
                new LockCommand.Acquire(random.nextInt(3), 0, List.of(LockWant.exclusive(lock())), true, 0, any(TEXTS));
        };
    }

    private SessionCommand.Decide decide(Decision decision) {
        return new SessionCommand.Decide(gtrid(), decision, Reason.NONE, branches());
    }

    private List<DecidedBranch> branches() {
        List<DecidedBranch> branches = new ArrayList<>();
        for (int i = random.nextInt(CommandCodec.BRANCHES_MAX); i > 0; i -= 100) {
            branches.add(new DecidedBranch(ORDERS, i, new Witness("731")));
        }
        return branches;
    }

    private Instance instance() {
        return new Instance(
                new InstanceKey(new ServiceName("a"), "id " + random.nextInt(3)),
                "host:1",
                100,
                "",
                List.of("tag"),
                Map.of("key", "value"),
                Health.UP,
                Life.SESSION,
                0);
    }

    private Query query() {
        return switch (random.nextInt(22)) {
            case 14 -> new Query.Audit(random.nextInt(9), 9, any(TEXTS), any(TEXTS), 0);
            case 15 -> new Query.Search(0, 9, null, any(TEXTS), any(TEXTS));
            case 16 -> new Query.Incident(random.nextInt(9));
            case 17 -> new Query.Resource(ORDERS);
            case 18 -> new DeciderQuery.ToSettle(ORDERS);
            case 19 -> new DeciderQuery.DecidersOf(gtrid());
            case 20 -> new LockQuery.Awaited(any(TEXTS), any(TEXTS), 9);
            case 21 -> new RegistryQuery.InstancesAgain(new ServiceName("a"), 1, random.nextInt(99));
            case 0 -> new Query.Outcomes(List.of(gtrid()));
            case 1 -> new Query.Unfinished(ORDERS);
            case 2 -> new Query.Sessions();
            case 3 -> new Query.Incidents(0, 9, random.nextBoolean());
            case 4 -> new Query.Transactions(0, 9);
            case 5 -> new Query.Transaction(gtrid());
            case 6 -> new Query.Resources(ORDERS, 9);
            case 7 -> new Query.Rehearse(new Command.FromOperator("ann", "why", operatorCommand()));
            case 8 -> new Query.Standing(ORDERS);
            case 9 -> new LockQuery.Claims(any(sessions), List.of(1L, 2L));
            case 10 -> new RegistryQuery.Services(any(TEXTS), any(TEXTS), 9);
            case 11 -> new RegistryQuery.Instances(new ServiceName("a"), any(TEXTS), 9);
            case 12 -> new Query.Status();
            default -> new LockQuery.Locks(any(TEXTS), any(TEXTS), 9);
        };
    }

    private LockName lock() {
        return new LockName(any(List.of("order 1", "order 2", "election/a")));
    }

    private Gtrid gtrid() {
        return new Gtrid(group, 1, any(sessions), 1 + random.nextInt(50));
    }

    private <T> T any(List<T> of) {
        return of.get(random.nextInt(of.size()));
    }
}
