package io.nemcon.cli.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.XaRecoverableResource;
import io.nemcon.agent.outbox.OutboxDelivery;
import io.nemcon.cli.database.TestDatabase.Kind;
import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.demo.Launcher;
import io.nemcon.fixtures.database.InnoDbServer;
import io.nemcon.fixtures.database.PgBouncer;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.fixtures.database.Standby;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.harness.CommandRun;
import io.nemcon.harness.group.InProcessNode;
import io.nemcon.node.host.Host;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.redo.Redo;
import io.nemcon.xa.redo.file.ChangedBranch;
import io.nemcon.xa.redo.file.RedoFiles;
import io.nemcon.xa.redo.file.RedoFolder;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.spi.ScheduleDialect;
import io.nemcon.xa.undo.Undo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.awaitility.core.ConditionFactory;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs {@code nemcon database} on databases in which Nemcon's features have been used. */
class DatabaseCommandIT {

    private static final String DEPOSIT = "UPDATE account SET balance = balance + 1";

    private static final BranchId BRANCH =
            BranchId.of(new Gtrid(new GroupId(7), 1, new SessionId(3), 1), new ResourceName("orders"), 1);

    @TempDir
    Path folder;

    private final CommandRun nemcon = new CommandRun(Launcher::commandLine);

    @AfterAll
    static void stopServers() throws IOException {
        TestDatabase.stopServers();
    }

    @ParameterizedTest
    @EnumSource
    void allThatTheFeaturesCreateIsListedAndRemoved(Kind kind) throws Exception {
        TestDatabase orders = TestDatabase.create(kind, folder);
        List<String> before = orders.catalog();
        useEveryFeature(orders, TestDatabase.create(kind, folder));
        List<String> installed = orders.catalog();
        List<String> created = new ArrayList<>(installed);
        before.forEach(created::remove);

        assertThat(run(0, orders, "list")).contains("nothing is unfinished").doesNotContain("unknown");
        String listed = nemcon.out().toLowerCase(Locale.ROOT);
        assertThat(created).allSatisfy(name -> assertThat(listed).containsPattern("\\b" + Pattern.quote(name) + "\\b"));
        assertThat(listed).contains("decisions", "undo-log", "outbox", "scheduled-jobs", "redo_lost");
        assertThat(listed)
                .contains(kind.isInnoDb() ? List.of("commit-markers", "snapshot-check") : List.of("identity"));

        eventually(0, orders, "uninstall", "--without-group", "--dry-run");
        assertThat(orders.catalog()).isEqualTo(installed);
        int balance = orders.balance();
        eventually(0, orders, "uninstall", "--without-group");
        assertThat(orders.catalog()).isEqualTo(before);
        orders.execute(DEPOSIT);
        assertThat(orders.balance()).isEqualTo(balance + 1);
        assertThat(eventually(0, orders, "uninstall", "--without-group")).contains("0 objects removed");
    }

    private void useEveryFeature(TestDatabase orders, TestDatabase stock) throws Exception {
        NemconConfig config = NemconConfig.embedded(folder.resolve("ledger"));
        try (Nemcon client = Nemcon.open(config);
                NemconDataSource last =
                        orders.dataSource(client, "orders").mode(Mode.LOCAL).build();
                NemconDataSource other = stock.dataSource(client, "stock").build()) {
            deposit(client, last, other);
        }
        try (Nemcon client = Nemcon.open(config.decidedBy(DecidedBy.GROUP));
                NemconDataSource first = orders.dataSource(client, "orders").build();
                NemconDataSource other = stock.dataSource(client, "stock").build()) {
            deposit(client, first, other);
            LockingTransaction transaction = client.userTransaction();
            transaction.begin();
            PlainSql.execute(first, DEPOSIT);
            transaction.lock("after a statement");
            transaction.commit();
            client.outbox(first).alsoWithoutTransaction().send("mails", "ann", "hello");
            try (OutboxDelivery delivery = OutboxDelivery.start(client, "orders", first, message -> {})) {
                soon().until(() -> orders.waitingMessages() == 0);
            }
        }
        try (Connection connection = orders.connect()) {
            orders.execute(ScheduleDialect.of(connection.getMetaData().getDatabaseProductName())
                    .create());
        }
        if (!orders.kind().isInnoDb()) { // An embedded ledger of an earlier release has left these.
            orders.execute(
                    orders.kind() == Kind.POSTGRESQL
                            ? "CREATE SCHEMA nemcon_ledger"
                            : "CREATE CONSTANT PUBLIC.NEMCON_LEDGER VALUE '0123456789abcdef'");
        }
        String outbox = (orders.kind() == Kind.POSTGRESQL ? "nemcon_messages." : "") + "nemcon_outbox";
        installUndoLog(orders, "account", "entry", "scheduled_once", outbox);
        replayALostBranch(orders);
    }

