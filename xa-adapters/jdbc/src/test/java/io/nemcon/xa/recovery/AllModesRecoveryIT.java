package io.nemcon.xa.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceAddress;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.agent.VitalSigns;
import io.nemcon.agent.internal.CounterRows;
import io.nemcon.client.AgentPort;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.Branch;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Witness;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.xa.DatabaseResourceAdapter;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.FakeRegistrar;
import io.nemcon.xa.testkit.FakeTransactions;
import io.nemcon.xa.testkit.TestMariaDb;
import io.nemcon.xa.testkit.TestMySql;
import io.nemcon.xa.testkit.TestPostgres;
import io.nemcon.xa.undo.Undo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that an agent finishes what an application has left, whichever modes the two are configured with. */
class AllModesRecoveryIT {

    private static final String DATABASE = "all_modes";
    private static final ResourceName NAME = new ResourceName(DATABASE);
    private static final String RESTRICTED = "all_modes_agent";
    private static final int ACCOUNTS = 3;

    enum Server {
        POSTGRES,
        MYSQL,
        MARIADB,
        H2
    }

    private record Login(String url, String user, String password) {
        Connection connect() throws SQLException {
            return DriverManager.getConnection(url, user, password);
        }

        RecoverableResource agent(Mode mode) throws ResourceUnreachableException {
            return new DatabaseResourceAdapter()
                    .open(new ResourceAddress(NAME, url, user, password, Map.of(Mode.PROPERTY, mode.label())));
        }
    }

    @TempDir
    Path folder;

    private Server server;
    private Login owner;
    private Path ledger;

    @ParameterizedTest
    @EnumSource(Server.class)
    void agentOfEachModeRecoversApplicationOfEachMode(Server chosen) throws Exception {
        createDatabase(chosen);
        Map<Mode, RecoverableResource> agents = new EnumMap<>(Mode.class);
        for (Mode mode : Mode.values()) {
            agents.put(mode, owner.agent(mode));
            assertThat(agents.get(mode).prepared()).isEmpty();
        }
        undo().install("account");

        for (Mode application : List.of(Mode.UNDO, Mode.TWO_PHASE)) {
            for (Mode agent : Mode.values()) {
                leaveBranches(application);
                try (Nemcon nemcon = openLedger()) {
                    ParticipantAgent.of(nemcon).register(agents.get(agent));
                    assertRecovers(nemcon, agent + " agent, " + application + " application");
                }
            }
        }
        for (RecoverableResource agent : agents.values()) {
            try (agent) {
                assertAnswersForDecisions(agent);
            }
        }
    }

    @Test
    void mySqlAgentThatMayNotListBranchesIsHealthyUntilThereAreSome() throws Exception {
        createDatabase(Server.MYSQL);
        TestMySql.execute("create user " + RESTRICTED, "grant all on " + DATABASE + ".* to " + RESTRICTED);
        Login restricted = new Login(owner.url(), RESTRICTED, "");
        assertNoObstacle(restricted.agent(Mode.LOCAL));
        leaveBranches(Mode.TWO_PHASE);

        try (Nemcon nemcon = openLedger()) {
            ParticipantAgent.of(nemcon).register(restricted.agent(Mode.LOCAL));
            assertReports(nemcon, "GRANT XA_RECOVER_ADMIN");
            TestMySql.execute("grant xa_recover_admin on *.* to " + RESTRICTED);
            assertRecovers(nemcon, "after the grant");
        }

        TestMySql.execute("revoke xa_recover_admin on *.* from " + RESTRICTED);
        assertNoObstacle(restricted.agent(Mode.LOCAL));
    }

    @Test
    void postgresAgentThatMayNotUseTheUndoLogIsHealthyUntilItIsUsedForUndo() throws Exception {
        createDatabase(Server.POSTGRES);
        TestPostgres.executeAsSuperuser(owner.url(), "create role " + RESTRICTED + " login");
        Login restricted = new Login(TestPostgres.asRole(RESTRICTED, owner.url()), RESTRICTED, "");
        undo().forRedoAlone().install("account");
        FakeTransactions transactions = new FakeTransactions();
        try (NemconDataSource source = open(transactions, Mode.TWO_PHASE)) {
            transactions.begin();
            PlainSql.execute(source, "update account set balance = 5");
            transactions.commit();
        }
        assertNoObstacle(restricted.agent(Mode.TWO_PHASE));
        undo().uninstall();
        undo().install("account");
        assertNoObstacle(restricted.agent(Mode.TWO_PHASE));
        leaveBranches(Mode.UNDO);

        try (Nemcon nemcon = openLedger()) {
            ParticipantAgent.of(nemcon).register(restricted.agent(Mode.TWO_PHASE));
            assertReports(nemcon, "undo install --grant-to");
            undo().grantTo(RESTRICTED).update();
            assertRecovers(nemcon, "after the grant");
        }
    }

