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

/** Transactions of a real client over two PostgreSQL databases, of which one decides. */
class DecidedByDatabasesIT {

    private static final List<String> DATABASES = List.of("orders", "stock");
    private static final int TRANSACTIONS = 50;
    private static final String UPDATE = "update item set pieces = pieces - 1 where id = 1";

    @TempDir
    private Path folder;

    @BeforeEach
    void createDatabases() throws SQLException {
        for (String database : DATABASES) {
            TestPostgres.empty(database);
            TestPostgres.execute(
                    TestPostgres.ownerUrl(database, TestPostgres.port()),
                    "drop schema if exists nemcon_tx cascade",
                    "create table item (id int primary key, pieces int)",
                    "insert into item values (1, 1000)");
        }
    }

    private static void take(NemconDataSource source) throws SQLException {
        execute(source, UPDATE);
    }

    private static void execute(NemconDataSource source, String sql) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static String pieces(String database) throws SQLException {
        return TestPostgres.ask(TestPostgres.ownerUrl(database, TestPostgres.port()), "select pieces from item");
    }

    private static NemconDataSource open(Nemcon nemcon, String name, int port) throws SQLException {
        return open(nemcon, name, port, Mode.TWO_PHASE);
    }

    private static NemconDataSource open(Nemcon nemcon, String name, int port, Mode mode) throws SQLException {
        return NemconDataSource.builder(nemcon, name)
                .mode(mode)
                .url(TestPostgres.ownerUrl(name, port))
                .maximumPoolSize(1)
                .pool(pool -> pool.setKeepaliveTime(0))
                .build();
    }

    /**
     * Counted are the messages of the application's own connections. PREPARE, COMMIT PREPARED and the COMMIT that
     * decides force the server's log once each, so there are three of these in place of four, and none of the group.
     */
    @Test
    void aTransactionCostsOneMessageAndOneForcedWriteLessThanTwoPhases() throws Exception {
        int byDatabases = messagesOf(DecidedBy.AUTO);
        int byGroup = messagesOf(DecidedBy.GROUP);

        assertThat(byGroup).as("two updates, two PREPARE, two COMMIT PREPARED").isEqualTo(6 * TRANSACTIONS);
        assertThat(byDatabases)
                .as("two updates, PREPARE, the decision with its COMMIT, COMMIT PREPARED")
                .isEqualTo(5 * TRANSACTIONS);
        assertThat(pieces("orders")).isEqualTo(pieces("stock"));
    }

    private int messagesOf(DecidedBy who) throws Exception {
        try (FaultProxy proxy = FaultProxy.start(TestPostgres.port())) {
            return messagesOf(who, proxy.port(), RequestCounter.startingWith(UPDATE, proxy));
        }
    }

    private int messagesOf(DecidedBy who, int port, RequestCounter requests) throws Exception {
        try (Nemcon nemcon = Nemcon.open(
                        NemconConfig.embedded(folder.resolve(who.name())).decidedBy(who));
                NemconDataSource orders = open(nemcon, "orders", port);
                NemconDataSource stock = open(nemcon, "stock", port)) {
            UserTransaction tx = nemcon.userTransaction();
            int first = 0;
            for (int i = 0; i <= TRANSACTIONS; i++) {
                tx.begin();
                take(orders);
                take(stock);
                tx.commit();
                first = i == 0 ? requests.count() : first;
            }
            return requests.count() - first;
        }
    }

