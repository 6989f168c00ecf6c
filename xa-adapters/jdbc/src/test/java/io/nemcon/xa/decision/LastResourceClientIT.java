package io.nemcon.xa.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.Result;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.fixtures.proxy.FaultProxy.Fault;
import io.nemcon.fixtures.proxy.RequestCounter;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.TestPostgres;
import io.nemcon.xa.undo.Undo;
import jakarta.transaction.UserTransaction;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests transactions of a real client over two PostgreSQL databases, one of which is the last resource. */
class LastResourceClientIT {

    private static final List<String> DATABASES = List.of("orders", "stock");
    private static final int TRANSACTIONS = 50;
    private static final String UPDATE = "update item set pieces = pieces - 1 where id = 1";

    @TempDir
    private Path folder;

    @BeforeEach
    void createDatabases() throws SQLException {
        for (String database : DATABASES) {
            TestPostgres.resetDatabase(database);
            TestPostgres.execute(
                    TestPostgres.ownerUrl(database, TestPostgres.port()),
                    "drop schema if exists nemcon_tx cascade",
                    "create table item (id int primary key, pieces int)",
                    "insert into item values (1, 1000)");
        }
    }

    private static void decrementPieces(NemconDataSource source) throws SQLException {
        execute(source, UPDATE);
    }

    private static void execute(NemconDataSource source, String sql) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static String queryPieces(String database) throws SQLException {
        return TestPostgres.selectValue(
                TestPostgres.ownerUrl(database, TestPostgres.port()), "select pieces from item");
    }

    private static NemconDataSource openDataSource(Nemcon nemcon, String name, int port) throws SQLException {
        return openDataSource(nemcon, name, port, Mode.TWO_PHASE);
    }

    private static NemconDataSource openDataSource(Nemcon nemcon, String name, int port, Mode mode)
            throws SQLException {
        return NemconDataSource.builder(nemcon, name)
                .mode(mode)
                .url(TestPostgres.ownerUrl(name, port))
                .maximumPoolSize(1)
                .pool(pool -> pool.setKeepaliveTime(0))
                .build();
    }

    /**
     * Counts the messages on the application's own connections. PREPARE, COMMIT PREPARED and the last resource's COMMIT
     * each force the server's log once, so there are three forced writes instead of four, and none in the coordinator.
     */
    @Test
    void lastResourceCommitSendsOneMessageFewerThanTwoPhaseCommit() throws Exception {
        int withLastResource = countDatabaseMessages(DecidedBy.AUTO);
        int withTwoPhase = countDatabaseMessages(DecidedBy.GROUP);

        assertThat(withTwoPhase)
                .as("two updates, two PREPARE, two COMMIT PREPARED")
                .isEqualTo(6 * TRANSACTIONS);
        assertThat(withLastResource)
                .as("two updates, PREPARE, the decision with its COMMIT, COMMIT PREPARED")
                .isEqualTo(5 * TRANSACTIONS);
        assertThat(queryPieces("orders")).isEqualTo(queryPieces("stock"));
    }

    private int countDatabaseMessages(DecidedBy decidedBy) throws Exception {
        try (FaultProxy proxy = FaultProxy.start(TestPostgres.port())) {
            // Once a second, a step of the commit counter borrows the connection between two transactions.
            RequestCounter requests = RequestCounter.startingWithAndPausingAt(UPDATE, "counter", proxy);
            return countDatabaseMessages(decidedBy, proxy.port(), requests);
        }
    }

    private int countDatabaseMessages(DecidedBy decidedBy, int port, RequestCounter requests) throws Exception {
        try (Nemcon nemcon = Nemcon.open(
                        NemconConfig.embedded(folder.resolve(decidedBy.name())).decidedBy(decidedBy));
                NemconDataSource orders = openDataSource(nemcon, "orders", port);
                NemconDataSource stock = openDataSource(nemcon, "stock", port)) {
            UserTransaction tx = nemcon.userTransaction();
            int first = 0;
            for (int i = 0; i <= TRANSACTIONS; i++) {
                tx.begin();
                decrementPieces(orders);
                decrementPieces(stock);
                tx.commit();
                first = i == 0 ? requests.count() : first;
            }
            return requests.count() - first;
        }
    }

    /**
     * Simulates an application that stalls after the last resource's commit and loses the response. Meanwhile agents
     * report the commit to the coordinator and remove its decision row.
     */
    @Test
    void commitWithLostResponseAndPurgedDecisionRowGetsOutcomeFromCoordinator() throws Exception {
        try (FaultProxy toOrders = FaultProxy.start(TestPostgres.port());
                Nemcon nemcon = Nemcon.open(NemconConfig.embedded(folder));
                NemconDataSource orders = openDataSource(nemcon, "orders", toOrders.port());
                NemconDataSource stock = openDataSource(nemcon, "stock", TestPostgres.port())) {
            UserTransaction tx = nemcon.userTransaction();
            tx.begin();
            decrementPieces(orders);
            decrementPieces(stock);
            tx.commit();

            toOrders.strikeAndCutOff("nemcon_decision (gtrid", Fault.CUT_BEFORE_ANSWER);
            FutureTask<Result> agents = new FutureTask<>(() -> {
                toOrders.awaitAnswered();
                String url = TestPostgres.ownerUrl("orders", TestPostgres.port());
                Gtrid decided = Gtrid.parse(TestPostgres.selectValue(
                        url, "select max(gtrid) from nemcon_tx.nemcon_decision where outcome = 'C'"));
                Result result = nemcon.agentPort()
                        .request(new DeciderCommand.Settled(orders.name(), List.of(decided), List.of()))
                        .get();
                TestPostgres.execute(url, "delete from nemcon_tx.nemcon_decision where outcome = 'C'");
                toOrders.unreachable(false);
                return result;
            });
            new Thread(agents, "agents").start();
            tx.begin();
            decrementPieces(orders);
            decrementPieces(stock);
            tx.commit();

            assertThat(agents.get()).isEqualTo(new Result.Done());
            assertThat(queryPieces("orders")).isEqualTo("998");
            assertThat(queryPieces("stock")).isEqualTo("998");
        }
    }