    @Test
    void agentInTwoPhaseModeNoticesThatDecisionsOfLocalModeAreLost() throws Exception {
        createDatabase(Server.MYSQL);
        RecoverableResource agent = owner.agent(Mode.TWO_PHASE);
        try (agent) {
            assertAnswersForDecisions(agent);
        }
        ledger = folder;

        try (Nemcon nemcon = openLedger()) {
            nemcon.agentPort()
                    .request(new SessionCommand.RegisterAgent(NAME, 0))
                    .get();
            TestMySql.execute(
                    "create table " + DATABASE + ".nemcon_counter (writer bigint primary key, steps bigint not null)",
                    "insert into " + DATABASE + ".nemcon_counter values (0, 77), (5, 1)");
            long table = CounterRows.checksum(DATABASE + ".nemcon_counter");
            Counter lostStep = new Counter(nemcon.agentPort().session(), table, 77, 0, 5, 2);
            SessionCommand counted = new DeciderCommand.Counted(NAME, lostStep, true, List.of());
            eventually()
                    .ignoreExceptions()
                    .until(() -> nemcon.agentPort().request(counted).get() instanceof Result.Done);
            ParticipantAgent.of(nemcon).register(agent);

            eventually()
                    .untilAsserted(() -> assertThat(incidents(nemcon))
                            .extracting(Answer.IncidentInfo::kind)
                            .containsExactly(IncidentKind.RESOURCE_SET_BACK));
        }
    }

    private void createDatabase(Server chosen) throws SQLException {
        server = chosen;
        owner = switch (chosen) {
            case POSTGRES -> {
                TestPostgres.execute(
                        TestPostgres.adminUrl("postgres", TestPostgres.port()),
                        "drop database if exists " + DATABASE + " with (force)",
                        "create database " + DATABASE + " owner " + TestPostgres.OWNER);
                yield new Login(TestPostgres.ownerUrl(DATABASE, TestPostgres.port()), TestPostgres.OWNER, "");
            }
            case MYSQL -> {
                TestMySql.resetDatabase(DATABASE);
                yield new Login(TestMySql.url(DATABASE, TestMySql.port()), "root", "");
            }
            case MARIADB -> {
                TestMariaDb.resetDatabase(DATABASE);
                yield new Login(TestMariaDb.url(DATABASE, TestMariaDb.port()), "root", "");
            }
            case H2 -> new Login("jdbc:h2:" + folder.resolve(DATABASE) + ";DB_CLOSE_DELAY=-1;WRITE_DELAY=0", "sa", "");
        };
        execute("create table account (id int primary key, balance int not null)");
        execute("insert into account values (0, 0), (1, 0), (2, 0)");
    }

    /** The views of an undo log would be seen by other tests that share the server. */
    @AfterEach
    void dropDatabase() throws SQLException {
        if (server != Server.POSTGRES) {
            execute(server == Server.H2 ? "shutdown" : "drop database " + DATABASE);
        }
    }

    /**
     * Leaves three transactions in a new ledger: the first is undecided, the second is decided, and the third is also
     * committed but not reported, if its branch has a commit marker.
     */
    private void leaveBranches(Mode mode) throws Exception {
        execute("update account set balance = 0");
        ledger = Files.createTempDirectory(folder, "ledger");
        FakeTransactions transactions = new FakeTransactions();
        try (Nemcon nemcon = openLedger();
                NemconDataSource source = open(transactions, mode)) {
            AgentPort port = nemcon.agentPort();
            // Commit markers raise the high-water mark only of a registered resource.
            port.request(new SessionCommand.RegisterAgent(NAME, 0)).get();
            GroupId group = ((Answer.Status) port.query(new Query.Status()).get()).group();
            for (int account = 0; account < ACCOUNTS; account++) {
                Gtrid gtrid = new Gtrid(group, 1, port.session(), account + 1L);
                transactions.begin(gtrid);
                PlainSql.execute(source, "update account set balance = 1 where id = " + account);
                Branch branch = transactions.suspend().branch(DATABASE);
                Witness marker = branch.prepare().witness();
                if (account > 0) {
                    port.request(new SessionCommand.Decide(
                                    gtrid, Decision.COMMIT, Reason.NONE, List.of(new DecidedBranch(NAME, 1, marker))))
                            .get();
                }
                if (account > 1 && marker.isPresent()) {
                    assertThat(branch.commit().ended()).isEqualTo(Ended.COMMITTED);
                }
                branch.release();
            }
        }
        if (server == Server.H2) {
            execute("shutdown immediately"); // An embedded database dies with its application.
        }
    }