    /**
     * As where the process stood still after the decision, and lost the answer: agents have carried it out, told the
     * group and removed its record.
     */
    @Test
    void aDecisionWithoutAnswerAndRecordIsToldAsTheGroupKnowsIt() throws Exception {
        try (FaultProxy toOrders = FaultProxy.start(TestPostgres.port());
                Nemcon nemcon = Nemcon.open(NemconConfig.embedded(folder));
                NemconDataSource orders = open(nemcon, "orders", toOrders.port());
                NemconDataSource stock = open(nemcon, "stock", TestPostgres.port())) {
            UserTransaction tx = nemcon.userTransaction();
            tx.begin();
            take(orders);
            take(stock);
            tx.commit();

            toOrders.strikeAndCutOff("nemcon_decision (gtrid", Fault.CUT_BEFORE_ANSWER);
            FutureTask<Result> agents = new FutureTask<>(() -> {
                toOrders.awaitAnswered();
                String url = TestPostgres.ownerUrl("orders", TestPostgres.port());
                Gtrid decided = Gtrid.parse(
                        TestPostgres.ask(url, "select max(gtrid) from nemcon_tx.nemcon_decision where outcome = 'C'"));
                Result told = nemcon.agentPort()
                        .request(new DeciderCommand.Settled(orders.name(), List.of(decided), List.of()))
                        .get();
                TestPostgres.execute(url, "delete from nemcon_tx.nemcon_decision where outcome = 'C'");
                toOrders.unreachable(false);
                return told;
            });
            new Thread(agents, "agents").start();
            tx.begin();
            take(orders);
            take(stock);
            tx.commit();

            assertThat(agents.get()).isEqualTo(new Result.Done());
            assertThat(pieces("orders")).isEqualTo("998");
            assertThat(pieces("stock")).isEqualTo("998");
        }
    }

    /** The others are committed on its word, which a crash must not take back. */
    @Test
    void aDecisionIsForcedToDiskWhereOtherCommitsAreNot() throws Exception {
        assertThat(commitWithoutForcing(Mode.TWO_PHASE))
                .as("one is decided by its commit, the other one is prepared")
                .containsExactlyInAnyOrder("on", "off");
    }

    @Test
    void soIsAVoteInUndoMode() throws Exception {
        assertThat(commitWithoutForcing(Mode.UNDO)).containsExactly("on", "on");
    }

    /** Commits where synchronous_commit is off, and returns what it was at the end of each branch's transaction. */
    private List<String> commitWithoutForcing(Mode mode) throws Exception {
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
                NemconDataSource orders = open(nemcon, "orders", TestPostgres.port(), mode);
                NemconDataSource stock = open(nemcon, "stock", TestPostgres.port(), mode)) {
            nemcon.userTransaction().begin();
            take(orders);
            take(stock);
            nemcon.userTransaction().commit();
            return List.of(forced("orders"), forced("stock"));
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

    private static String forced(String database) throws SQLException {
        String last =
                TestPostgres.ask(TestPostgres.ownerUrl(database, TestPostgres.port()), "select last_value from forced");
        return last.equals("2") ? "on" : "off";
    }

    @Test
    void anApplicationsOwnDataSourceStandsBesideDatabasesThatPrepare() throws Exception {
        JdbcDataSource own = new JdbcDataSource();
        own.setURL("jdbc:h2:mem:beside;DB_CLOSE_DELAY=-1");
        try (Connection connection = own.getConnection();
                Statement statement = connection.createStatement();
                Nemcon nemcon = Nemcon.open(NemconConfig.embedded(folder).decidedBy(DecidedBy.AUTO));
                NemconDataSource orders = NemconDataSource.builder(nemcon, "orders")
                        .dataSource(own)
                        .build();
                NemconDataSource stock = open(nemcon, "stock", TestPostgres.port());
                NemconDataSource files = NemconDataSource.builder(nemcon, "files")
                        .url("jdbc:h2:mem:files")
                        .build()) {
            execute(files, "create table item (id int primary key, pieces int)");
            execute(files, "insert into item values (1, 1000)");
            statement.execute("create table item (id int primary key, pieces int)");
            statement.execute("insert into item values (1, 1000)");
            UserTransaction tx = nemcon.userTransaction();
            tx.begin();
            take(orders);
            take(stock);
            take(files);
            tx.commit();
            tx.begin();
            take(orders);
            take(stock);
            take(files);
            tx.rollback();

            assertThat(pieces("stock")).isEqualTo("999");
            await().untilAsserted(() ->
                    assertThat(rows(statement, "select pieces from item")).isEqualTo("999"));
            orders.close();
            assertThat(rows(statement, "select count(*) from nemcon_decision"))
                    .as("the session's own row")
                    .isEqualTo("1");
            statement.execute("shutdown");
        }
    }

    private static String rows(Statement statement, String query) throws SQLException {
        try (var rows = statement.executeQuery(query)) {
            rows.next();
            return rows.getString(1);
        }
    }
}
