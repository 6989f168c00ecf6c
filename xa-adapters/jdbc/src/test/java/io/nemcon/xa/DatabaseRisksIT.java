package io.nemcon.xa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.agent.ParticipantAgent;
import io.nemcon.client.ListedRisks;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.core.id.ResourceName;
import io.nemcon.fixtures.database.InnoDbServer;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.doctor.Doctor;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.TestMariaDb;
import io.nemcon.xa.testkit.TestMySql;
import io.nemcon.xa.testkit.TestPostgres;
import io.nemcon.xa.undo.Undo;
import jakarta.transaction.RollbackException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import javax.sql.XAConnection;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

/** Provokes each risk of a database server. */
class DatabaseRisksIT {

    private static final String DATABASE = "risks";

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    @TempDir
    private Path folder;

    @AfterEach
    void closeAll() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    private <T extends AutoCloseable> T keep(T closeable) {
        opened.push(closeable);
        return closeable;
    }

    private NemconConfig config(RiskPolicy policy) {
        return NemconConfig.embedded(folder.resolve("ledger")).risks(policy);
    }

    private static NemconDataSourceBuilder orders(Nemcon nemcon) {
        return NemconDataSource.builder(nemcon, "orders").maximumPoolSize(2);
    }

    /** Opens a client that has another resource already. */
    private Nemcon openBesideOther(RiskPolicy policy) {
        Nemcon nemcon = Nemcon.open(config(policy));
        RiskRegistry.of(nemcon.risks()).expectResource("other");
        return nemcon;
    }

    /**
     * Beside another resource the start is refused, and nothing is registered. With warnings it starts, and has only
     * this risk. Alone it starts without a risk.
     */
    private void assertRisk(RiskKind kind, String detail, UnaryOperator<NemconDataSourceBuilder> setUp)
            throws SQLException {
        assertRefused(kind, detail, setUp);
        try (Nemcon nemcon = openBesideOther(RiskPolicy.WARN);
                NemconDataSource orders = setUp.apply(orders(nemcon)).build()) {
            assertThat(PlainSql.number(orders, "select 1")).isOne();
            assertThat(nemcon.risks().needingAttention()).extracting(Risk::kind).containsExactly(kind);
        }
        try (Nemcon nemcon = Nemcon.open(config(RiskPolicy.REFUSE));
                NemconDataSource orders = setUp.apply(orders(nemcon)).build()) {
            assertThat(PlainSql.number(orders, "select 1")).isOne();
            assertThat(nemcon.risks().needingAttention()).isEmpty();
        }
    }

    private void assertRefused(RiskKind kind, String detail, UnaryOperator<NemconDataSourceBuilder> setUp) {
        try (Nemcon nemcon = openBesideOther(RiskPolicy.REFUSE)) {
            assertThatThrownBy(() -> setUp.apply(orders(nemcon)).build())
                    .isInstanceOf(RiskRefusedException.class)
                    .hasMessageContainingAll(kind.id() + ":orders", detail);
            assertThat(ParticipantAgent.of(nemcon).vitals()).isEmpty();
        }
    }

    private void assertNoRisk(UnaryOperator<NemconDataSourceBuilder> setUp) throws SQLException {
        try (Nemcon nemcon = openBesideOther(RiskPolicy.REFUSE);
                NemconDataSource orders = setUp.apply(orders(nemcon)).build()) {
            assertThat(PlainSql.number(orders, "select 1")).isOne();
            assertThat(ListedRisks.of(nemcon)).isEmpty();
        }
    }

