package io.nemcon.cli.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.admin.GroupNodes;
import io.nemcon.admin.HealthCheck;
import io.nemcon.admin.group.Advice;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Lookups;
import io.nemcon.agent.outbox.OutboxDelivery;
import io.nemcon.cli.MainCommand;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Witness;
import io.nemcon.daemon.OperatedNode;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.Reply;
import io.nemcon.node.health.AgentRules;
import io.nemcon.node.health.Problem;
import io.nemcon.node.health.Rule;
import io.nemcon.node.recent.AgentReport;
import io.nemcon.node.recent.ReportHistory;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.WireStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine;

/** The checks of the command line against a node, with an application and an agent that the test plays. */
class ChecksIT {

    private static final ResourceName STOCK = new ResourceName("stock");
    private static final String REFUSED = "resource orders did not answer its agent: connection refused";

    @TempDir
    Path folder;

    private OperatedNode node;
    private GroupClient client;
    private String said = "";
    private String timeout = "30s";

    @BeforeEach
    void start() throws Exception {
        node = new OperatedNode(folder.resolve("log"), WireSecurity.none());
        client = new GroupClient(
                List.of(WireEndpoint.parse(node.endpoint())), WireSecurity.none(), Duration.ofSeconds(30));
    }

    @AfterEach
    void stop() {
        client.close();
        node.close();
    }