    /**
     * The other branches are committed because the last resource has committed, so a crash must not undo that commit.
     */
    @Test
    void lastResourceCommitIsForcedToDiskEvenIfSynchronousCommitIsOff() throws Exception {
        assertThat(commitWithSynchronousCommitOff(Mode.TWO_PHASE))
                .as("one is decided by its commit, the other one is prepared")
                .containsExactlyInAnyOrder("on", "off");
    }

    @Test
    void undoModePhaseOneIsForcedToDiskEvenIfSynchronousCommitIsOff() throws Exception {
        assertThat(commitWithSynchronousCommitOff(Mode.UNDO)).containsExactly("on", "on");
    }

    /**
     * Commits with synchronous_commit off by default, and returns the setting's value at the end of each branch's
     * transaction.
     */
    private List<String> commitWithSynchronousCommitOff(Mode mode) throws Exception {
        for (String database : DATABASES) {
            String url = TestPostgres.ownerUrl(database, TestPostgres.port());
            if (mode == Mode.UNDO) {
                Undo.in(url, TestPostgres.OWNER, "").install("item");
            }
            TestPostgres.execute(
                    url,
                    "create sequence forced",
                    "create function note() returns trigger language plpgsql as $$ begin perform setval('forced',"
                            + " case current_setting('synchronous_commit') when 'off' then 1 else 2 end);"
                            + " return null; end $$",
                    "create constraint trigger at_the_end after update on item deferrable initially deferred"
                            + " for each row execute function note()",
                    "alter database " + database + " set synchronous_commit = off");
        }
        try (Nemcon nemcon = Nemcon.open(NemconConfig.embedded(folder));
                NemconDataSource orders = openDataSource(nemcon, "orders", TestPostgres.port(), mode);
                NemconDataSource stock = openDataSource(nemcon, "stock", TestPostgres.port(), mode)) {
            nemcon.userTransaction().begin();
            decrementPieces(orders);
            decrementPieces(stock);
            nemcon.userTransaction().commit();
            return List.of(recordedSynchronousCommitSetting("orders"), recordedSynchronousCommitSetting("stock"));
        } finally {
            for (String database : DATABASES) {
                String url = TestPostgres.ownerUrl(database, TestPostgres.port());
                TestPostgres.execute(url, "alter database " + database + " reset synchronous_commit");
                if (mode == Mode.UNDO) {
                    Undo.in(url, TestPostgres.OWNER, "").uninstall();
                }
            }
        }
    }

    private static String recordedSynchronousCommitSetting(String database) throws SQLException {
        String last = TestPostgres.selectValue(
                TestPostgres.ownerUrl(database, TestPostgres.port()), "select last_value from forced");
        return last.equals("2") ? "on" : "off";
    }

    @Test
    void plainDataSourceCommitsAndRollsBackTogetherWithTwoPhaseDatabases() throws Exception {
        JdbcDataSource plainDataSource = new JdbcDataSource();
        plainDataSource.setURL("jdbc:h2:mem:beside;DB_CLOSE_DELAY=-1");
        try (Connection connection = plainDataSource.getConnection();
                Statement statement = connection.createStatement();
                Nemcon nemcon = Nemcon.open(NemconConfig.embedded(folder).decidedBy(DecidedBy.AUTO));
                NemconDataSource orders = NemconDataSource.builder(nemcon, "orders")
                        .dataSource(plainDataSource)
                        .build();
                NemconDataSource stock = openDataSource(nemcon, "stock", TestPostgres.port());
                NemconDataSource files = NemconDataSource.builder(nemcon, "files")
                        .url("jdbc:h2:mem:files")
                        .build()) {
            execute(files, "create table item (id int primary key, pieces int)");
            execute(files, "insert into item values (1, 1000)");
            statement.execute("create table item (id int primary key, pieces int)");
            statement.execute("insert into item values (1, 1000)");
            UserTransaction tx = nemcon.userTransaction();
            tx.begin();
            decrementPieces(orders);
            decrementPieces(stock);
            decrementPieces(files);
            tx.commit();
            tx.begin();
            decrementPieces(orders);
            decrementPieces(stock);
            decrementPieces(files);
            tx.rollback();

            assertThat(queryPieces("stock")).isEqualTo("999");
            await().untilAsserted(() -> assertThat(queryString(statement, "select pieces from item"))
                    .isEqualTo("999"));
            orders.close();
            assertThat(queryString(statement, "select count(*) from nemcon_decision"))
                    .as("the session's own row")
                    .isEqualTo("1");
            statement.execute("shutdown");
        }
    }

    private static String queryString(Statement statement, String query) throws SQLException {
        try (var rows = statement.executeQuery(query)) {
            rows.next();
            return rows.getString(1);
        }
    }
}
