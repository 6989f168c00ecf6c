package io.nemcon.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Witness;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.RunFolder;
import io.nemcon.harness.TransactionCalls;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.harness.group.AgentProcess;
import io.nemcon.harness.group.NodeFile;
import io.nemcon.harness.group.TmNodeProcess;
import io.nemcon.harness.group.WireEndpoints;
import io.nemcon.torture.indoubt.Balances;
import io.nemcon.torture.indoubt.InDoubtConfig;
import io.nemcon.torture.indoubt.InDoubtProcess;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All nodes lose their disks, and the group is formed anew from the copy of one node's folder, or from a backup. */
class RestoredGroupIT extends EndToEnd {

    private static final int BRANCHES = 20;
    private static final Pattern NAME = Pattern.compile("set group\\.name=(\\S+)");
    private static final Pattern FORGOTTEN = Pattern.compile("\"tx\":\"([0-9a-f]{56})\",\"outcome\":\"FORGOTTEN\"");

    private ServerDatabases databases;
    private String lost;
    private ChildProcess old;
    private InDoubtProcess app;

    /** Starts a group of one node, and an application that leaves transactions in doubt, some of them decided. */
    @BeforeEach
    void start() throws Exception {
        databases = startDatabases();
        databases.create(BRANCHES, Balances.EACH);
        WireEndpoint node = WireEndpoints.free(1).get(0);
        lost = node.toString();
        NodeFile.write(folder, "lost", node, List.of(node), "group.name=shop");
        old = start("lost", node);
        app = teardown.add(
                InDoubtProcess.start(new InDoubtConfig("app", lost, databases.logins("app"), BRANCHES), folder));
        app.decide();
    }

    // Agents carry out the decisions in the backup, and conclude nothing from what it lacks.
    @Test
    @Tag("release")
    void aRestoredGroupCarriesOutWhatWasDecidedAndAsksAPersonForTheRest() throws Exception {
        old.kill();
        app.kill();

        String endpoints = startRestored(folder.resolve("lost"), 3);
        teardown.add(AgentProcess.start("agent", endpoints, databases.logins("agent"), folder));
        await().atMost(TIMEOUT).until(() -> databases.prepared() == BRANCHES / 2);
        List<String> forgotten = awaitForgotten(endpoints, BRANCHES / 4);
        assertThat(databases.prepared()).as("none is rolled back on a guess").isEqualTo(BRANCHES / 2);

        for (String tx : forgotten) {
            new NemconShell()
                    .expect(0, "tx", "resolve", tx, "rollback", "--reason", "nobody was told", "--nodes", endpoints);
        }
        await().atMost(TIMEOUT).until(() -> databases.prepared() == 0);
        assertThat(Balances.areAsDecided(databases, BRANCHES)).isTrue();
        assertThat(incarnationOfANewTransaction(endpoints)).isEqualTo(2);
    }

    // What was committed after it is found prepared, and a person knows or finds out that it was committed.
    @Test
    void aGroupIsRestoredFromABackupThatWasSavedWhileItRan() throws Exception {
        Path backup = folder.resolve("daily.backup");
        new NemconShell("--nodes", lost).expect(0, "backup", "save", backup.toString(), "--reason", "daily");
        String late = committedLate(lost);
        old.kill();
        app.kill();
        RunFolder.delete(folder.resolve("lost"));

        String endpoints = startRestored(backup, 1);
        teardown.add(AgentProcess.start("agent", endpoints, databases.logins("agent"), folder));
        List<String> forgotten = awaitForgotten(endpoints, BRANCHES / 4 + 1);
        assertThat(forgotten).contains(late);
        await().atMost(TIMEOUT).until(() -> databases.prepared() == BRANCHES / 2 + 1);

        for (String tx : forgotten) {
            String decision = tx.equals(late) ? "commit" : "rollback";
            new NemconShell("--nodes", endpoints)
                    .expect(0, "tx", "resolve", tx, decision, "--reason", "so says the application's log");
        }
        await().atMost(TIMEOUT).until(() -> databases.prepared() == 0);
        assertThat(Balances.areAsDecided(databases, BRANCHES)).isTrue();
        assertThat(PlainSql.number(databases.both().get(0).plain(), "SELECT count(*) FROM late"))
                .isEqualTo(1);
        assertThat(new NemconShell("--nodes", endpoints).expect(0, "audit", "list", "--what", "tx resolve commit"))
                .contains("so says");
    }