    private void assertRecovers(Nemcon nemcon, String what) throws Exception {
        eventually().alias(what).untilAsserted(() -> {
            assertThat(health(nemcon).faults()).isEmpty();
            assertThat(health(nemcon).work().rolledBack()).isEqualTo(1);
            assertThat(unfinished(nemcon).branches()).isEmpty();
            assertThat(unfinished(nemcon).scanWanted()).isFalse();
        });
        assertThat(balances()).as(what).containsExactly(0, 1, 1);
        assertThat(incidents(nemcon)).as(what).isEmpty();
    }

    /** A branch is reported as lost in the second round that misses it, so this waits for more than two. */
    private static void assertReports(Nemcon nemcon, String remedy) throws Exception {
        eventually().until(() -> health(nemcon).work().rounds() > 2);
        assertThat(health(nemcon).faults()).anyMatch(fault -> fault.contains(remedy));
        assertThat(unfinished(nemcon).branches()).hasSize(2);
        assertThat(unfinished(nemcon).scanWanted()).isTrue();
        assertThat(incidents(nemcon)).isEmpty();
    }

    private static void assertNoObstacle(RecoverableResource agent) throws Exception {
        try (agent) {
            assertThat(agent.prepared()).isEmpty();
            assertThat(agent.otherModes().obstacle()).isEmpty();
        }
    }

    private void assertAnswersForDecisions(RecoverableResource agent) throws Exception {
        FakeTransactions transactions = new FakeTransactions();
        transactions.lastResourceCommitEnabled = true;
        try (NemconDataSource source = open(transactions, Mode.LOCAL)) {
            for (boolean commits : List.of(true, false)) {
                Gtrid gtrid = transactions.begin().gtrid;
                PlainSql.execute(source, "update account set balance = balance + 1");
                Branch branch = transactions.suspend().branch(DATABASE);
                assertThat(branch.lastResourceRefusal()).isEmpty();
                if (!commits) {
                    assertThat(agent.decidedToCommit(gtrid)).isFalse();
                }
                assertThat(branch.decide().ended()).isEqualTo(commits ? Ended.COMMITTED : Ended.ROLLED_BACK);
                branch.release();
                assertThat(agent.decidedToCommit(gtrid)).isEqualTo(commits);
            }
        }
        assertThat(agent.oldDecisions(new GroupId(1), 1)).isEmpty();
    }

    private Nemcon openLedger() {
        return Nemcon.open(NemconConfig.embedded(ledger).closeTimeout(Duration.ofMillis(200)));
    }

    private NemconDataSource open(FakeTransactions transactions, Mode mode) throws SQLException {
        return NemconDataSource.builder(transactions, new FakeRegistrar(), DATABASE)
                .url(owner.url())
                .user(owner.user())
                .password(owner.password())
                .mode(mode)
                .maximumPoolSize(ACCOUNTS)
                .examine(false)
                .build();
    }

    private Undo undo() {
        return Undo.in(owner.url(), owner.user(), owner.password());
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = owner.connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private List<Integer> balances() throws SQLException {
        List<Integer> balances = new ArrayList<>();
        try (Connection connection = owner.connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select balance from account order by id")) {
            while (rows.next()) {
                balances.add(rows.getInt(1));
            }
        }
        return balances;
    }

    private static VitalSigns health(Nemcon nemcon) {
        return ParticipantAgent.of(nemcon).vitals().get(0);
    }

    private static Answer.Unfinished unfinished(Nemcon nemcon) throws Exception {
        return (Answer.Unfinished)
                nemcon.agentPort().query(new Query.Unfinished(NAME)).get();
    }

    private static List<Answer.IncidentInfo> incidents(Nemcon nemcon) throws Exception {
        return ((Answer.Incidents)
                        nemcon.agentPort().query(Query.Incidents.open()).get())
                .incidents();
    }

    private static ConditionFactory eventually() {
        return await().atMost(Duration.ofSeconds(40)).pollInterval(Duration.ofMillis(50));
    }
}