    private static void awaitNote(Nemcon nemcon, RiskKind kind, String detail) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(ListedRisks.of(nemcon)).anySatisfy(risk -> {
                    assertThat(risk.key()).isEqualTo(kind.id() + ":orders");
                    assertThat(risk.status()).isEqualTo(Risk.Status.NOTE);
                    assertThat(risk.detail()).contains(detail);
                }));
    }

    private String postgresWithoutFsync() throws SQLException {
        String url = TestPostgres.createOwnerRole(keep(PostgresServer.builder()
                .setting("fsync", "off")
                .setting("max_prepared_transactions", "64")
                .start()));
        TestPostgres.execute(url, "create table item (id int primary key)");
        return url;
    }

    private static String postgres() throws SQLException {
        TestPostgres.resetDatabase(DATABASE);
        String url = TestPostgres.ownerUrl(DATABASE, TestPostgres.port());
        TestPostgres.executeAsSuperuser(
                url, "drop schema if exists nemcon, nemcon_settled, nemcon_ledger, nemcon_tx cascade");
        TestPostgres.execute(url, "create table item (id int primary key)");
        return url;
    }

    private static String mariaDb() throws SQLException {
        TestMariaDb.recreateDatabase(DATABASE);
        String url = TestMariaDb.url(DATABASE, TestMariaDb.port());
        TestMariaDb.execute(url, "create table item (id int primary key)");
        return url;
    }

    private static UnaryOperator<NemconDataSourceBuilder> mySql() throws SQLException {
        TestMySql.resetDatabase(DATABASE);
        return builder -> builder.url(TestMySql.url(DATABASE, TestMySql.port()))
                .user(TestMySql.USER)
                .password(TestMySql.PASSWORD);
    }

    private NemconDataSource stock(Nemcon nemcon) throws SQLException {
        NemconDataSource stock = keep(NemconDataSource.builder(nemcon, "stock")
                .url("jdbc:h2:" + folder.resolve("stock"))
                .build());
        PlainSql.execute(stock, "create table item (id int primary key)");
        return stock;
    }

    private static void insertInBoth(Nemcon nemcon, NemconDataSource orders, NemconDataSource stock, int id)
            throws Exception {
        nemcon.userTransaction().begin();
        try {
            PlainSql.execute(stock, "insert into item values (" + id + ")");
            PlainSql.execute(orders, "insert into item values (" + id + ")");
        } catch (SQLException e) {
            nemcon.userTransaction().rollback();
            throw e;
        }
        nemcon.userTransaction().commit();
    }

    @Test
    void postgresWithoutFsyncInEveryMode() throws Exception {
        String url = postgresWithoutFsync();
        assertRisk(RiskKind.UNFORCED_COMMITS, "fsync is off", builder -> builder.url(url));
        assertRisk(
                RiskKind.UNFORCED_COMMITS,
                "fsync is off",
                builder -> builder.url(url).mode(Mode.LOCAL));
        assertNoRisk(builder -> builder.url(url).property(AdapterSettings.DISPOSABLE, "true"));
        Undo.in(url, null, null).installAll();
        assertRisk(
                RiskKind.UNFORCED_COMMITS,
                "fsync is off",
                builder -> builder.url(url).mode(Mode.UNDO));

        Duration timeout = Duration.ofSeconds(5);
        AdapterSettings settings =
                new AdapterSettings(new ResourceName("orders"), url, null, null, Map.of(), timeout, timeout, false);
        assertThat(Doctor.examine(settings).findings())
                .extracting(Finding::risk)
                .contains(RiskKind.UNFORCED_COMMITS);
    }

    @Test
    void theOnlyDatabaseNeedsNoFsyncUntilATransactionHasAnotherParticipant() throws Exception {
        String url = postgresWithoutFsync();
        Nemcon nemcon = keep(Nemcon.open(config(RiskPolicy.REFUSE)));
        NemconDataSource orders = keep(orders(nemcon).url(url).build());
        LockingTransaction transaction = nemcon.userTransaction();

        transaction.begin();
        PlainSql.execute(orders, "insert into item values (1)");
        assertThatThrownBy(nemcon.propagation()::current).isInstanceOf(RiskRefusedException.class);
        assertThatThrownBy(transaction::commit).isInstanceOf(RollbackException.class);

        JdbcDataSource other = new JdbcDataSource();
        other.setURL("jdbc:h2:mem:");
        XAConnection enlisted = other.getXAConnection();
        keep(enlisted::close);
        enlisted.getConnection();
        transaction.begin();
        PlainSql.execute(orders, "insert into item values (2)");
        nemcon.transactionManager().getTransaction().enlistResource(enlisted.getXAResource());
        assertThatThrownBy(transaction::commit)
                .isInstanceOf(RollbackException.class)
                .hasCauseInstanceOf(RiskRefusedException.class);

        assertThatThrownBy(() -> stock(nemcon))
                .isInstanceOf(RiskRefusedException.class)
                .hasMessageContaining("unforced-commits:orders");

        transaction.begin();
        transaction.lock("item");
        PlainSql.execute(orders, "insert into item values (3)");
        transaction.commit();
        assertThat(PlainSql.number(orders, "select sum(id) from item")).isEqualTo(3);
    }

    @Test
    void postgresWithoutSynchronousCommitsIsNoRiskBecauseVotesAndDecisionsAreForced() throws Exception {
        String url = postgres() + "&options=-c%20synchronous_commit=off";
        assertNoRisk(builder -> builder.url(url));
        assertNoRisk(builder -> builder.url(url).mode(Mode.LOCAL));
    }

    @Test
    void innoDbThatDoesNotFlushItsLogStartsOnceThatIsFixed() throws Exception {
        String url = mariaDb();
        AutoCloseable fix = keep(() -> TestMariaDb.execute(url, "set global innodb_flush_log_at_trx_commit = 1"));
        TestMariaDb.execute(url, "set global innodb_flush_log_at_trx_commit = 2");
        assertRisk(RiskKind.UNFORCED_COMMITS, "innodb_flush_log_at_trx_commit", builder -> builder.url(url));
        assertRisk(
                RiskKind.UNFORCED_COMMITS,
                "innodb_flush_log_at_trx_commit",
                builder -> builder.url(url).mode(Mode.LOCAL));

        Nemcon nemcon = keep(Nemcon.open(config(RiskPolicy.REFUSE)));
        NemconDataSource stock = stock(nemcon);
        assertThatThrownBy(() -> orders(nemcon).url(url).build()).isInstanceOf(RiskRefusedException.class);
        fix.close();
        insertInBoth(nemcon, keep(orders(nemcon).url(url).build()), stock, 1);
        assertThat(ListedRisks.of(nemcon)).isEmpty();
    }

    @Test
    void anH2FileHasItsDecisionWhenTheCommitReturns() throws Exception {
        String url = "jdbc:h2:" + folder.resolve("orders");
        Nemcon nemcon = keep(Nemcon.open(config(RiskPolicy.REFUSE)));
        NemconDataSource orders = keep(orders(nemcon).url(url).mode(Mode.LOCAL).build());
        NemconDataSource stock = stock(nemcon);
        PlainSql.execute(orders, "create table item (id int primary key)");
        String delay = "select max(setting_value) from information_schema.settings where setting_name = 'WRITE_DELAY'";
        assertThat(PlainSql.text(orders, delay)).isEqualTo("500");

        insertInBoth(nemcon, orders, stock, 1);
        Files.copy(folder.resolve("orders.mv.db"), folder.resolve("crashed.mv.db"));

        JdbcDataSource crashed = new JdbcDataSource();
        crashed.setURL("jdbc:h2:" + folder.resolve("crashed"));
        assertThat(PlainSql.number(crashed, "select count(*) from item")).isOne();
        assertThat(PlainSql.text(orders, delay)).isEqualTo("0");
        assertThat(ListedRisks.of(nemcon)).isEmpty();
    }

    @Test
    void anH2FileWhoseUserMayNotSwitchTheDelayOff() throws Exception {
        JdbcDataSource owner = new JdbcDataSource();
        owner.setURL("jdbc:h2:" + folder.resolve("orders"));
        PlainSql.execute(owner, "create user app password ''");
        PlainSql.execute(owner, "grant alter any schema to app");

        assertRisk(
                RiskKind.UNFORCED_COMMITS,
                "ALTER USER APP ADMIN TRUE",
                builder -> builder.url(owner.getURL()).user("app").mode(Mode.LOCAL));
    }

    @Test
    void aDatabaseThatIsDownIsNotCheckedUntilItStarts() throws Exception {
        String url = "jdbc:h2:" + folder.resolve("orders");
        Nemcon nemcon = keep(Nemcon.open(config(RiskPolicy.REFUSE)));
        assertThatThrownBy(() -> orders(nemcon).url(url + ";IFEXISTS=TRUE").build())
                .isInstanceOf(SQLException.class);
        assertThat(ListedRisks.of(nemcon)).extracting(Risk::status).containsExactly(Risk.Status.NOT_CHECKED);

        keep(orders(nemcon).url(url).build());
        assertThat(ListedRisks.of(nemcon)).isEmpty();
    }

    @Test
    void aSecondDataSourceOfTheSameNameDoesNotStopTheFirst() throws Exception {
        String url = postgres();
        Nemcon nemcon = keep(Nemcon.open(config(RiskPolicy.REFUSE)));
        NemconDataSource orders = keep(orders(nemcon).url(url).build());
        String unforced = postgresWithoutFsync();
        assertThatThrownBy(() -> orders(nemcon).url(unforced).build()).hasMessageContaining("registered already");

        insertInBoth(nemcon, orders, stock(nemcon), 1);
        assertThat(ListedRisks.of(nemcon)).isEmpty();
    }

    @Test
    void aLastResourceWithAStandbyIsANoteUntilThatIsGone() throws Exception {
        String url = postgres();
        AutoCloseable dropStandby = keep(() -> TestPostgres.executeAsSuperuser(
                url, "select pg_drop_replication_slot(slot_name) from pg_replication_slots where slot_name = 'risks'"));
        TestPostgres.executeAsSuperuser(url, "select pg_create_physical_replication_slot('risks')");
        assertNoRisk(builder -> builder.url(url));

        Nemcon nemcon = keep(Nemcon.open(config(RiskPolicy.REFUSE)));
        NemconDataSource orders = keep(orders(nemcon).url(url).mode(Mode.LOCAL).build());
        NemconDataSource stock = stock(nemcon);
        awaitNote(nemcon, RiskKind.UNSAFE_LAST_RESOURCE, "asynchronous standby");
        insertInBoth(nemcon, orders, stock, 0);

        dropStandby.close();
        AtomicInteger ids = new AtomicInteger();
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            insertInBoth(nemcon, orders, stock, ids.incrementAndGet());
            assertThat(ListedRisks.of(nemcon)).isEmpty();
        });
    }

    @Test
    void theGroupDecidesForAManagedPostgresWhoseStandbyDoesNotShow() throws Exception {
        String url = postgres();
        keep(() -> TestPostgres.executeAsSuperuser(url, "drop role if exists rds_superuser"));
        TestPostgres.executeAsSuperuser(url, "create role rds_superuser");
        Nemcon nemcon = keep(Nemcon.open(config(RiskPolicy.REFUSE)));
        NemconDataSource orders = keep(orders(nemcon).url(url).build());

        insertInBoth(nemcon, orders, stock(nemcon), 1);

        assertThat(PlainSql.number(orders, "select count(*) from pg_tables where tablename = 'nemcon_decision'"))
                .isZero();
        assertThat(PlainSql.number(orders, "select count(*) from item")).isOne();
        assertThat(ListedRisks.of(nemcon)).isEmpty();
    }

    @Test
    void aDecisionTableOfAnEarlierRelease() throws Exception {
        String url = postgres();
        TestPostgres.executeAsSuperuser(
                url,
                "create schema nemcon_tx",
                "create table nemcon_tx.nemcon_decision (gtrid char(56) primary key, outcome char(1) not null, decided_at bigint not null)",
                "grant all on schema nemcon_tx to public",
                "grant all on nemcon_tx.nemcon_decision to public");
        Nemcon nemcon = keep(Nemcon.open(config(RiskPolicy.REFUSE)));
        NemconDataSource orders = keep(orders(nemcon).url(url).mode(Mode.LOCAL).build());
        NemconDataSource stock = stock(nemcon);

        assertThatThrownBy(() -> insertInBoth(nemcon, orders, stock, 1))
                .isInstanceOf(RollbackException.class)
                .hasMessageContainingAll(RiskKind.OUTDATED_TABLES.id(), "ALTER TABLE");
        assertThat(PlainSql.number(orders, "select count(*) from item")).isZero();
        assertThat(PlainSql.number(stock, "select count(*) from item")).isZero();
    }

    @Test
    void aPostgresThatCannotPrepareIsNoRisk() throws Exception {
        String url = TestPostgres.createOwnerRole(keep(PostgresServer.builder()
                .setting("max_prepared_transactions", "0")
                .start()));
        assertNoRisk(builder -> builder.url(url));
        assertNoRisk(builder -> builder.url(url).mode(Mode.LOCAL));
        assertNoRisk(builder -> builder.url(url).onlyResource(true));
    }

    @Test
    void aDataSourceOnWhichTwoPhaseModeIsImpossibleIsNoRisk() throws Exception {
        JdbcDataSource given = new JdbcDataSource();
        given.setURL("jdbc:h2:mem:fallback");
        assertNoRisk(builder -> builder.dataSource(given).preferTwoPhase(reason -> {}));
        assertNoRisk(builder -> builder.dataSource(given));
    }

    @Test
    void aRefusalIsNoReasonToFallBackToLocalMode() throws Exception {
        PGSimpleDataSource given = new PGSimpleDataSource();
        String url = postgresWithoutFsync();
        given.setURL(url);
        Nemcon nemcon = keep(openBesideOther(RiskPolicy.REFUSE));

        assertThatThrownBy(() -> orders(nemcon)
                        .dataSource(given)
                        .preferTwoPhase(reason -> {})
                        .build())
                .isInstanceOf(RiskRefusedException.class);
        assertThat(ListedRisks.of(nemcon)).extracting(Risk::kind).containsExactly(RiskKind.UNFORCED_COMMITS);
        await().until(() -> TestPostgres.selectValue(
                        url,
                        "select count(*) from pg_stat_activity where datname = current_database() and backend_type = 'client backend'")
                .equals("1"));
    }

    @Test
    void mySqlThatLogsStatementsOnceAReplicaIsConnected() throws Exception {
        InnoDbServer primary = keep(InnoDbServer.startMySql("--binlog-format=MIXED"));
        primary.execute(
                "create database " + DATABASE,
                "create user app",
                "grant all on " + DATABASE + ".* to app",
                "grant xa_recover_admin on *.* to app");
        String url = primary.url(DATABASE);
        assertNoRisk(builder -> builder.url(url));
        try (Nemcon nemcon = openBesideOther(RiskPolicy.REFUSE);
                NemconDataSource orders =
                        orders(nemcon).url(url.replace("user=root", "user=app")).build()) {
            assertThat(PlainSql.number(orders, "select 1")).isOne();
            assertThat(ListedRisks.of(nemcon))
                    .extracting(Risk::kind, Risk::status)
                    .containsExactly(tuple(RiskKind.UNSAFE_REPLICATION, Risk.Status.NOT_CHECKED));
        }

        keep(primary.startReplica());
        await().until(() -> !"0"
                .equals(TestMariaDb.selectValue(
                        url, "select count(*) from information_schema.processlist where command like 'Binlog Dump%'")));
        assertRisk(RiskKind.UNSAFE_REPLICATION, "binlog_format is not ROW", builder -> builder.url(url));
    }

    @Test
    void aUserWhoMayNotCreateTheTableOfCommitMarkersGetsANote() throws Exception {
        UnaryOperator<NemconDataSourceBuilder> setUp = mySql();
        TestMySql.execute("create table " + DATABASE + ".item (id int primary key)");
        TestMySql.execute("revoke create on " + DATABASE + ".* from " + TestMySql.USER);
        Nemcon nemcon = keep(Nemcon.open(config(RiskPolicy.REFUSE)));
        NemconDataSource orders = keep(setUp.apply(orders(nemcon)).build());
        awaitNote(nemcon, RiskKind.MISSING_COMMIT_MARKERS, "CREATE TABLE");

        insertInBoth(nemcon, orders, stock(nemcon), 1);

        assertThat(PlainSql.number(orders, "select count(*) from item")).isOne();
    }

    @Test
    void aUserWhoMayNotCreateTheCommitCounterGetsANote() throws Exception {
        String url = postgres();
        keep(() -> TestPostgres.execute(url, "grant create on database " + DATABASE + " to current_user"));
        TestPostgres.execute(url, "revoke create on database " + DATABASE + " from current_user");
        Nemcon nemcon = keep(Nemcon.open(config(RiskPolicy.REFUSE)));
        NemconDataSource orders = keep(orders(nemcon).url(url).build());
        NemconDataSource stock = stock(nemcon);

        insertInBoth(nemcon, orders, stock, 1);
        awaitNote(nemcon, RiskKind.UNNOTICED_RESTORE, "CREATE TABLE");
        insertInBoth(nemcon, orders, stock, 2);

        assertThat(PlainSql.number(orders, "select count(*) from item")).isEqualTo(2);
    }

    @Test
    void localModeOnTwoWritableServers() throws Exception {
        mariaDb();
        TestMySql.resetDatabase(DATABASE);
        String servers = "//127.0.0.1:" + TestMariaDb.port() + ",127.0.0.1:" + TestMySql.port() + "/" + DATABASE
                + "?user=root&allowPublicKeyRetrieval=true";
        assertRisk(
                RiskKind.SEVERAL_SERVERS,
                "2 servers",
                builder -> builder.url("jdbc:mariadb:" + servers).mode(Mode.LOCAL));
        assertRefused(
                RiskKind.SEVERAL_SERVERS,
                "2 servers",
                builder -> builder.url("jdbc:mariadb:loadbalance:" + servers).mode(Mode.LOCAL));

        String twoNames = servers.replace("127.0.0.1:" + TestMySql.port(), "localhost:" + TestMariaDb.port());
        assertNoRisk(builder -> builder.url("jdbc:mariadb:" + twoNames).mode(Mode.LOCAL));

        keep(() -> TestMySql.execute("set global read_only = off"));
        TestMySql.execute("set global read_only = on");
        assertNoRisk(builder -> builder.url("jdbc:mariadb:" + servers).mode(Mode.LOCAL));
    }

    @Test
    void aListedServerThatIsDownIsNotCheckedInTwoPhaseMode() throws Exception {
        String url = mariaDb();
        FaultProxy down = FaultProxy.start(TestMariaDb.port());
        down.close();
        Nemcon nemcon = keep(Nemcon.open(config(RiskPolicy.REFUSE)));
        keep(orders(nemcon)
                .url(url.replace("/" + DATABASE, ",localhost:" + down.port() + "/" + DATABASE))
                .build());

        assertThat(ListedRisks.of(nemcon)).singleElement().satisfies(risk -> {
            assertThat(risk.key()).isEqualTo("several-servers:orders");
            assertThat(risk.status()).isEqualTo(Risk.Status.NOT_CHECKED);
        });
    }

    /** The servers are asked again only after a minute, so one test covers all modes. */
    @Test
    void settingsThatChangeAfterTheStartStopCoordinatedTransactionsUntilTheyAreCorrected() throws Exception {
        String url = mariaDb();
        Undo.in(url, null, null).installAll();
        TestMariaDb.recreateDatabase("stock");
        UnaryOperator<NemconDataSourceBuilder> mySql = mySql();
        TestMySql.resetDatabase("listed");
        TestMariaDb.recreateDatabase("listed");
        Nemcon nemcon = keep(Nemcon.open(config(RiskPolicy.REFUSE)));
        NemconDataSource other = inMemory(nemcon);
        NemconDataSourceBuilder listed = NemconDataSource.builder(nemcon, "listed")
                .url("jdbc:mariadb://127.0.0.1:" + TestMariaDb.port() + ",127.0.0.1:" + TestMySql.port()
                        + "/listed?user=root&allowPublicKeyRetrieval=true")
                .mode(Mode.LOCAL);
        NemconDataSource onMySql =
                keep(mySql.apply(NemconDataSource.builder(nemcon, "mysql")).build());
        keep(() -> TestMySql.execute("set global read_only = off", "set global innodb_flush_log_at_trx_commit = 1"));
        TestMySql.execute("set global read_only = on");
        List<NemconDataSource> sources = List.of(
                onMySql,
                keep(listed.build()),
                keep(orders(nemcon).url(url).mode(Mode.UNDO).build()),
                keep(NemconDataSource.builder(nemcon, "stock")
                        .url(TestMariaDb.url("stock", TestMariaDb.port()))
                        .build()));
        TestMySql.execute("set global read_only = off", "set global innodb_flush_log_at_trx_commit = 2");
        AutoCloseable restore = keep(() -> TestMariaDb.execute(url, "set global innodb_flush_log_at_trx_commit = 1"));
        TestMariaDb.execute(url, "set global innodb_flush_log_at_trx_commit = 2");

        await().atMost(Duration.ofMinutes(2)).until(() -> countRefused(nemcon, other, sources) == sources.size());
        assertThat(ListedRisks.of(nemcon))
                .extracting(Risk::key)
                .contains(
                        "several-servers:listed",
                        "unforced-commits:mysql",
                        "unforced-commits:orders",
                        "unforced-commits:stock");

        restore.close();
        await().atMost(Duration.ofMinutes(1)).until(() -> countRefused(nemcon, other, sources) == 2);
        assertThat(ListedRisks.of(nemcon)).extracting(Risk::subject).doesNotContain("orders", "stock");
    }

    /** Uses each source in a transaction with a second database. */
    private static int countRefused(Nemcon nemcon, NemconDataSource other, List<NemconDataSource> sources)
            throws Exception {
        int refused = 0;
        for (NemconDataSource source : sources) {
            nemcon.userTransaction().begin();
            try {
                PlainSql.number(other, "select 1");
                PlainSql.number(source, "select 1");
            } catch (SQLException e) {
                refused += e.getCause() instanceof RiskRefusedException ? 1 : 0;
            } finally {
                nemcon.userTransaction().rollback();
            }
        }
        return refused;
    }

    private NemconDataSource inMemory(Nemcon nemcon) throws SQLException {
        return keep(NemconDataSource.builder(nemcon, "memory")
                .url("jdbc:h2:mem:risks")
                .build());
    }

    @Test
    void anUndoLogOfAnEarlierRelease() throws Exception {
        String url = mariaDb();
        Undo.in(url, null, null).installAll();
        TestMariaDb.execute(url, "drop procedure nemcon_record_intent");
        assertRisk(
                RiskKind.OUTDATED_TABLES,
                "nemcon undo install",
                builder -> builder.url(url).mode(Mode.UNDO));
    }

    /** A proxy that speaks MySQL's protocol greets with its own connection id, which follows the server's version. */
    @Test
    void mySqlBehindAProxy() throws Exception {
        UnaryOperator<NemconDataSourceBuilder> setUp = mySql();
        FaultProxy proxy = keep(FaultProxy.start(TestMySql.port()));
        UnaryOperator<NemconDataSourceBuilder> proxied =
                builder -> setUp.apply(builder).url(TestMySql.url(DATABASE, proxy.port()));
        assertNoRisk(proxied);

        proxy.toClient().flipAfter(5 + TestMySql.selectValue("select version()").length() + 2);
        assertRefused(RiskKind.DATABASE_PROXY, "a proxy sits between", proxied);
    }

    @Test
    void aProxyThatAppearsAfterTheStartStopsCoordinatedTransactions() throws Exception {
        mariaDb();
        FaultProxy toMySql = keep(FaultProxy.start(TestMySql.port()));
        FaultProxy toMariaDb = keep(FaultProxy.start(TestMariaDb.port()));
        Nemcon nemcon = keep(Nemcon.open(config(RiskPolicy.REFUSE)));
        NemconDataSourceBuilder orders = mySql().apply(orders(nemcon)).url(TestMySql.url(DATABASE, toMySql.port()));
        NemconDataSourceBuilder stock =
                NemconDataSource.builder(nemcon, "stock").url(TestMariaDb.url(DATABASE, toMariaDb.port()));

        NemconDataSource other = inMemory(nemcon);
        NemconDataSource onMySql = keep(orders.maximumPoolSize(1).build());
        NemconDataSource onMariaDb = keep(stock.maximumPoolSize(1).build());

        awaitRefusalBehindProxy(nemcon, other, onMySql, toMySql, TestMySql.selectValue("select version()"));
        String version = TestMariaDb.selectValue(TestMariaDb.url("", TestMariaDb.port()), "select version()");
        awaitRefusalBehindProxy(
                nemcon, other, onMariaDb, toMariaDb, (version.startsWith("10.") ? "5.5.5-" : "") + version);
    }

    /** It may take several attempts, because the agent's connection can get the changed byte. */
    private static void awaitRefusalBehindProxy(
            Nemcon nemcon, NemconDataSource other, NemconDataSource source, FaultProxy proxy, String version) {
        await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
            Connection old = source.getConnection();
            proxy.toClient().flipAfter(5 + version.length() + 2);
            source.unwrap(HikariDataSource.class).evictConnection(old);
            assertThat(countRefused(nemcon, other, List.of(source))).isOne();
            assertThat(ListedRisks.of(nemcon)).extracting(Risk::key).contains("database-proxy:" + source.name());
        });
    }
}
