package io.nemcon.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.ResourceAddress;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.lock.DistributedLock;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.process.RunFolder;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.xa.DatabaseResourceAdapter;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A database in undo mode is put back to a copy of its files from before the last transfers; its redo log brings them
 * back, and lets work go on there.
 */
class LostTransfersIT extends EndToEnd {

    private static final int BEFORE = 5;
    private static final int AFTER = 12;

    private BankServer first;
    private String node = "";
    private BankLogin login;
    private Nemcon nemcon;
    private OneByOne banks;
    private final NemconShell shell = new NemconShell();

    @BeforeEach
    void start() throws Exception {
        ServerDatabases databases = teardown.add(ServerDatabases.start(folder, 20, kind(), DatabaseKind.POSTGRESQL));
        databases.create(10, 100);
        first = databases.servers().get(0);
        login = databases.login(first.bank(), "app");
        if (kind() == DatabaseKind.POSTGRESQL) { // as docs/operations/redo.md says
            PlainSql.execute(first.admin(), "GRANT SET ON PARAMETER session_replication_role TO " + login.user());
        }
        shell.expect(0, "undo", "install", "--url", login.url(), "--user", login.user(), "--all");
        node = startNode("node");
        nemcon = connect(node, "app");
        Nemcon beside = teardown.add(Nemcon.open(
                NemconConfig.group(node).name("beside").standingAgent().requestTimeout(Duration.ofSeconds(60))));
        copies(beside, "bank-a", login, Map.of("nemcon.mode", "undo"));
        BankLogin other = databases.login(databases.both().get(1), "app");
        shell.expect(0, "undo", "install", "--capture", "redo", "--url", other.url(), "--user", other.user(), "--all");
        copies(beside, "bank-b", other, Map.of());
        NemconDataSource bankA = teardown.add(login.dataSource(nemcon)
                .mode(Mode.UNDO)
                .maximumPoolSize(4)
                .pool(pool -> pool.setConnectionTimeout(2_000))
                .build());
        NemconDataSource bankB =
                teardown.add(other.dataSource(nemcon).maximumPoolSize(4).build());
        banks = new OneByOne(nemcon, bankA, bankB);
    }

    /** As a standalone agent does with its configuration. */
    private void copies(Nemcon agent, String resource, BankLogin database, Map<String, String> more) throws Exception {
        Map<String, String> properties = new HashMap<>(more);
        properties.put("nemcon.redo.folder", folder.resolve("redo").toString());
        ParticipantAgent.of(agent)
                .register(new DatabaseResourceAdapter()
                        .open(new ResourceAddress(
                                new ResourceName(resource),
                                database.url(),
                                database.user(),
                                database.password(),
                                properties)));
    }