    private void replayALostBranch(TestDatabase orders) throws IOException, SQLException {
        Path files = Files.createDirectory(folder.resolve("redo"));
        try (RedoFolder log = new RedoFolder(files, "orders", Duration.ofDays(1), Long.MAX_VALUE)) {
            log.append(
                    List.of(new ChangedBranch(BRANCH, 1, "shop", 1, List.of())), new RedoFolder.Source<IOException>() {
                        @Override
                        public String describeDatabase() {
                            return "";
                        }

                        @Override
                        public long nowMs() {
                            return 1;
                        }
                    });
        }
        try (Redo redo = new Redo(orders.connect(), orders.url())) {
            Redo.Lost lost = new Redo.Lost(Map.of(BRANCH, Redo.Presence.MISSING), 1, 0, List.of(), true);
            redo.replay(RedoFiles.findIn(List.of(files), null), lost, 0, false, result -> {});
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "H2"})
    void objectsOfTheUserThatACascadeWouldDropPreventTheRemoval(Kind kind) throws Exception {
        TestDatabase orders = TestDatabase.create(kind, folder);
        installUndoLog(orders, "account", "entry");
        orders.execute(
                "CREATE TABLE nemcon.mine_table (id INT)",
                "CREATE DOMAIN nemcon.mine_domain AS INT",
                "CREATE VIEW mine_view AS SELECT id FROM nemcon_settled.account",
                "CREATE VIEW nemcon_settled.mine_inside AS SELECT id FROM note",
                "CREATE TABLE nemcon_witness (mine INT)");
        List<String> mine =
                new ArrayList<>(List.of("mine_table", "mine_domain", "mine_view", "mine_inside", "nemcon_witness"));
        if (kind == Kind.H2) {
            orders.execute("CREATE ALIAS nemcon.mine_function FOR 'java.lang.Math.sqrt'");
        } else {
            orders.execute(
                    "CREATE FUNCTION nemcon.mine_function() RETURNS int LANGUAGE sql AS 'SELECT 1'",
                    "CREATE FUNCTION mine_caller() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM nemcon.undoes(); RETURN NEW; END'",
                    "CREATE TRIGGER mine_trigger AFTER INSERT ON note FOR EACH ROW WHEN (NOT nemcon.undoes()) EXECUTE FUNCTION mine_caller()");
            mine.addAll(List.of("mine_caller", "mine_trigger"));
        }
        mine.add("mine_function");

        assertUnknownAndKept(orders, mine);
    }

    /** The removal of an undo log drops by prefix there. */
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL"})
    void objectsOfTheUserWithNemconsPrefixPreventTheRemoval(Kind kind) throws Exception {
        TestDatabase orders = TestDatabase.create(kind, folder);
        installUndoLog(orders, "account", "entry");
        orders.execute(
                "CREATE TABLE nemcon_image_mine (id INT)",
                "CREATE TABLE nemcon_witness (mine INT)",
                "CREATE TABLE mine (nemcon_tx INT, id INT)",
                "CREATE PROCEDURE nemcon_report () SELECT 1",
                "CREATE TRIGGER nemcon_ai_mine AFTER INSERT ON mine FOR EACH ROW SET @x = 1",
                "CREATE VIEW mine_view AS SELECT id FROM nemcon_settled_account");

        assertUnknownAndKept(
                orders,
                List.of(
                        "nemcon_image_mine",
                        "nemcon_witness",
                        "mine.nemcon_tx",
                        "nemcon_report",
                        "nemcon_ai_mine",
                        "mine_view"));
    }

