package io.nemcon.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Witness;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.harness.group.InProcessNode;
import io.nemcon.node.host.Host;
import io.nemcon.server.TmServer;
import io.nemcon.xa.NemconDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A person settles on the command line what an agent can't: a branch whose outcome the group has forgotten, and one
 * that a DBA committed by hand. With a node, an application's agent and PostgreSQL.
 */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
class OperatorEndToEndIT {

    private static final ResourceName ORDERS = new ResourceName("orders");

    @TempDir
    static Path folder;

    private static ServerDatabases databases;
    private static BankDatabase database;
    private static TmServer server;
    private static Nemcon nemcon;
    private static NemconDataSource orders;
    private static String node;
    private static GroupId group;
    private static SessionId session;

    private static NemconShell shell;

    @BeforeAll
    static void start() throws Exception {
        databases = ServerDatabases.start(folder, 20, DatabaseKind.POSTGRESQL, DatabaseKind.POSTGRESQL);
        database = databases.both().get(0);
        PlainSql.execute(database.plain(), "CREATE TABLE booking (id INT PRIMARY KEY)");
        node = FreePorts.address();
        server = InProcessNode.start(Host.real(), node, folder.resolve("node"));
        shell = NemconShell.json(node);
        nemcon = Nemcon.open(NemconConfig.group(node).name("shop").requestTimeout(Duration.ofSeconds(60)));
        BankLogin login = databases.login(database, "shop");
        orders = login.named(ORDERS.value()).dataSource(nemcon).build();
        group = ((Answer.Status) ask(new Query.Status())).group();
        session =
                ((Answer.Sessions) ask(new Query.Sessions())).sessions().get(0).session();
    }

    @AfterAll
    static void stop() {
        orders.close();
        nemcon.close();
        server.close();
        databases.close();
    }

    private static Answer ask(Query query) throws Exception {
        return nemcon.agentPort().query(query).get(60, TimeUnit.SECONDS);
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofSeconds(60));
    }

    private static int count(String sql) throws SQLException {
        return PlainSql.number(database.plain(), "SELECT count(*) FROM " + sql);
    }

    /** As an adapter would; returns the transaction id that proves the commit. */
    private static String prepare(BranchId branch, int booking) throws SQLException {
        try (Connection connection = database.plain().getConnection()) {
            connection.setAutoCommit(false);
            try (Statement statement = connection.createStatement()) {
                statement.execute("INSERT INTO booking VALUES (" + booking + ")");
                try (ResultSet xid = statement.executeQuery("SELECT pg_current_xact_id()::text")) {
                    xid.next();
                    String witness = xid.getString(1);
                    statement.execute("PREPARE TRANSACTION 'nemcon:" + branch + "'");
                    return witness;
                }
            }
        }
    }

    private static int prepared(BranchId branch) throws SQLException {
        return count("pg_prepared_xacts WHERE gid = 'nemcon:" + branch + "'");
    }

    private String incidentAbout(BranchId branch) {
        eventually()
                .untilAsserted(
                        () -> assertThat(shell.expect(0, "incident", "list")).contains(branch.toString()));
        return shell.incidents().get(0);
    }

    @Test
    void aForgottenBranchIsRolledBackWhenAPersonSaysSo() throws Exception {
        BranchId branch = BranchId.of(new Gtrid(group, 1, new SessionId(3), 1), ORDERS, 0);
        String tx = branch.gtrid().toString();
        prepare(branch, 1);
        String incident = incidentAbout(branch);
        assertThat(shell.expect(0, "tx", "list")).contains(tx, "FORGOTTEN");
        shell.expect(0, "tx", "resolve", tx, "rollback", "--reason", "no other branch", "--dry-run");
        assertThat(prepared(branch)).isEqualTo(1);
        shell.expect(0, "tx", "resolve", "nemcon:" + branch, "rollback", "--reason", "no other branch");
        eventually().until(() -> prepared(branch) == 0);
        assertThat(count("booking WHERE id = 1")).isZero();
        eventually()
                .untilAsserted(() -> assertThat(shell.expect(0, "incident", "show", incident))
                        .contains("\"closing\":{\"who\":", "no other branch"));
        assertThat(shell.expect(0, "tx", "list")).contains("\"transactions\":[]");
        shell.expect(1, "tx", "resolve", tx, "commit", "--reason", "changed my mind");
    }

    @Test
    void aForgottenBranchIsCommittedWhenAPersonSaysSo() throws Exception {
        BranchId branch = BranchId.of(new Gtrid(group, 1, new SessionId(3), 2), ORDERS, 0);
        prepare(branch, 2);
        incidentAbout(branch);
        shell.expect(0, "tx", "resolve", branch.gtrid().toString(), "commit", "--reason", "stock has it");
        eventually().until(() -> prepared(branch) == 0);
        assertThat(count("booking WHERE id = 2")).isEqualTo(1);
        eventually()
                .untilAsserted(() -> assertThat(shell.expect(0, "tx", "list")).contains("\"transactions\":[]"));
    }

    @Test
    void whatADbaCommittedAgainstTheDecisionIsAnIncidentUntilItIsClosed() throws Exception {
        Gtrid gtrid = new Gtrid(group, 1, session, 1_000_000);
        BranchId branch = BranchId.of(gtrid, ORDERS, 0);
        String witness = prepare(branch, 3);
        PlainSql.execute(database.plain(), "COMMIT PREPARED 'nemcon:" + branch + "'");
        nemcon.agentPort()
                .request(new SessionCommand.Decide(
                        gtrid,
                        Decision.ABORT,
                        Reason.VOTED_NO,
                        List.of(new DecidedBranch(ORDERS, 0, new Witness(witness)))))
                .get(60, TimeUnit.SECONDS);
        String incident = incidentAbout(branch);
        assertThat(shell.expect(0, "incident", "show", incident))
                .contains(
                        "HEURISTIC_COMMIT",
                        "commit marker '" + witness + "'",
                        "\"whatToDo\":[\"The other branches are rolled back");
        assertThat(shell.expect(0, "tx", "show", gtrid.toString()))
                .contains("\"outcome\":\"ABORTED\",\"reason\":\"VOTED_NO\"", "\"unfinished\":1", incident);
        shell.expect(5, "resource", "list", "--check");
        shell.expect(0, "incident", "close", incident, "--reason", "booking 3 deleted");
        assertThat(shell.expect(0, "tx", "show", gtrid.toString())).contains("\"unfinished\":0");
        assertThat(shell.expect(0, "incident", "list", "--closed")).contains("booking 3 deleted");
    }
}
