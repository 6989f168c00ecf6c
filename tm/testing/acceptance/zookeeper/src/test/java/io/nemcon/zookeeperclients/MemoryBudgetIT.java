package io.nemcon.zookeeperclients;

import static io.nemcon.zookeeperclients.Groups.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.admin.GroupNodes;
import io.nemcon.admin.HealthCheck;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.cli.MainCommand;
import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.Life;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RegistryCommand;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.protocol.Witness;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.CommandRun;
import io.nemcon.harness.group.GroupLaunch;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.harness.group.TmNodeProcess;
import io.nemcon.node.budget.BudgetStatus;
import io.nemcon.node.health.Problem;
import io.nemcon.node.health.Rule;
import io.nemcon.wire.WireSecurity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Fills nodes that have a small heap with each kind of state. They exit at their first OutOfMemoryError. */
class MemoryBudgetIT {

    private static final long SMALL_HEAP_BYTES = 64L << 20;
    private static final GroupLaunch SMALL =
            GroupLaunch.of(1).withZooKeeperPorts().with(JvmLaunch.SMALL.with("-Xmx" + SMALL_HEAP_BYTES));

    private static final int REQUESTS_AT_ONCE = 100;
    private static final ResourceName ORDERS = new ResourceName("orders");
    private static final List<DecidedBranch> BRANCHES = IntStream.rangeClosed(1, 8)
            .mapToObj(number -> new DecidedBranch(ORDERS, number, new Witness("1/1234567")))
            .toList();

    @TempDir
    Path folder;

    private final CommandRun shell = new CommandRun(() -> new CommandLine(new MainCommand()));

    private TmGroup group;
    private GroupClient client;
    private Answer.Group id;
    private SessionId session;
    private long number;

    private void start(GroupLaunch launch) throws Exception {
        group = TmGroup.start(folder, launch);
        client = new GroupClient(
                group.nodes().stream().map(TmNodeProcess::endpoint).toList(), WireSecurity.none(), Groups.TIMEOUT);
        session = open();
        id = client.query(new Query.Group(), Answer.Group.class);
    }

    @AfterEach
    void stop() {
        client.close();
        group.close();
    }

    private Result ask(Command command) {
        return client.group().propose(command).join();
    }

    private static Command opening(long key) {
        return new JoinSecret(key, 0).openSession(SessionKind.CLIENT, "app", 3_600_000);
    }

    private SessionId open() {
        return ((Result.SessionOpened) ask(opening(++number))).session();
    }

    private Command request(SessionCommand body) {
        return new Command.FromSession(new RequestHeader(session, RequestHeader.IDEMPOTENT, 0, 0), body);
    }

    private Command locks(long request) {
        List<LockWant> wants = IntStream.range(0, 20)
                .mapToObj(i -> LockWant.exclusive(new LockName("click:" + request + ":" + i)))
                .toList();
        return new Command.FromSession(
                new RequestHeader(session, request, 0, 0), new LockCommand.Acquire(request, 0, wants, false, 0, ""));
    }

    private Command register(long request) {
        InstanceKey key = new InstanceKey(new ServiceName("stock-" + request % 10), "i" + request);
        Map<String, String> metadata = Map.of("note", "x".repeat(2_000));
        return request(new RegistryCommand.Register(
                new Instance(key, "h:80", 1, "", List.of(), metadata, Health.UP, Life.SESSION, 0), request));
    }

    private Gtrid gtrid(long sequence) {
        return new Gtrid(id.group(), id.incarnation(), session, sequence);
    }

    private Command commit(long sequence) {
        return request(new SessionCommand.Decide(gtrid(sequence), Decision.COMMIT, Reason.NONE, BRANCHES));
    }

    private Command finished(long sequence) {
        return request(new SessionCommand.Finished(BRANCHES.stream()
                .map(branch -> new FinishedBranch(branch.id(gtrid(sequence))))
                .toList()));
    }

    /** Sends requests until one is refused, and returns the reason. */
    private String fill(LongFunction<Command> commands) {
        while (true) {
            List<CompletableFuture<Result>> answers = new ArrayList<>();
            for (int i = 0; i < REQUESTS_AT_ONCE; i++) {
                answers.add(client.group().propose(commands.apply(++number)));
            }
            for (Result result : answers.stream().map(CompletableFuture::join).toList()) {
                if (result instanceof Result.Refused refused) {
                    return refused.why();
                }
            }
        }
    }

    private List<Rule> problems() throws InterruptedException {
        return new HealthCheck(client)
                .ofGroup(GroupNodes.ask(client, List.of(), Groups.TIMEOUT)).problems().stream()
                        .map(Problem::rule)
                        .toList();
    }

    private void assertReportedAndBackedUp() {
        eventually().until(() -> problems().contains(Rule.MEMORY_BUDGET_FULL));
        String file = folder.resolve("backup-" + ++number).toString();
        shell.expect(0, "backup", "save", file, "--reason", "test", "--nodes", group.endpoints());
    }

    private void assertCommits() {
        assertThat(ask(commit(++number))).isEqualTo(new Result.Decided(Outcome.COMMITTED, Reason.NONE));
        assertThat(ask(finished(number))).isEqualTo(new Result.Done());
    }