    private int run(String... words) {
        List<String> arguments = new ArrayList<>(List.of(words));
        arguments.addAll(List.of("--nodes", node.endpoint(), "--timeout", timeout));
        StringWriter out = new StringWriter();
        int code = new CommandLine(new MainCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(arguments.toArray(String[]::new));
        said = out.toString();
        return code;
    }

    private void agentReports(String... faults) throws Exception {
        long none = AgentReport.NONE;
        client.group()
                .report(new AgentReport(OperatedNode.ORDERS, 0, none, none, none, null, none, 0, 0, List.of(faults)))
                .get();
    }

    private List<Problem> problemsAfter(Duration time) throws Exception {
        GroupNodes nodes = GroupNodes.ask(client, List.of(), client.timeout());
        return new HealthCheck(client, System.currentTimeMillis() + time.toMillis())
                .ofGroup(nodes)
                .problems();
    }

    @Test
    void everyCheckFailsAsSoonAsADatabaseIsDown() throws Exception {
        agentReports();
        assertThat(run("status", "--check")).isZero();
        assertThat(said).contains("Nothing is wrong.");

        agentReports(REFUSED);

        for (String check : List.of("resource show orders --check", "resource list --check", "status --check")) {
            assertThat(run(check.split(" "))).as(check).isEqualTo(5);
            assertThat(said).contains("CRITICAL    Database orders is unreachable", "connection refused");
        }
        assertThat(run("status", "--output", "json")).isZero();
        assertThat(said)
                .contains(
                        "\"severity\":\"CRITICAL\",\"problemCount\":1,\"problems\":[{\"rule\":\"DATABASE_UNREACHABLE\"");
        assertThat(run("incident", "list", "--check")).isZero();
    }

    private Nemcon application(String name) {
        return Nemcon.open(NemconConfig.group(node.endpoint()).name(name));
    }

    private void awaitStatus(String... lines) {
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            assertThat(run("status", "--check")).isZero();
            assertThat(said.lines().map(line -> line.replaceAll(" +", " "))).containsSubsequence(lines);
        });
    }

    @Test
    void statusShowsTheRisksOfApplicationsAsTextAndKeepsItsExitCode() throws Exception {
        agentReports();
        try (Nemcon first = application("web");
                Nemcon second = application("web");
                Nemcon mailer = application("mailer")) {
            for (Nemcon web : List.of(first, second)) {
                RiskRegistry.of(web.risks()).report(RiskKind.UNFORCED_COMMITS, "orders\033[2J\n", "fsync is off");
            }

            awaitStatus(
                    "Nothing is wrong.",
                    "APPLICATION PROCESSES STATUS RISK",
                    "web 2 refused unforced-commits:orders?[2J?",
                    "shop 1 - not reported",
                    "mailer 1 - no risks found");
            assertThat(said).contains(RiskKind.UNFORCED_COMMITS.consequence(), RiskKind.UNFORCED_COMMITS.remedy());
            assertThat(mailer.risks().list()).isEmpty();
            assertThat(run("status", "--check", "--output", "json")).isZero();
            assertThat(said)
                    .contains(
                            "\"risks\":[{\"id\":\"unforced-commits\",\"subject\":\"orders?[2J?\",\"status\":\"refused\",")
                    .contains(RiskKind.UNFORCED_COMMITS.remedy())
                    .contains("\"risks\":null", "\"risks\":[]");
        }
    }

    @Test
    void risksThatABusyNodeHasNotTakenAreSentAgain() throws Exception {
        agentReports();
        try (Nemcon web = application("web")) {
            awaitStatus("web 1 - no risks found");
            AtomicBoolean busy = new AtomicBoolean(true);
            node.trick(LedgerProtocol.CLIENT_VERSION, call -> {
                if (!busy.getAndSet(false)) {
                    return false;
                }
                call.fail(WireStatus.BUSY, "too many requests", "");
                return true;
            });

            RiskRegistry.of(web.risks()).report(RiskKind.UNFORCED_COMMITS, "orders", "fsync is off");

            awaitStatus("web 1 refused unforced-commits:orders");
            assertThat(busy).isFalse();
        }
    }

    @Test
    void statusKeepsItsExitCodeIfTheRisksCannotBeRead() throws Exception {
        agentReports();
        node.trick(LedgerProtocol.SESSION_CLIENTS, call -> {
            call.fail(WireStatus.BUSY, "too many requests", "");
            return true;
        });
        timeout = "2s";

        awaitStatus("Nothing is wrong.");

        assertThat(said).contains("The risks of the applications could not be read");
    }

    @Test
    void aRestoredDatabaseRefusesWork() throws Exception {
        agentReports();
        run("status", "--output", "json");
        assertThat(said).contains("\"refusingWork\":[]");

        node.report(IncidentKind.RESOURCE_SET_BACK, "", "its log ends earlier");

        assertThat(run("status", "--check")).isEqualTo(5);
        assertThat(said).contains("CRITICAL    Database orders refuses new work", "restored to an earlier state");
        run("status", "--output", "json");
        assertThat(said).contains("\"refusingWork\":[\"orders\"]");
    }

    @Test
    void anAreaIsNotHealthyWhileAnIncidentIsAboutIt() throws Exception {
        agentReports();
        Gtrid tx = node.committed(1);
        node.report(IncidentKind.FOREIGN_BRANCH, "theirs", "prepared");
        run("status", "--output", "json");
        assertThat(said).contains(area("TRANSACTIONS", "null"), area("DATABASES", "null"));

        node.report(IncidentKind.LOST_BRANCH, tx + "-cea6b13840ee1f1d00000000", "gone");
        run("status", "--output", "json");
        assertThat(said).contains(area("TRANSACTIONS", "\"CRITICAL\""), area("DATABASES", "null"));

        node.report(IncidentKind.RESOURCE_SET_BACK, "", "its log ends earlier");
        run("status", "--output", "json");
        assertThat(said).contains(area("DATABASES", "\"CRITICAL\""), area("LOCKS", "null"));
    }

    private static String area(String name, String severity) {
        return "{\"area\":\"" + name + "\",\"severity\":" + severity;
    }

    @Test
    void aDatabaseWhoseUndoLogIsDamagedRefusesWork() throws Exception {
        agentReports(AgentRules.faults(new AgentRules.Observation("", "", 0, 0, -1, -1, "", "", -1, "no trigger"))
                .toArray(String[]::new));

        run("status", "--output", "json");

        assertThat(said).contains("Database orders refuses new work", "\"refusingWork\":[\"orders\"]");
    }

    @Test
    void aDatabaseThatIsDownIsNamedOnceAndBeforeTheTransactionsThatWaitForIt() throws Exception {
        node.report(IncidentKind.FOREIGN_BRANCH, "other", "prepared for 900 s");
        for (int i = 1; i <= 9; i++) {
            node.committed(i);
        }
        agentReports(REFUSED, "this agent is active, but has not scanned the database for 2 min");

        assertThat(problemsAfter(Duration.ofMinutes(2)))
                .extracting(problem -> problem.severity() + " " + problem.summary())
                .containsExactly(
                        "CRITICAL Database orders is unreachable",
                        "CRITICAL 9 transactions are stuck",
                        "WARNING Prepared by another transaction manager");
    }

    @Test
    void anOutboxIsAProblemOfItsDatabaseUntilItsMessagesAreDelivered() throws Exception {
        agentReports();
        JdbcConnectionPool orders = JdbcConnectionPool.create("jdbc:h2:mem:checked_outbox", "sa", "");
        AtomicBoolean receiverUp = new AtomicBoolean();
        try (Nemcon nemcon = Nemcon.open(NemconConfig.group(node.endpoint()).name("mailer"));
                Connection open = orders.getConnection()) {
            nemcon.outbox(orders).alsoWithoutTransaction().send("mails", "anna", "hello");
            try (Statement statement = open.createStatement()) {
                statement.execute("UPDATE PUBLIC.NEMCON_OUTBOX SET written_at = written_at - 3600000");
            }
            try (OutboxDelivery delivery = OutboxDelivery.start(nemcon, "orders", orders, message -> {
                if (!receiverUp.get()) {
                    throw new IOException("no room");
                }
            })) {
                await().atMost(Duration.ofSeconds(30)).until(() -> run("status", "--check") == 5);
                assertThat(said).contains("CRITICAL    The outbox of orders is behind", "mailer");
                assertThat(run("resource", "show", "orders", "--check")).isEqualTo(5);
                assertThat(delivery.health().isHealthy()).isFalse();

                receiverUp.set(true);

                await().atMost(Duration.ofSeconds(20)).until(() -> run("resource", "list", "--check") == 0);
            }
        } finally {
            orders.dispose();
        }
    }

    /** Agents of the first release register like others, and never report. */
    @Test
    void anAgentThatNeverReportsIsAProblemOnceTheLeaderHasListenedLongEnough() throws Exception {
        assertThat(problemsAfter(Duration.ofMinutes(2))).as("a new leader").isEmpty();

        node.trick(LedgerProtocol.REPORT_HISTORY, call -> {
            call.reply(new Reply(0, new ReportHistory(120_000, List.of()).toBytes()).toBytes());
            return true;
        });

        assertThat(problemsAfter(Duration.ofMinutes(2)))
                .extracting(Problem::rule)
                .containsExactly(Rule.AGENT_SILENT);
    }

    @Test
    @Timeout(60)
    void theAgeOfALockGrowsWhileNothingIsWritten() throws Exception {
        LockName seats = new LockName("seats");
        node.request(node.app, 1, new LockCommand.Acquire(1, 0, List.of(LockWant.exclusive(seats)), true, 0, ""));

        long indexBefore;
        long grownMs;
        do {
            indexBefore = node.changes().index();
            long ageMs = Lookups.lock(client, seats).holders().get(0).ageMs();
            grownMs = Lookups.lock(client, seats).holders().get(0).ageMs() - ageMs;
        } while (grownMs == 0 || node.changes().index() != indexBefore);

        assertThat(grownMs).isPositive();
    }

    @Test
    void aGroupThatCannotBeReadIsNotCalledHealthy() {
        node.trick(LedgerProtocol.QUERY, call -> {
            call.fail(WireStatus.REFUSED, "not now", "");
            return true;
        });

        assertThat(run("status", "--check")).isEqualTo(5);
        assertThat(said).contains("Not everything could be checked", "not now");
    }

    @Test
    void anIncidentNamesTheDatabasesInWhichItsTransactionIsFinishedToo() throws Exception {
        Gtrid tx = node.gtrid(node.app, 1);
        List<DecidedBranch> branches = List.of(
                new DecidedBranch(OperatedNode.ORDERS, 0, Witness.NONE), new DecidedBranch(STOCK, 1, Witness.NONE));
        node.request(node.app, new SessionCommand.Decide(tx, Decision.COMMIT, Reason.NONE, branches));
        node.request(node.app, new SessionCommand.Finished(List.of(new FinishedBranch(BranchId.of(tx, STOCK, 1)))));
        long incident = node.report(
                IncidentKind.LOST_BRANCH,
                BranchId.of(tx, OperatedNode.ORDERS, 0).toString(),
                "gone");

        assertThat(run("incident", "show", String.valueOf(incident))).isZero();
        assertThat(said).contains("databases   orders, stock");
    }

    @Test
    void theConsolesNameOfATransactionIsUnderstood() throws Exception {
        Gtrid tx = node.committed(45);

        for (String name : List.of(node.app + "-45", node.app + " #45")) {
            assertThat(run("tx", "show", name)).isZero();
            assertThat(said).contains("tx          " + tx, "COMMITTING");
        }
        assertThat(run("tx", "show", node.app + "-0")).isEqualTo(2);
    }

    /** The console prints this advice. A dry run that is refused has still been understood. */
    @ParameterizedTest
    @EnumSource(IncidentKind.class)
    void everyCommandInTheAdviceForAnIncidentIsRun(IncidentKind kind) throws Exception {
        node.request(
                node.agent,
                new SessionCommand.RegisterAgent(OperatedNode.ORDERS, SessionCommand.RegisterAgent.HOLDS_BRANCHES));
        Gtrid tx = kind == IncidentKind.FORGOTTEN_BRANCH ? node.forgotten(1) : node.committed(1);
        boolean ofDatabase = kind == IncidentKind.RESOURCE_NOT_SCANNED || kind == IncidentKind.RESOURCE_SET_BACK;
        long incident = node.report(
                kind, ofDatabase ? "" : BranchId.of(tx, OperatedNode.ORDERS, 0).toString(), "seen");
        List<String> commands = Advice.whatToDo(Lookups.incident(client, incident)).stream()
                .filter(step -> step.startsWith("nemcon "))
                .toList();

        assertThat(commands).isNotEmpty();
        for (String command : commands) {
            boolean asksInATerminal = command.contains("incident resume");
            String options = asksInATerminal ? " --only-this-database --dry-run" : " --dry-run";
            int code = run((command.substring("nemcon ".length()) + options).split(" "));
            assertThat(code).as(said).isEqualTo(command.contains("resource remove") ? 1 : 0);
            assertThat(said).contains(asksInATerminal ? "would close" : "would be");
        }
    }

    @Test
    void theCommandThatSettlesAnUndoIsUnderstoodOnceItHasAUrl() throws Exception {
        String branch = BranchId.of(node.committed(1), OperatedNode.ORDERS, 0).toString();
        long incident = node.report(IncidentKind.HEURISTIC_COMMIT, branch, Answer.IncidentInfo.NOT_UNDONE + "row 5");

        assertThat(run("incident", "show", String.valueOf(incident))).isZero();
        String command = said.lines()
                .filter(line -> line.contains("nemcon undo"))
                .findFirst()
                .orElseThrow()
                .strip();
        assertThat(new CommandLine(new MainCommand())
                        .parseArgs(command.substring("nemcon ".length())
                                .replace("...", "jdbc:h2:mem:orders")
                                .split(" "))
                        .subcommand()
                        .subcommand()
                        .matchedOptionValue("--branch", ""))
                .isEqualTo(branch);
    }
}