    // A restored backup lacks transfers, as a replica may that takes over.
    @Test
    void transfersThatARestoredDatabaseLostAreDoneAgainAndItsIncidentIsClosed() throws Exception {
        DistributedLock job = nemcon.locks().lock("job");
        job.lock();
        banks.transfer(BEFORE);
        assertThat(job.isHeldByCurrentThread())
                .as("the lock after commits with a redo log")
                .isTrue();
        job.unlock();
        eventually().until(() -> inTheRedoLog() == BEFORE);
        eventually()
                .untilAsserted(() -> assertThat(shell.expect(
                                        0,
                                        "redo",
                                        "list",
                                        "--from",
                                        folder.resolve("redo").toString(),
                                        "--resource",
                                        "bank-b")
                                .lines())
                        .as("of the one with two-phase commit")
                        .hasSize(1 + BEFORE));
        eventually()
                .untilAsserted(() -> assertThat(shell.expect(0, "tx", "list", "--nodes", node, "--output", "json"))
                        .as("the agent reports them finished")
                        .contains("\"transactions\":[]"));
        Path data = data();
        first.lives().stop();
        copyTree(data, folder.resolve("copy"));
        first.lives().startAgain();
        eventually().until(banks::transferred);
        banks.transfer(AFTER - 1);
        eventually().until(() -> inTheRedoLog() == BEFORE + AFTER);
        String accounts = accounts();

        first.lives().crash();
        RunFolder.delete(data);
        copyTree(folder.resolve("copy"), data);
        first.lives().startAgain();
        eventually()
                .untilAsserted(
                        () -> assertThat(shell.expect(0, "incident", "list", "--nodes", node, "--output", "json"))
                                .contains("RESOURCE_SET_BACK", "\"resource\":\"bank-a\""));
        assertThat(accounts()).isNotEqualTo(accounts);

        List<String> page = commandsOfThePage();
        assertThat(page).hasSize(3);
        assertThat(asWritten(page.get(0))).as(shell.said()).isZero();
        assertThat(shell.said().lines().filter(line -> line.endsWith("missing")))
                .hasSize(AFTER);
        releaseHeldBranchesAfterARefused(page.get(2));
        assertThat(asWritten(page.get(1))).as(shell.said()).isZero();
        assertThat(shell.said()).contains("dry run: " + AFTER + " transactions with");
        assertThat(asWritten(page.get(2))).as(shell.said()).isZero();

        assertThat(shell.said())
                .contains(AFTER + " transactions with", "is closed: transactions can commit in bank-a again");
        assertThat(accounts()).isEqualTo(accounts);
        eventually().until(banks::transferred);
        assertThat(first.bank().money()).isEqualTo(10 * 100 - BEFORE - AFTER - 1);
        assertThat(redo("apply")).isZero();
        assertThat(shell.said())
                .containsPattern("(?m)^0 transactions with 0 rows replayed, 0 skipped because of conflicts, ");
        assertThat(redo("apply", "--gtrid", "00000000000000070000000100000000000000030000000000000001"))
                .isEqualTo(1);
        assertThat(shell.said()).contains("is not in the redo log");
    }

    /** An agent of an earlier release can't tell whether branches are held, so an operator has to say it. */
    private void releaseHeldBranchesAfterARefused(String replay) throws Exception {
        connect(node, "older")
                .agentPort()
                .request(new SessionCommand.RegisterAgent(new ResourceName("bank-a"), 1))
                .get();
        assertThat(asWritten(replay)).isEqualTo(1);
        assertThat(shell.said()).contains("nothing was replayed");
        NemconShell operator = NemconShell.json(node);
        operator.expect(
                0, "incident", "restored", operator.incidents().get(0), "--only-this-database", "--reason", "lost");
    }

    private static void copyTree(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path one : all.toList()) {
                Files.copy(one, to.resolve(from.relativize(one)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    /** The lines of docs/operations/redo.md that a person types. */
    private static List<String> commandsOfThePage() throws IOException {
        Path page = Path.of("../../../../docs/operations/redo.md");
        return Files.readAllLines(page).stream()
                .map(String::strip)
                .filter(line -> line.startsWith("./nemcon redo "))
                .toList();
    }

    /** With this test's names in the place of the page's. */
    private int asWritten(String command) {
        String here = command.replace("./nemcon redo ", "")
                .replace("--resource orders", "--resource bank-a")
                .replace("/var/lib/nemcon/redo", folder.resolve("redo").toString())
                .replace("jdbc:postgresql://db1/orders", login.url())
                .replace("--user owner", "--user " + login.user())
                .replace("tm1:7650", node);
        return shell.run(("redo " + here).split(" "));
    }

    private int inTheRedoLog() {
        return redo("list") == 0 ? (int) shell.said().lines().count() - 1 : 0;
    }

    private int redo(String command, String... more) {
        List<String> arguments = new ArrayList<>(List.of(
                "redo",
                command,
                "--from",
                folder.resolve("redo").toString(),
                "--resource",
                "bank-a",
                "--url",
                login.url(),
                "--user",
                login.user()));
        arguments.addAll(Arrays.asList(more));
        return shell.run(arguments.toArray(String[]::new));
    }

    DatabaseKind kind() {
        return DatabaseKind.POSTGRESQL;
    }

    Path data() throws SQLException {
        return Path.of(ask("show data_directory"));
    }

    String accounts() throws SQLException {
        return ask("select string_agg(a::text, ' ' order by id) from account a");
    }

    final String ask(String query) throws SQLException {
        return PlainSql.text(first.admin(), query);
    }
}
