package io.nemcon.cli.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.daemon.OperatedNode;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import io.nemcon.wire.WireCall;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WirePeer;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.WireService;
import io.nemcon.wire.WireStatus;
import io.nemcon.wire.server.WireServer;
import io.nemcon.wire.server.WireServerConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The operator's commands: arguments, output and exit codes. */
class OperatorCommandsTest {

    private static final String WHY = "stock shows no trace of it";

    @TempDir
    Path folder;

    private OperatedNode node;
    private String nodes = "";
    private final Terminal terminal = new Terminal();
    private String out = "";
    private String err = "";

    @BeforeEach
    void start() throws Exception {
        node = new OperatedNode(folder.resolve("log"), WireSecurity.none());
        nodes = node.endpoint();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private int run(String... arguments) {
        int code = terminal.type(nodes, arguments);
        out = terminal.out;
        err = terminal.err;
        return code;
    }

    @Test
    void servicesAreListedShownAndWatched() throws Exception {
        assertThat(run("service", "show", "cart")).isEqualTo(1);
        assertThat(err).contains("service cart has no registered instance");
        node.register("cart", "10.0.0.1:80", Health.UP);
        node.register("cart", "10.0.0.2:80", Health.DOWN);
        node.register("search", "10.0.0.3:80", Health.DOWN);
        assertThat(run("service", "list")).isZero();
        assertThat(out.lines().skip(1))
                .containsExactly("2          1   0        cart", "1          0   0        search");
        assertThat(run("service", "list", "ca", "--check")).isZero();
        assertThat(run("service", "list", "--check")).isEqualTo(5);
        assertThat(run("service", "show", "cart")).isZero();
        assertThat(out).contains("UP      100     -     session", "10.0.0.2:80");
        assertThat(run("service", "show", "cart", "--output", "json")).isZero();
        assertThat(out).contains("\"id\":\"10.0.0.1:80\",\"address\":\"10.0.0.1:80\",\"health\":\"UP\"");

        assertThat(run("service", "watch", "--for", "1", "ca", "--prefix", "--output", "json"))
                .isZero();
        assertThat(out.lines())
                .singleElement()
                .asString()
                .contains("\"event\":\"state\",\"instances\":[{\"service\":\"cart\"")
                .doesNotContain("search");
        assertThat(run("service", "watch", "--for", "1")).isZero();
        assertThat(out).contains("3 instances", "cart/10.0.0.2:80  DOWN  at 10.0.0.2:80");

        assertThat(run("service", "remove", "cart", "10.0.0.2:80", "--reason", "its host is gone"))
                .as("it could remove a later registration")
                .isEqualTo(1);
        String since = err.strip().replaceFirst(".*'since' as ", "");
        assertThat(run("service", "remove", "cart", "10.0.0.2:80", "--since", since, "--reason", "its host is gone"))
                .isZero();
        assertThat(run("service", "show", "cart")).isZero();
        assertThat(out).contains("PROTOCOL", "CREDENTIAL", "nemcon").doesNotContain("10.0.0.2:80");
    }

    /** Nodes send something every second only. */
    @Test
    void aWatchTakesNoNodeForGoneBetweenItsMessages() {
        int tries = 0;
        while (run("service", "watch", "--for", "1", "--timeout", "300ms") != 0) {
            assertThat(++tries).as(err).isLessThan(20); // on a busy machine even the first message may be late
        }
        assertThat(out).contains("0 instances");
    }

    private static String times(String json) {
        return json.replaceAll("\"20[0-9T:.-]+Z\"", "T");
    }

    @Test
    void aForgottenTransactionIsListedShownAndDecidedAndItsIncidentClosesWithTheAgentsReport() throws Exception {
        Gtrid tx = node.forgotten(1);
        long incident = node.reportForgotten(tx);
        assertThat(run("tx", "list")).isZero();
        assertThat(out.lines().skip(1))
                .singleElement()
                .asString()
                .matches(tx + "  FORGOTTEN  \\d+ m?s  1/1   -      orders");
        assertThat(run("tx", "show", tx.toString())).isZero();
        assertThat(out)
                .contains("state       NEEDS_OPERATOR", "which the group does not know", "1 reported as prepared:")
                .contains("orders  " + tx + "-", "incident    " + incident + ", open: FORGOTTEN_BRANCH of orders");
        assertThat(run("incident", "show", String.valueOf(incident))).isZero();
        assertThat(out).contains("nemcon tx resolve " + tx + " rollback --reason \"...\"");

        assertThat(run("tx", "resolve", tx.toString(), "rollback", "--reason", WHY, "--who", "ann", "--dry-run"))
                .isZero();
        assertThat(out)
                .contains("would be ABORT; nothing was changed")
                .contains("orders: will be rolled back by agent agent at db1");
        assertThat(run("tx", "show", tx.toString())).isZero();
        assertThat(out).contains("state       NEEDS_OPERATOR");

        assertThat(run("tx", "resolve", tx.toString(), "rollback", "--reason", WHY, "--who", "ann"))
                .isZero();
        assertThat(out).contains("decision    ABORT, final", "orders: will be rolled back by agent agent at db1");
        assertThat(run("tx", "show", tx.toString())).isZero();
        assertThat(out).contains("state       ROLLING_BACK", "resolved    ABORT by ann, 20", ": " + WHY);
        node.finished(tx);
        assertThat(run("tx", "list")).isZero();
        assertThat(out.lines()).hasSize(1);
        assertThat(run("incident", "list", "--closed")).isZero();
        assertThat(out).containsPattern(incident + " +FORGOTTEN_BRANCH +orders").contains("ann  " + WHY);
    }

    @Test
    void whatIsDecidedIsRefusedInWords() throws Exception {
        Gtrid tx = node.committed(1);
        assertThat(run("tx", "resolve", tx + "-cea6b13840ee1f1d00000000", "rollback", "--reason", "stuck"))
                .isEqualTo(1);
        assertThat(err).startsWith("nemcon tx resolve: refused: tx " + tx + " is decided: COMMITTED");
        assertThat(out).isEmpty();
        assertThat(run("tx", "resolve", tx.toString(), "rollback", "--reason", "stuck", "--dry-run"))
                .isEqualTo(1);
        assertThat(err).contains("would be refused: tx " + tx + " is decided: COMMITTED");
        assertThat(run("tx", "resolve", tx.toString(), "rollback", "--reason", "stuck", "--output", "json"))
                .isEqualTo(1);
        assertThat(out)
                .startsWith("{\"decision\":\"ABORT\",\"dryRun\":false,\"accepted\":false,\"refusal\":\"tx " + tx);
    }

    @Test
    void aPendingTransactionCanOnlyBeRolledBack() throws Exception {
        Gtrid tx = node.gtrid(node.app, 5);
        assertThat(run("tx", "show", tx.toString())).isZero();
        assertThat(out)
                .contains("state       UNKNOWN", "owner       shop, session " + node.app + ", alive")
                .contains("Only its application knows");
        assertThat(run("tx", "resolve", tx.toString(), "commit", "--reason", "slow"))
                .isEqualTo(1);
        assertThat(err).contains("only that session knows the branches and can commit; you can roll it back");
        assertThat(run("tx", "resolve", tx.toString(), "rollback", "--reason", "slow"))
                .isZero();
        assertThat(out).contains("none are known to the group");
        assertThat(run("tx", "show", tx.toString())).isZero();
        assertThat(out).contains("ROLLED_BACK", "an operator decided");
    }

    @Test
    void anIncidentIsListedShownAndClosedAndItsBranchIsFinished() throws Exception {
        Gtrid tx = node.committed(1);
        String branch = tx + "-cea6b13840ee1f1d00000000";
        long incident = node.report(
                IncidentKind.HEURISTIC_ROLLBACK,
                branch,
                "decided COMMIT, and the database rolled it back: witness '731'");
        node.report(IncidentKind.HEURISTIC_ROLLBACK, branch, "again");
        String id = String.valueOf(incident);
        assertThat(run("incident", "list", "--check")).isEqualTo(5);
        assertThat(out)
                .contains("INCIDENT  KIND")
                .containsPattern(id + " +HEURISTIC_ROLLBACK  orders +\\d+ m?s +\\d+ m?s +2 +decided COMMIT, and");
        assertThat(run("incident", "show", id)).isZero();
        assertThat(out)
                .contains(
                        "incident    " + id + ", open",
                        "somebody rolled the branch back by" + " hand",
                        "2 reports",
                        branch)
                .contains("nemcon incident close " + id);
        assertThat(run("incident", "close", id, "--reason", "booked by hand", "--dry-run"))
                .isZero();
        assertThat(out).contains("would be    closed");
        assertThat(run("incident", "close", id, "--reason", "booked by hand", "--who", "ann"))
                .isZero();
        assertThat(out).contains("is          closed; its branch counts as finished");
        assertThat(run("tx", "list")).isZero();
        assertThat(out.lines()).hasSize(1);
        assertThat(run("incident", "list", "--check")).isZero();
        assertThat(run("incident", "show", id)).isZero();
        assertThat(out).contains("by ann: booked by hand").doesNotContain("what to do");
        assertThat(run("incident", "close", id, "--reason", "another", "--who", "bob"))
                .isEqualTo(1);
        assertThat(err).contains("was closed before, by ann: booked by hand");
    }

    @Test
    void anOperatorSaysWhatWasRestoredAndDecidesAHeldBranch() throws Exception {
        Gtrid tx = node.committed(1);
        String restore = String.valueOf(node.report(IncidentKind.RESOURCE_SET_BACK, "", "older"));
        long held = node.report(
                IncidentKind.FORGOTTEN_BRANCH, tx + "-cea6b13840ee1f1d00000000", IncidentInfo.HELD + "prepared again");

        assertThat(run("incident", "show", restore)).isZero();
        assertThat(out).contains("nemcon incident resume " + restore);
        assertThat(run("incident", "show", String.valueOf(held))).isZero();
        assertThat(out).contains("a restore has brought this branch back", "nemcon tx resolve " + tx + " rollback");
        assertThat(run("incident", "restored", restore, "--reason", WHY)).isEqualTo(2);
        assertThat(run("incident", "restored", restore, "--only-this-database", "--several-databases", "--reason", WHY))
                .isEqualTo(2);
        assertThat(run("incident", "restored", "4711", "--several-databases", "--reason", WHY))
                .isEqualTo(1);
        assertThat(run("incident", "restored", restore, "--several-databases", "--reason", WHY, "--dry-run"))
                .isZero();
        assertThat(run("tx", "resolve", tx.toString(), "rollback", "--reason", WHY))
                .isEqualTo(1);
        assertThat(err).contains("First say what was restored");

        assertThat(run("incident", "restored", restore, "--several-databases", "--reason", WHY))
                .isZero();
        assertThat(out).contains("recorded; decide each held branch");
        assertThat(run("tx", "resolve", tx.toString(), "rollback", "--reason", WHY))
                .isZero();
        assertThat(run("audit", "list", "--long")).isZero();
        assertThat(out).contains("incident restored", "several databases were restored");
    }

    @Test
    void oneCommandDecidesTheHeldTransactionsAndClosesAllIncidentsOfALoss() throws Exception {
        Gtrid held = node.committed(1);
        String branch = "-cea6b13840ee1f1d00000000";
        String loss = String.valueOf(node.report(
                IncidentKind.RESOURCE_SET_BACK, "", "older" + IncidentInfo.COMPLETE_UNTIL + "2020-05-31T07:30:00Z"));
        long heldIncident =
                node.report(IncidentKind.FORGOTTEN_BRANCH, held + branch, IncidentInfo.HELD + "prepared again");
        long lost = node.report(IncidentKind.LOST_BRANCH, node.committed(2) + branch, "gone");
        long unrelated = node.report(IncidentKind.FOREIGN_BRANCH, "theirs", "prepared");

        assertThat(run("incident", "resume", loss, "--reason", WHY)).isEqualTo(2);
        assertThat(out).contains("has all commits up to 2020-05-31T07:30:00Z", "incident " + lost, held.toString());
        assertThat(err).contains("--only-this-database or --several-databases");
        assertThat(run("incident", "resume", String.valueOf(lost), "--only-this-database", "--reason", WHY))
                .isEqualTo(1);
        assertThat(run(
                        "incident",
                        "resume",
                        loss,
                        "--only-this-database",
                        "--commit",
                        held.toString(),
                        "--reason",
                        WHY))
                .isEqualTo(2);
        assertThat(run("incident", "resume", loss, "--only-this-database", "--dry-run", "--reason", WHY))
                .isZero();
        assertThat(out).contains("would close " + lost + ", " + loss);
        String seen = lost + "," + heldIncident;
        assertThat(run("incident", "resume", loss, "--only-this-database", "--reason", WHY))
                .isEqualTo(1);
        assertThat(err).contains("branches that you have not named", seen);
        assertThat(run("incident", "resume", loss, "--only-this-database", "--seen", "" + lost, "--reason", WHY))
                .isEqualTo(1);
        assertThat(run("incident", "resume", loss, "--several-databases", "--seen", seen, "--reason", WHY))
                .isEqualTo(1);
        assertThat(err).contains("1 held transaction has to be committed or rolled back first");

        assertThat(run(
                        "incident",
                        "resume",
                        loss,
                        "--several-databases",
                        "--seen",
                        seen,
                        "--rollback",
                        held.toString(),
                        "--reason",
                        WHY))
                .as(() -> err)
                .isZero();

        assertThat(run("incident", "list", "--output", "json")).isZero();
        assertThat(Pattern.compile("\"incident\":(\\d+)")
                        .matcher(out)
                        .results()
                        .map(found -> Long.valueOf(found.group(1))))
                .as("an agent has yet to roll the held branch back")
                .containsExactly(heldIncident, unrelated);
        assertThat(run("incident", "resume", loss, "--several-databases", "--reason", WHY))
                .as("a repetition after a lost answer")
                .isZero();
    }

    @Test
    void anOperatorChoosesWhatFollowsALoss() throws Exception {
        node.committed(1);
        assertThat(run("resource", "on-loss", "orders")).isZero();
        assertThat(out).contains("suspend:");
        assertThat(run("resource", "on-loss", "orders", "continue")).isEqualTo(2);
        assertThat(run("resource", "on-loss", "orders", "perhaps", "--reason", WHY))
                .isEqualTo(2);
        assertThat(run("resource", "on-loss", "typo", "continue", "--reason", WHY))
                .isEqualTo(1);

        assertThat(run("resource", "on-loss", "orders", "continue", "--reason", WHY))
                .isZero();

        assertThat(run("resource", "on-loss", "orders", "--output", "json")).isZero();
        assertThat(out).contains("\"onLoss\":\"continue\"");
    }

    @Test
    void aLedgerFolderKeepsItsVersionAndNoOtherFolderIsMadeALedger() throws Exception {
        Path ledger = folder.resolve("ledger");
        assertThat(run("incident", "list", "--ledger", ledger.toString())).isEqualTo(1);
        assertThat(err).contains("there is no ledger in " + ledger);
        assertThat(ledger).doesNotExist();
        LedgerNodeConfig released = LedgerNodeConfig.embedded()
                .withVersions(new LedgerVersions(LedgerVersions.OLDEST_PEER, LedgerVersions.OURS.neededBy()));
        startAndStop(released, ledger);

        for (String listed : List.of("incident", "tx", "resource", "audit")) {
            assertThat(run(listed, "list", "--ledger", ledger.toString()))
                    .as(() -> err)
                    .isZero();
        }
        assertThat(run("resource", "list", "--check", "--ledger", ledger.toString()))
                .as(() -> err)
                .isZero();
        assertThat(run("resource", "on-loss", "orders", "continue", "--reason", WHY, "--ledger", ledger.toString()))
                .isEqualTo(1);
        assertThat(err).contains("needs version 15");

        startAndStop(released, ledger);
    }

    private static void startAndStop(LedgerNodeConfig config, Path ledger) throws Exception {
        try (LedgerNode embedded =
                new LedgerNode(Host.real(), config, new LocalLog(LocalLogConfig.of(ledger)), cause -> {})) {
            embedded.start();
            embedded.leading().get(30, TimeUnit.SECONDS);
        }
    }

    @Test
    void programsGetTheSameAsJson() throws Exception {
        Gtrid tx = node.forgotten(1);
        long incident = node.reportForgotten(tx);
        assertThat(run("incident", "list", "--output", "json")).isZero();
        String json = times(out.strip());
        assertThat(json)
                .startsWith("{\"incidents\":[{\"incident\":" + incident
                        + ",\"kind\":\"FORGOTTEN_BRANCH\",\"resource\":\"orders\",\"branch\":\"" + tx
                        + "-cea6b13840ee1f1d00000000\",\"tx\":\"" + tx
                        + "\",\"evidence\":\"prepared for 600 s\",\"openedAt\":T,\"lastSeenAt\":T,\"reports\":1,"
                        + "\"closing\":null,\"meaning\":\"")
                .endsWith("],\"more\":false,\"next\":null}");
        assertThat(run("tx", "list", "--output", "json")).isZero();
        assertThat(times(out.strip()))
                .startsWith("{\"transactions\":[{\"tx\":\"" + tx
                        + "\",\"outcome\":\"FORGOTTEN\",\"reason\":\"NONE\",\"since\":T,"
                        + "\"owner\":{\"session\":\"s3\",\"name\":null,\"alive\":false},\"branches\":1,\"unfinished\":1,"
                        + "\"resources\":[\"orders\"],\"place\":" + incident + ",\"state\":\"NEEDS_OPERATOR\"")
                .endsWith("}],\"more\":false,\"next\":null,\"unscanned\":[],\"warning\":null}");
        assertThat(run("tx", "resolve", tx.toString(), "commit", "--reason", WHY, "--who", "ann", "--output", "json"))
                .isZero();
        assertThat(times(out))
                .startsWith("{\"decision\":\"COMMIT\",\"dryRun\":false,\"accepted\":true,\"refusal\":null,"
                        + "\"transaction\":{\"tx\":\"" + tx + "\",\"outcome\":\"COMMITTED\"")
                .contains("\"left\":[{\"resource\":\"orders\",\"branch\":\"" + tx)
                .contains(
                        "\"resolution\":{\"decision\":\"COMMIT\",\"who\":\"ann\",\"reason\":\"" + WHY + "\",\"at\":T}");
        assertThat(run("resource", "list", "--output", "json")).isZero();
        assertThat(times(out.strip()))
                .isEqualTo("{\"resources\":[{\"resource\":\"orders\",\"activeAgent\":{\"session\":\"" + node.agent
                        + "\",\"name\":\"agent at db1\",\"kind\":\"AGENT\"},\"standbyAgents\":[],\"agents\":1,"
                        + "\"lastFullScanAt\":null,\"scanWanted\":true,\"unfinished\":1,\"oldestUnfinishedSince\":T,"
                        + "\"incidentsOpen\":1,\"report\":null}],"
                        + "\"more\":false,\"next\":null}");
    }

    @Test
    void resourcesAreListedWithTheirAgents() throws Exception {
        node.committed(1);
        assertThat(run("resource", "list", "--check")).isZero();
        assertThat(out).containsPattern("agent at db1 +0 +not needed yet +- +1 +\\d+ m?s +0 +orders");
        assertThat(run("resource", "show", "orders", "--check")).isZero();
        assertThat(out)
                .contains(
                        "active      agent at db1, agent session " + node.agent,
                        "1 branch of a decided transaction, the oldest decided ");
        assertThat(run("resource", "show", "stock")).isEqualTo(1);
        assertThat(err).contains("there is no resource stock");
        node.reportForgotten(node.forgotten(1));
        assertThat(run("resource", "list", "--check")).isEqualTo(5);
        assertThat(run("resource", "show", "orders", "--check")).isEqualTo(5);
        assertThat(run("resource", "show", "orders")).isZero();
    }

    /** Outcomes are kept until each database was looked through, so one that is gone for good has to go here too. */
    @Test
    void aDatabaseThatIsGoneForGoodIsRemovedOnceNobodyUsesItAndWhatIsLeftIsSettled() throws Exception {
        node.committed(1);
        String[] remove = {"resource", "remove", "orders", "--reason", "merged into stock", "--who", "ann"};
        assertThat(run(remove)).isEqualTo(1);
        assertThat(err).contains("refused: resource orders is in use", "'agent at db1'");
        node.endAgent();
        assertThat(run(remove)).isEqualTo(1);
        assertThat(err).contains("refused: resource orders has 1 unfinished branch of");
        assertThat(run("audit", "list", "--output", "json")).isZero();
        assertThat(out).contains("in use by 1 session,");
        assertThat(run("resource", "remove", "orders", "--reason", "merged", "--settled", "--dry-run"))
                .isZero();
        assertThat(out).contains("would be    removed", "1 branch counts as finished");
        assertThat(run("resource", "show", "orders")).isZero();
        assertThat(run("resource", "remove", "orders", "--reason", "merged", "--settled"))
                .isEqualTo(1);
        assertThat(err).contains("give 'left' as 1");
        assertThat(run(
                        "resource",
                        "remove",
                        "orders",
                        "--reason",
                        "merged",
                        "--settled",
                        "--left",
                        "1",
                        "--output",
                        "json"))
                .isZero();
        assertThat(out)
                .startsWith(
                        "{\"dryRun\":false,\"accepted\":true,\"refusal\":null,\"resource\":{\"resource\":\"orders\"");
        assertThat(run("tx", "list")).isZero();
        assertThat(out.lines()).hasSize(1);
        assertThat(run(remove)).isEqualTo(1);
        assertThat(err).contains("there is no resource orders: no agent registered it, or it was removed");
    }

    @Test
    void aLongListComesInPages() throws Exception {
        for (int i = 1; i <= 3; i++) {
            node.committed(i);
        }
        assertThat(run("tx", "list", "--limit", "2")).isZero();
        assertThat(out.lines()).hasSize(3);
        assertThat(err).contains("more rows follow; for the next page: --after ");
        String after = err.strip().substring(err.strip().lastIndexOf(' ') + 1);
        assertThat(run("tx", "list", "--limit", "2", "--after", after)).isZero();
        assertThat(out.lines()).hasSize(2);
        assertThat(out).contains(node.gtrid(node.app, 3).toString());
        assertThat(err).isEmpty();
        assertThat(run("tx", "list", "--limit", "1001")).isEqualTo(2);
        assertThat(err).contains("must be between 1 and 1000");
    }

    /** What others named their branches is shown without what would move the terminal's cursor. */
    @Test
    void namesOfOthersDoNotReachTheTerminalAsTheyAre() throws Exception {
        long incident = node.report(IncidentKind.FOREIGN_BRANCH, "evil\u001b[2J\nname", "prepared for 900 s\u0007");
        assertThat(run("incident", "list")).isZero();
        assertThat(out.codePoints().filter(Character::isISOControl)).containsOnly((int) '\n');
        assertThat(run("incident", "show", String.valueOf(incident))).isZero();
        assertThat(out).contains("evil?[2J?name");
    }

    @Test
    void wrongUsageExitsWith2AndNamesWhatIsWrong() {
        assertThat(run("tx", "show", "17")).isEqualTo(2);
        assertThat(err).contains("'17' is not a transaction id", "56 hexadecimal digits");
        String tx = node.forgotten(1).toString();
        assertThat(run("tx", "resolve", tx, "rollback")).isEqualTo(2);
        assertThat(err).contains("--reason");
        assertThat(run("tx", "resolve", tx, "undo", "--reason", WHY)).isEqualTo(2);
        assertThat(err).contains("undo", "commit", "rollback");
        assertThat(run("tx", "resolve", tx, "rollback", "--reason", "x".repeat(501)))
                .isEqualTo(2);
        assertThat(err).contains("501 characters, but the limit is 500");
        assertThat(run("incident", "close", "1", "--reason", "\n")).isEqualTo(2);
        assertThat(err).contains("the reason is empty");
        assertThat(run("incident", "show", "8")).isEqualTo(1);
        assertThat(err).contains("there is no incident 8", "nemcon incident list");
    }

    @Test
    void nobodyThereExitsWith3AndSaysWhoWasAsked() throws Exception {
        int nobody = FreePorts.find(1).get(0);
        nodes = "127.0.0.1:" + nobody;
        assertThat(run("tx", "list", "--timeout", "400")).isEqualTo(3);
        assertThat(err).contains("no leader answered within 400 ms", "127.0.0.1:" + nobody, "nemcon status");
        String tx = node.forgotten(1).toString();
        assertThat(run("tx", "resolve", tx, "rollback", "--reason", WHY, "--timeout", "400"))
                .isEqualTo(3);
        nodes = "127.0.0.1:" + nobody + "," + node.endpoint();
        assertThat(run("tx", "list")).isZero();
    }

    /** A node that only knows who leads. */
    private record Follower(String leader) implements WireService {

        @Override
        public int number() {
            return LedgerProtocol.SERVICE;
        }

        @Override
        public void peerOpened(WirePeer peer) {}

        @Override
        public void peerClosed(WirePeer peer) {}

        @Override
        public void handle(WireCall call) {
            call.fail(WireStatus.NOT_LEADER, "this node does not lead", leader);
        }
    }

    @Test
    void aFollowersHintLeadsToTheLeader() {
        try (WireServer follower = new WireServer(
                new WireServerConfig("follower", "127.0.0.1", 0, "", WireSecurity.none(), WireLimits.defaults()),
                List.of(new Follower(node.endpoint())))) {
            follower.start();
            nodes = "127.0.0.1:" + follower.port();
            assertThat(run("resource", "show", "orders")).isZero();
            assertThat(out).contains("agent at db1");
        }
    }

    /** The answer is lost and the request is asked again: it changes nothing, and the answer is the same. */
    @Test
    void aLostAnswerIsSettledByAskingAgain() throws Exception {
        Gtrid tx = node.forgotten(1);
        node.reportForgotten(tx);
        AtomicInteger calls = new AtomicInteger();
        node.trick(LedgerProtocol.PROPOSE, call -> {
            if (calls.incrementAndGet() > 1) {
                return false;
            }
            call.fail(WireStatus.UNKNOWN_OUTCOME, "the entry may be in the log", "");
            return true;
        });
        assertThat(run("tx", "resolve", tx.toString(), "commit", "--reason", WHY))
                .isZero();
        assertThat(calls).hasValue(2);
    }

    @Test
    void anAnswerThatNeverComesExitsWith4AndSaysWhatTellsMore() throws Exception {
        Gtrid tx = node.forgotten(1);
        long incident = node.reportForgotten(tx);
        node.trick(LedgerProtocol.PROPOSE, call -> {
            call.fail(WireStatus.UNKNOWN_OUTCOME, "the entry may be in the log", "");
            return true;
        });
        assertThat(run("tx", "resolve", tx.toString(), "commit", "--reason", WHY, "--timeout", "400"))
                .isEqualTo(4);
        assertThat(err)
                .contains(
                        "tx " + tx + ": no answer within 400 ms, so the change may or may not have been made",
                        "check with 'nemcon tx show " + tx + "'");
        assertThat(run("incident", "close", String.valueOf(incident), "--reason", WHY, "--timeout", "400"))
                .isEqualTo(4);
        assertThat(err)
                .contains(
                        "incident " + incident + ": no answer within 400 ms, so the change may or may not have been"
                                + " made",
                        "nemcon incident show " + incident);
    }

    @Test
    void aFileThatCannotBeUsedIsToldInWords() {
        assertThat(run("tx", "list", "--secret-file", "nothing")).isEqualTo(2);
        assertThat(err).contains("--secret-file nothing can't be read: there is no such file");
        assertThat(run("tx", "list", "--trust", "pom.xml")).isEqualTo(2);
        assertThat(err).contains("trust file pom.xml is not usable").doesNotContain("\tat ");
    }

    @Test
    void whoDoesNotKnowTheSecretIsRefused() throws Exception {
        Path right = Files.writeString(folder.resolve("right"), "correct horse battery");
        Path wrong = Files.writeString(folder.resolve("wrong"), "wrong horse battery");
        WireSecurity secured = new WireSecurity(null, null, null, false, Files.readString(right));
        try (OperatedNode guarded = new OperatedNode(folder.resolve("guarded"), secured)) {
            nodes = guarded.endpoint();
            assertThat(run("tx", "list", "--secret-file", right.toString())).isZero();
            assertThat(run("tx", "list", "--secret-file", wrong.toString())).isEqualTo(1);
            assertThat(err).contains(guarded.endpoint() + ": the node refused", "secret");
            assertThat(run("tx", "list", "--timeout", "2s")).isEqualTo(1);
        }
    }
}