    /** Commits a transaction of which one branch stays prepared. Returns its id. */
    private String committedLate(String endpoints) throws Exception {
        BankLogin login = databases.logins("late").get(0);
        ResourceName resource = new ResourceName(login.database());
        PlainSql.execute(databases.both().get(0).plain(), "CREATE TABLE late(id int)", "GRANT ALL ON late TO PUBLIC");
        try (Nemcon nemcon = Nemcon.open(NemconConfig.group(endpoints).name("late"));
                Connection connection = DriverManager.getConnection(
                        login.url() + "&preferQueryMode=simple", login.user(), login.password());
                Statement statement = connection.createStatement()) {
            Gtrid begun = TransactionCalls.newId(nemcon);
            Gtrid late = new Gtrid(begun.group(), begun.incarnation(), begun.session(), begun.sequence() + 1);
            statement.execute("BEGIN; INSERT INTO late VALUES (1); PREPARE TRANSACTION 'nemcon:"
                    + BranchId.of(late, resource, 1) + "'");
            Result decided = nemcon.agentPort()
                    .request(new SessionCommand.Decide(
                            late, Decision.COMMIT, Reason.NONE, List.of(new DecidedBranch(resource, 1, Witness.NONE))))
                    .join();
            assertThat(decided).isEqualTo(new Result.Decided(Outcome.COMMITTED, Reason.NONE));
            return late.toString();
        }
    }

    /** Waits until so many transactions wait for a person, and returns them. */
    private static List<String> awaitForgotten(String endpoints, int count) {
        List<String> forgotten = new ArrayList<>();
        await().atMost(TIMEOUT).untilAsserted(() -> {
            forgotten.clear();
            Matcher row = FORGOTTEN.matcher(
                    new NemconShell().expect(0, "tx", "list", "--nodes", endpoints, "--output", "json"));
            while (row.find()) {
                forgotten.add(row.group(1));
            }
            assertThat(forgotten).as("wait for a person").hasSize(count);
        });
        return forgotten;
    }

    private static int incarnationOfANewTransaction(String endpoints) throws Exception {
        try (Nemcon nemcon = Nemcon.open(NemconConfig.group(endpoints).name("later"))) {
            return TransactionCalls.newId(nemcon).incarnation();
        }
    }

    /** As docs/operations/group.md says it. Returns where the group is to be found. */
    private String startRestored(Path copy, int count) throws Exception {
        List<WireEndpoint> nodes = WireEndpoints.free(count);
        List<Path> configs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            configs.add(NodeFile.write(folder, "restored-" + i, nodes.get(i), nodes, "group.name=shop"));
        }
        String refusal = new NemconShell()
                .expect(1, "server", "--config", configs.get(0).toString(), "--restore-from", copy.toString());
        Matcher name = NAME.matcher(refusal);
        assertThat(name.find()).as(refusal).isTrue();
        for (int i = 0; i < count; i++) {
            NodeFile.write(folder, "restored-" + i, nodes.get(i), nodes, "group.name=" + name.group(1));
        }
        assertThat(new NemconShell()
                        .expect(1, "server", "--config", configs.get(0).toString()))
                .as("a node that was not restored yet")
                .contains("first start this node with --restore-from");
        for (Path config : configs) {
            assertThat(new NemconShell()
                            .expect(0, "server", "--config", config.toString(), "--restore-from", copy.toString()))
                    .contains("incarnation 2, " + BRANCHES / 4 + " decided transactions to finish");
        }
        for (int i = 0; i < count; i++) {
            start("restored-" + i, nodes.get(i));
        }
        return WireEndpoints.join(nodes);
    }

    private ChildProcess start(String name, WireEndpoint endpoint) throws IOException {
        return teardown.add(TmNodeProcess.start(folder, name, endpoint).process());
    }
}