    private void endSession() {
        assertThat(ask(new Command.EndSession(session, EndReason.CLOSED, 0))).isEqualTo(new Result.Done());
        session = open();
        awaitRoom();
    }

    private void awaitRoom() {
        eventually()
                .until(
                        this::problems,
                        found -> !found.contains(Rule.MEMORY_BUDGET_FULL)
                                && !found.contains(Rule.MEMORY_BUDGET_NEARLY_FULL));
    }

    private void restart(TmNodeProcess node, GroupLaunch launch) throws Exception {
        assertThat(node.process().isAlive()).as(node.process().obituary()).isTrue();
        node.process().kill();
        node.startAgain(launch);
        group.awaitAllNodes().awaitLeader();
    }

    @Test
    void aNodeSurvivesEachKindOfStateAndStartsAgainWithAFullBudget() throws Exception {
        start(SMALL);

        assertThat(fill(this::locks)).contains("no room for more locks");
        assertReportedAndBackedUp();
        eventually()
                .untilAsserted(
                        () -> assertThat(group.nodes().get(0).process().tail()).contains("nearly used up"));
        assertCommits();
        endSession();

        assertThat(fill(this::register)).contains("no room for more service instances");
        assertReportedAndBackedUp();
        assertCommits();
        endSession();

        fillAndEmptyTree(group.nodes().get(0));

        long first = number + 1;
        assertThat(fill(this::commit)).contains("no room for more unfinished transactions");
        long last = number;
        assertReportedAndBackedUp();
        for (long from = first; from <= last; from += REQUESTS_AT_ONCE) {
            long batch = from;
            IntStream.range(0, REQUESTS_AT_ONCE)
                    .mapToObj(i -> client.group().propose(finished(batch + i)))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        awaitRoom();

        assertThat(fill(MemoryBudgetIT::opening)).contains("no room for more sessions");
        String evidence = "x".repeat(SessionCommand.OpenIncident.EVIDENCE_LENGTH_MAX);
        assertThat(fill(next -> request(
                        new SessionCommand.OpenIncident(IncidentKind.FOREIGN_BRANCH, ORDERS, "b" + next, evidence))))
                .contains("no room for more incidents");
        assertReportedAndBackedUp();
        restart(group.nodes().get(0), SMALL);
        assertThat(ask(locks(++number))).isInstanceOf(Result.Refused.class);
        assertCommits();
    }

    private void fillAndEmptyTree(TmNodeProcess node) throws Exception {
        byte[] data = new byte[500_000];
        try (CuratorFramework tree = Groups.connect(node.zooKeeperEndpoint())) {
            tree.create().idempotent().forPath("/large");
            assertThatThrownBy(() -> {
                        for (long i = 0; i < SMALL_HEAP_BYTES / data.length; i++) {
                            tree.create().idempotent().forPath("/large/" + i, data);
                        }
                    })
                    .isInstanceOf(KeeperException.QuotaExceededException.class);
            assertThatThrownBy(() -> tree.transaction()
                            .forOperations(
                                    tree.transactionOp().check().forPath("/large"),
                                    tree.transactionOp().create().forPath("/more", data)))
                    .isInstanceOf(KeeperException.QuotaExceededException.class);
            tree.setData().forPath("/large/0", data);
            assertReportedAndBackedUp();
            assertThat(ask(locks(++number))).isInstanceOf(Result.LockGranted.class);

            tree.delete().deletingChildrenIfNeeded().forPath("/large");
            tree.create().idempotent().forPath("/more", data);
        }
        awaitRoom();
    }

    @Test
    @Tag("release")
    void theSmallestVoterSetsTheBudgetAlsoForALeaderThatIsElectedWhileItIsDown() throws Exception {
        start(Groups.THREE_NODES);
        TmNodeProcess small = group.otherThan(group.awaitLeader());
        restart(small, Groups.THREE_NODES.with(SMALL.jvm()));
        for (TmNodeProcess node : group.nodes()) {
            group.awaitStatus(node, status -> status.budget().smallestNode().equals(small.address()));
        }
        fillAndEmptyTree(group.otherThan(group.awaitLeader()));

        small.process().kill();
        TmNodeProcess former = group.awaitLeader();
        TmNodeProcess next = group.nodes().stream()
                .filter(node -> node != former && node != small)
                .findFirst()
                .orElseThrow();
        eventually()
                .until(() -> shell.run("transfer-leader", "--to", next.address(), "--nodes", former.address()) == 0);
        eventually().until(() -> group.awaitLeader() != former);

        assertThat(fill(this::locks)).contains(small.address());
        small.startAgain(Groups.THREE_NODES);
        group.awaitStatus(small, status -> hasCaughtUpWithALargerBudget(status.budget()));
    }

    private static boolean hasCaughtUpWithALargerBudget(BudgetStatus budget) {
        return budget.usedBytes() > SMALL_HEAP_BYTES / 8 && budget.budgetBytes() > SMALL_HEAP_BYTES / 2;
    }
}