    private void assertUnknownAndKept(TestDatabase database, List<String> names) throws SQLException {
        List<String> before = database.catalog();
        run(0, database, "list");
        List<String> unknown = nemcon.out()
                .toLowerCase(Locale.ROOT)
                .lines()
                .filter(line -> line.startsWith("unknown"))
                .toList();
        assertThat(unknown).hasSameSizeAs(names);
        assertThat(String.join("\n", unknown)).contains(names);
        assertThat(run(1, database, "uninstall", "--without-group"))
                .contains("this release does not know", "nothing was changed");
        assertThat(run(1, database, "prepare-copy", "--without-group", "--confirm", database.address()))
                .contains("nothing was changed");
        assertThat(nemcon.expect(1, "undo", "uninstall", "--url", database.url()))
                .contains("the removal might drop that too");
        assertThat(database.catalog()).isEqualTo(before);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "H2"})
    void aSchemaNamedNemconAndAnotherTableOfJobsAreLeftAlone(Kind kind) throws Exception {
        TestDatabase orders = TestDatabase.create(kind, folder);
        orders.execute(
                "CREATE SCHEMA nemcon", "CREATE TABLE nemcon.branch (id INT)", "CREATE TABLE scheduled_once (job INT)");
        List<String> before = orders.catalog();

        assertThat(eventually(0, orders, "uninstall", "--without-group")).contains("0 objects removed");
        assertThat(orders.catalog()).isEqualTo(before);
    }

    /** A stopped database stands in for its copy, from which it does not differ. */
    @ParameterizedTest
    @EnumSource
    void waitingMessagesPreventTheRemovalAndAreNotDeliveredFromAPreparedCopy(Kind kind) throws Exception {
        TestDatabase orders = TestDatabase.create(kind, folder);
        String[] prepare = {"prepare-copy", "--without-group", "--confirm", orders.address()};
        try (Nemcon production = Nemcon.open(NemconConfig.embedded(folder.resolve("production")));
                NemconDataSource source =
                        orders.dataSource(production, "orders").build()) {
            production.outbox(source).alsoWithoutTransaction().send("mails", "ann", "from production");
            assertThat(run(1, orders, prepare)).contains("other connections", "may be the original");
            assertThat(run(1, orders, "uninstall", "--without-group")).contains("other connections");
        }
        assertThat(run(0, orders, "list", "--output", "json"))
                .contains("\"feature\":\"outbox\"", "has 1 undelivered message");
        assertThat(run(1, orders, "uninstall", "--without-group")).contains("1 undelivered message");
        assertThat(run(2, orders, "prepare-copy", "--without-group")).contains("--confirm");
        assertThat(run(2, orders, "prepare-copy", "--without-group", "--confirm", "staging/orders"))
                .contains("--confirm");
        assertThat(run(2, orders, "prepare-copy", "--confirm", orders.address()))
                .contains("--resource");
        assertThat(eventually(0, orders, "prepare-copy", "--without-group", "--dry-run"))
                .contains("delete 1 waiting message");
        assertThat(orders.waitingMessages()).isOne();

        eventually(0, orders, prepare);

        List<String> delivered = new CopyOnWriteArrayList<>();
        try (Nemcon staging = Nemcon.open(NemconConfig.embedded(folder.resolve("staging")));
                NemconDataSource source = orders.dataSource(staging, "orders").build()) {
            staging.outbox(source).alsoWithoutTransaction().send("mails", "ann", "from staging");
            try (OutboxDelivery delivery =
                    OutboxDelivery.start(staging, "orders", source, message -> delivered.add(message.text()))) {
                soon().until(() -> delivered.contains("from staging"));
            }
        }
        assertThat(delivered).containsExactly("from staging");
    }

    @Test
    void aCopyIsPreparedOnlyWhileTheGroupHasAnAgentAtTheOriginal() throws Exception {
        TestDatabase orders = TestDatabase.create(Kind.POSTGRESQL, folder);
        String node = FreePorts.address();
        try (TmServer server = InProcessNode.start(Host.real(), node, folder.resolve("node"))) {
            try (Nemcon production = Nemcon.open(NemconConfig.group(node));
                    NemconDataSource source =
                            orders.dataSource(production, "orders").build()) {
                production.outbox(source).alsoWithoutTransaction().send("mails", "ann", "from production");
                soon().until(() -> nemcon.run("resource", "list", "--check", "--nodes", node) == 0
                        && nemcon.out().contains("orders"));
            }
            soon().untilAsserted(() -> assertThat(run(1, orders, prepareCopy(orders, node)))
                    .contains("has no agent, so this database may be the original"));
            TestDatabase copy = TestDatabase.empty(Kind.POSTGRESQL, folder, " TEMPLATE " + orders.name());

            try (Nemcon production = Nemcon.open(NemconConfig.group(node));
                    NemconDataSource source =
                            orders.dataSource(production, "orders").build()) {
                eventually(0, copy, prepareCopy(copy, node));
                assertThat(run(1, orders, with(prepareCopy(orders, node), "--ignore-user", "postgres")))
                        .as("an agent's connection can't be ignored")
                        .contains("other connections");
            }
            assertThat(copy.waitingMessages()).isZero();
            assertThat(orders.waitingMessages()).isOne();
        }
    }

    private static String[] prepareCopy(TestDatabase database, String node) {
        return new String[] {"prepare-copy", "--resource", "orders", "--nodes", node, "--confirm", database.address()};
    }

    @Tag("release")
    @Test
    void aDatabaseIsUninstalledOnlyIfItsGroupCanDoWithoutIt() throws Exception {
        TestDatabase orders = TestDatabase.create(Kind.POSTGRESQL, folder);
        TestDatabase stock = TestDatabase.create(Kind.POSTGRESQL, folder);
        List<String> before = orders.catalog();
        String node = FreePorts.address();
        String[] uninstall = {"uninstall", "--resource", "orders", "--nodes", node};
        try (TmServer server = InProcessNode.start(Host.real(), node, folder.resolve("node"))) {
            try (Nemcon client = Nemcon.open(NemconConfig.group(node));
                    NemconDataSource last =
                            orders.dataSource(client, "orders").mode(Mode.LOCAL).build();
                    NemconDataSource other = stock.dataSource(client, "stock").build()) {
                deposit(client, last, other);
                assertThat(run(1, orders, with(uninstall, "--ignore-user", "postgres")))
                        .contains("is in use by");
                assertThat(run(0, orders, "list")).contains("shows 1 application still running");
            }
            assertThat(run(2, orders, "uninstall", "--nodes", node)).contains("--resource");
            assertThat(run(1, orders, "uninstall", "--resource", "order", "--nodes", node))
                    .contains("no resource order");
            assertThat(run(1, orders, uninstall)).contains("resource stock has had no recovery scan");

            try (Nemcon client = Nemcon.open(NemconConfig.group(node));
                    NemconDataSource other = stock.dataSource(client, "stock").build()) {
                assertThat(eventually(0, orders, uninstall)).contains("nemcon resource remove orders");
            }
            assertThat(orders.catalog()).isEqualTo(before);
            nemcon.expect(0, "resource", "remove", "orders", "--reason", "retired", "--nodes", node);
        }
    }

    @Test
    void aDatabaseIsRetiredWhileItsApplicationKeepsItsSessionAndItsOtherDatabase() throws Exception {
        TestDatabase orders = TestDatabase.create(Kind.POSTGRESQL, folder);
        TestDatabase stock = TestDatabase.create(Kind.POSTGRESQL, folder);
        List<String> before = orders.catalog();
        String node = FreePorts.address();
        String[] remove = {"resource", "remove", "orders", "--reason", "retired", "--nodes", node};
        try (TmServer server = startNodeThatKnowsClosedResources(node);
                Nemcon client = Nemcon.open(NemconConfig.group(node));
                NemconDataSource other = stock.dataSource(client, "stock").build()) {
            SessionId session = client.agentPort().session();
            try (NemconDataSource last =
                    orders.dataSource(client, "orders").mode(Mode.LOCAL).build()) {
                deposit(client, last, other);
                assertThat(nemcon.expect(1, remove)).contains("close its data source");
            }

            assertThat(eventually(0, orders, "uninstall", "--resource", "orders", "--nodes", node))
                    .contains("nemcon_decision");
            nemcon.expect(0, remove);

            deposit(client, other, other);
            assertThat(stock.balance()).isEqualTo(103);
            assertThat(orders.catalog()).isEqualTo(before);
            assertThat(nemcon.expect(0, "resource", "list", "--check", "--nodes", node))
                    .contains("stock")
                    .doesNotContain("orders");

            try (NemconDataSource again =
                    orders.dataSource(client, "orders").mode(Mode.LOCAL).build()) {
                deposit(client, again, other);
                assertThat(orders.balance()).isEqualTo(102);
                soon().untilAsserted(() ->
                        assertThat(nemcon.expect(1, with(remove, "--dry-run"))).contains("is in use"));
            }
            assertThat(client.agentPort().session()).isEqualTo(session);
        }
    }

    @Test
    void aDataSourceAndAResourceWithoutOneAreRetiredByTheirNames() throws Exception {
        TestDatabase orders = TestDatabase.create(Kind.POSTGRESQL, folder);
        TestDatabase stock = TestDatabase.create(Kind.POSTGRESQL, folder);
        JdbcDataSource archive = new JdbcDataSource();
        archive.setURL("jdbc:h2:" + folder.resolve("archive"));
        String node = FreePorts.address();
        try (TmServer server = startNodeThatKnowsClosedResources(node);
                Nemcon client = Nemcon.open(NemconConfig.group(node));
                NemconDataSource retired = orders.dataSource(client, "orders").build();
                NemconDataSource other = stock.dataSource(client, "stock").build()) {
            ParticipantAgent agent = ParticipantAgent.of(client);
            agent.register(XaRecoverableResource.of("archive", archive));
            deposit(client, retired, other);

            for (String name : List.of("orders", "archive")) {
                String[] remove = {"resource", "remove", name, "--reason", "retired", "--nodes", node};
                soon().untilAsserted(() ->
                        assertThat(nemcon.expect(1, with(remove, "--dry-run"))).contains("is in use"));
                assertThat(agent.retire(new ResourceName(name))).isTrue();
                soon().untilAsserted(() -> nemcon.expect(0, remove));
                assertThat(agent.retire(new ResourceName(name))).isFalse();
            }

            assertThat(retired.isClosed()).isTrue();
            deposit(client, other, other);
            assertThat(nemcon.expect(0, "resource", "list", "--check", "--nodes", node))
                    .contains("stock")
                    .doesNotContain("orders", "archive");
        }
    }

    private TmServer startNodeThatKnowsClosedResources(String address) throws Exception {
        LedgerVersions ours = LedgerVersions.OURS;
        int version = Math.max(ours.newest(), LedgerVersions.WITH_LARGE_SITES + 1);
        List<String> settings = List.of("node.listen=" + address, "data.folder=" + folder.resolve("node"));
        TmServer server = new TmServer(
                Host.real(),
                NodeConfig.read(null, Map.of(), settings),
                "test",
                new LedgerVersions(version, ours.neededBy()));
        server.start();
        return server;
    }

    @Tag("release")
    @ParameterizedTest
    @EnumSource
    void anUndecidedBranchPreventsTheRemovalAndIsUndoneInACopy(Kind kind) throws Exception {
        TestDatabase orders = TestDatabase.create(kind, folder);
        installUndoLog(orders, "account", "entry");
        try (StalledCommit stalled = new StalledCommit(orders, Mode.UNDO, DEPOSIT)) {
            soon().untilAsserted(() -> assertThat(run(0, orders, "list")).contains("1 branch is undecided"));
            stalled.disconnect();
            assertThat(orders.balance()).isEqualTo(101);

            assertOnlyRollBackFinishes(orders, "1 branch is undecided");
        }
    }

    @Test
    void aPreparedBranchPreventsTheRemovalAndOnlyNemconsIsRolledBackInACopy() throws Exception {
        TestDatabase orders = TestDatabase.create(Kind.POSTGRESQL, folder);
        orders.execute("BEGIN; INSERT INTO note VALUES (1); PREPARE TRANSACTION 'mine'");
        try (StalledCommit stalled = new StalledCommit(orders, Mode.TWO_PHASE, DEPOSIT)) {
            soon().untilAsserted(() -> assertThat(run(0, orders, "list")).contains("1 branch is prepared"));
            stalled.disconnect();

            assertOnlyRollBackFinishes(orders, "1 branch is prepared");
            assertThat(orders.texts("SELECT gid FROM pg_prepared_xacts")).containsExactly("mine");
        } finally {
            orders.execute("ROLLBACK PREPARED 'mine'");
        }
    }

    @Tag("release")
    @Test
    void aPreparedBranchOfH2IsRolledBackInACopy() throws Exception {
        TestDatabase orders = TestDatabase.create(Kind.H2, folder);
        try (StalledCommit stalled = new StalledCommit(orders, Mode.TWO_PHASE, DEPOSIT)) {
            soon().untilAsserted(() -> assertThat(run(0, orders, "list")).contains("1 branch is prepared"));
            stalled.disconnect();

            assertOnlyRollBackFinishes(orders, "1 branch is prepared");
        }
    }

    private void assertOnlyRollBackFinishes(TestDatabase orders, String unfinished) throws SQLException {
        String[] prepare = {"prepare-copy", "--without-group", "--confirm", orders.address()};
        assertThat(run(1, orders, "uninstall", "--without-group")).contains(unfinished);
        soon().untilAsserted(() -> assertThat(run(1, orders, prepare)).contains(unfinished, "--roll-back"));

        assertThat(eventually(0, orders, with(prepare, "--roll-back"))).contains("roll back 1 unfinished branch");

        assertThat(run(0, orders, "list")).contains("nothing is unfinished");
        assertThat(orders.balance()).isEqualTo(100);
    }

    /** These servers do not say to which database a branch belongs, so it may be one of production. */
    @Tag("release")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL"})
    void aPreparedBranchOfTheServerIsLeftToTheOperator(Kind kind) throws Exception {
        TestDatabase orders = TestDatabase.create(kind, folder);
        String[] prepare = {"prepare-copy", "--without-group", "--roll-back", "--confirm", orders.address()};
        try (StalledCommit stalled = new StalledCommit(orders, Mode.TWO_PHASE, DEPOSIT)) {
            soon().untilAsserted(() -> assertThat(run(0, orders, "list")).contains("1 branch is prepared"));
            stalled.disconnect();
            assertThat(run(1, orders, "uninstall", "--without-group")).contains("1 branch is prepared");

            String advice = run(1, orders, prepare);
            orders.execute(advice.substring(advice.indexOf("XA ROLLBACK"), advice.indexOf(". Otherwise")));

            eventually(0, orders, prepare);
            assertThat(orders.balance()).isEqualTo(100);
        }
    }

    @Tag("release")
    @Test
    void aPostgresServerWithAStandbyOrBehindAPoolerIsNotTakenForACopy() throws Exception {
        TestDatabase orders = TestDatabase.create(Kind.POSTGRESQL, folder);
        PostgresServer server = TestDatabase.postgresServer();
        String port = ":" + server.port();
        try (Standby standby = Standby.asSuperuser(server)) {
            standby.awaitCaughtUp();
            assertNoCopy(orders, "takes part in replication");
            assertNoCopy(orders.via(port, ":" + standby.server().port()), "a replica or read-only");
        }
        try (PgBouncer pooler =
                PgBouncer.start(server, PgBouncer.PoolMode.TRANSACTION, List.of(PostgresServer.SUPERUSER))) {
            assertNoCopy(orders.via(port, ":" + pooler.port()), "connection pooler");
        }
    }

    @Tag("release")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL"})
    void neitherASourceNorItsWritableReplicaIsTakenForACopy(Kind kind) throws Exception {
        TestDatabase orders = TestDatabase.create(kind, folder);
        try (InnoDbServer source = kind == Kind.MYSQL ? InnoDbServer.startMySql() : InnoDbServer.startMariaDb();
                InnoDbServer replica = source.startReplica()) {
            source.execute("CREATE DATABASE " + orders.name());
            replica.execute("SET GLOBAL read_only = 0");
            String port = ":" + TestDatabase.innoDbServer(kind).port();

            assertNoCopy(orders.via(port, ":" + source.port()), "takes part in replication");
            assertNoCopy(orders.via(port, ":" + replica.port()), "takes part in replication");
        }
    }

    @Tag("release")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL"})
    void aUserIsRefusedUntilItSeesAllConnectionsAndTriggers(Kind kind) throws Exception {
        TestDatabase orders = TestDatabase.create(kind, folder);
        orders.execute("CREATE USER 'owner'@'%'", "GRANT ALL ON " + orders.name() + ".* TO 'owner'@'%'");
        TestDatabase asOwner = orders.via("user=root", "user=owner");

        assertNoCopy(asOwner, "GRANT PROCESS");
        assertThat(run(1, asOwner, "uninstall", "--without-group")).contains("GRANT PROCESS");

        List<String> before = orders.catalog();
        orders.execute(
                "SET GLOBAL log_bin_trust_function_creators = 1",
                "GRANT PROCESS" + (kind == Kind.MYSQL ? ", XA_RECOVER_ADMIN" : "") + " ON *.* TO 'owner'@'%'");
        installUndoLog(asOwner, "account", "entry");
        for (String trigger : orders.texts("SHOW TRIGGERS")) {
            orders.execute("DROP TRIGGER " + trigger); // as a removal that was then interrupted
        }
        orders.execute("REVOKE TRIGGER ON " + orders.name() + ".* FROM 'owner'@'%'");
        assertThat(run(1, asOwner, "uninstall", "--without-group")).contains("may not see the undo log's triggers");
        orders.execute("GRANT TRIGGER ON " + orders.name() + ".* TO 'owner'@'%'");
        eventually(0, asOwner, "uninstall", "--without-group");
        assertThat(orders.catalog()).isEqualTo(before);
    }

    @Tag("release")
    @Test
    void onPostgresTheOwnerOfTheObjectsRemovesThemAndAnotherRoleIsRefused() throws Exception {
        TestDatabase.create(Kind.POSTGRESQL, folder).execute("CREATE ROLE owner LOGIN", "CREATE ROLE guest LOGIN");
        TestDatabase orders = TestDatabase.empty(Kind.POSTGRESQL, folder, " OWNER owner");
        TestDatabase asOwner = orders.via("user=postgres", "user=owner");
        asOwner.execute(
                "CREATE TABLE account (id INT PRIMARY KEY, name TEXT) PARTITION BY HASH (id)",
                "CREATE TABLE account_0 PARTITION OF account FOR VALUES WITH (MODULUS 1, REMAINDER 0)",
                "CREATE TABLE note (id INT PRIMARY KEY, title TEXT)",
                "CREATE UNIQUE INDEX ON note (lower(title))");
        List<String> before = orders.catalog();
        installUndoLog(asOwner, "account", "note");

        assertThat(run(1, orders.via("user=postgres", "user=guest"), "uninstall", "--without-group"))
                .contains("belong to owner");
        eventually(0, asOwner, "uninstall", "--without-group");
        assertThat(orders.catalog()).isEqualTo(before);
    }

    @Tag("release")
    @Test
    void aSchemaWithTheCommitMarkersOfOtherDatabasesStaysWhileTheyAreInUse() throws Exception {
        TestDatabase orders = TestDatabase.create(Kind.MARIADB, folder);
        TestDatabase stock = TestDatabase.create(Kind.MARIADB, folder);
        TestDatabase markers = TestDatabase.empty(Kind.MARIADB, folder, "");
        try (Nemcon client = Nemcon.open(NemconConfig.inMemory().decidedBy(DecidedBy.GROUP));
                NemconDataSource first = orders.dataSource(client, "orders")
                        .witnessSchema(markers.name())
                        .build();
                NemconDataSource other = stock.dataSource(client, "stock")
                        .witnessSchema(markers.name())
                        .build()) {
            deposit(client, first, other);
            assertThat(run(1, markers, "uninstall", "--without-group")).contains("other connections");
        }
        assertThat(eventually(0, markers, "uninstall", "--without-group")).contains("nemcon_witness");
        assertThat(markers.catalog()).isEmpty();
    }

    private void assertNoCopy(TestDatabase database, String reason) {
        soon().untilAsserted(() -> assertThat(
                        run(1, database, "prepare-copy", "--without-group", "--confirm", database.address()))
                .contains(reason));
    }

    private static void installUndoLog(TestDatabase database, String... tables) throws SQLException {
        try (Connection connection = database.connect()) {
            Undo.over(connection).install(tables);
        }
    }

    private static void deposit(Nemcon client, DataSource first, DataSource second) throws Exception {
        LockingTransaction transaction = client.userTransaction();
        transaction.begin();
        PlainSql.execute(first, DEPOSIT);
        PlainSql.execute(second, DEPOSIT);
        transaction.commit();
    }

    private String run(int exitCode, TestDatabase database, String... command) {
        return nemcon.expect(exitCode, with(with(new String[] {"database"}, command), "--url", database.url()));
    }

    /** A server lists a connection for a moment after it has been closed. */
    private String eventually(int exitCode, TestDatabase database, String... command) {
        soon().untilAsserted(() -> run(exitCode, database, command));
        return nemcon.said();
    }

    private static String[] with(String[] command, String... options) {
        return Stream.concat(Stream.of(command), Stream.of(options)).toArray(String[]::new);
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(30)).pollDelay(Duration.ZERO).pollInSameThread();
    }
}
