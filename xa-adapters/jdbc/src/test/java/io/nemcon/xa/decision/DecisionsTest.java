package io.nemcon.xa.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.agent.DecisionRecords;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.spi.AdapterSettings;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The rows of one data source in its table of decisions, and what they let an agent conclude. */
class DecisionsTest {

    private static final String URL = "jdbc:h2:mem:decisions;DB_CLOSE_DELAY=-1";
    private static final GroupId GROUP = new GroupId(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final List<DecidedBranch> OTHERS = List.of(
            new DecidedBranch(new ResourceName("stock"), 1 << 30 | 1, new Witness("8812/1")),
            new DecidedBranch(new ResourceName("mail"), 2, Witness.NONE));

    /** A server whose history the test changes. */
    private static final class Server extends DecisionTable {
        volatile String timeline = "1";
        volatile boolean synchronous;
        volatile String unsuitable = "";
        volatile boolean mayAlter = true;

        @Override
        protected ServerState state(Connection connection) {
            return new ServerState("run", timeline, synchronous, "", unsuitable, "");
        }

        @Override
        protected String upgrade() {
            return mayAlter ? super.upgrade() : "ALTER TABLE forbidden ADD details INT";
        }
    }

    private final Server server = new Server();
    private final SharedConnection connection =
            new SharedConnection(withinMs -> DriverManager.getConnection(URL), TIMEOUT, false);
    private final Decisions decisions = open(false);
    private final AgentsDecisions agent = new AgentsDecisions(server, this::asAgent, TIMEOUT);

    private Decisions open(boolean mustDecide) {
        AdapterSettings settings =
                new AdapterSettings(new ResourceName("orders"), URL, "sa", null, Map.of(), TIMEOUT, TIMEOUT, false);
        return new Decisions(settings, server, connection, mustDecide, Duration.ofHours(1));
    }

    private <T> T asAgent(AgentsDecisions.Task<T> task) throws ResourceUnreachableException {
        try {
            return connection.run(task);
        } catch (SQLException e) {
            throw new ResourceUnreachableException("no answer", e);
        }
    }

    @AfterEach
    void close() throws SQLException {
        decisions.close();
        execute("drop table if exists nemcon_decision");
    }

    private static Gtrid tx(long sequence) {
        return new Gtrid(GROUP, 1, new SessionId(2), sequence);
    }

    private Decision ready(long sequence) {
        Decision decision = decisions.of(tx(sequence));
        assertThat(decision.makeReady()).isEmpty();
        return decision;
    }

    private static Decision commit(Decision decision) throws SQLException {
        decision.store(OTHERS);
        try (Connection own = DriverManager.getConnection(URL);
                PreparedStatement insert = own.prepareStatement(decision.insert())) {
            decision.bind(insert);
            insert.executeUpdate();
        }
        return decision;
    }

    private static void execute(String sql) throws SQLException {
        try (Connection own = DriverManager.getConnection(URL);
                Statement statement = own.createStatement()) {
            statement.execute(sql);
        }
    }

    private static int commits() throws SQLException {
        try (Connection own = DriverManager.getConnection(URL);
                Statement statement = own.createStatement();
                ResultSet row = statement.executeQuery("select count(*) from nemcon_decision where outcome = 'C'")) {
            row.next();
            return row.getInt(1);
        }
    }

    private static void createTableOfTheLastRelease() throws SQLException {
        execute("CREATE TABLE nemcon_decision (gtrid VARCHAR(56) NOT NULL PRIMARY KEY, outcome CHAR(1) NOT NULL,"
                + " decided_at NUMERIC(19) NOT NULL)");
    }

    @Test
    void aDecisionKeepsTheOtherBranchesAndStaysUntilTheGroupHasAcknowledgedIt() throws Exception {
        Decision decision = commit(ready(1));

        decisions.removeNow();
        assertThat(agent.ask(tx(1), true)).isEqualTo(new DecisionRecords.Committed(tx(1), OTHERS, Witness.NONE));

        decision.acknowledged();
        decisions.removeNow();
        assertThat(commits()).isZero();
    }

    /** With one batch a round, a busy application would write rows faster than they go. */
    @Test
    void oneRoundRemovesAllThatAreDue() throws SQLException {
        for (int i = 1; i <= DecisionRemover.BATCH_MAX + 1; i++) {
            commit(ready(i)).acknowledged();
        }

        decisions.removeNow();

        assertThat(commits()).isZero();
    }

    @Test
    void aSessionCountsAsActiveAfterItsCloseOnlyIfItHasUnreportedCommits() throws Exception {
        commit(ready(1)).acknowledged();
        assertThat(agent.activeSessions(GROUP, 10)).hasSize(1);
        decisions.close();
        assertThat(agent.activeSessions(GROUP, 10)).isEmpty();

        try (Decisions again = open(false)) {
            Decision unreported = again.of(tx(2));
            assertThat(unreported.makeReady()).isEmpty();
            commit(unreported);
        }
        assertThat(agent.activeSessions(GROUP, 10)).hasSize(1);
        assertThat(agent.commitsFrom(tx(1), 10))
                .containsExactly(new DecisionRecords.Committed(tx(2), OTHERS, Witness.NONE));
    }

    @Test
    void aDatabaseThatMayBeInAnOlderStateSaysCommittedButNeverTheOpposite() throws Exception {
        commit(ready(1));
        Decision late = ready(2);

        assertThat(agent.ask(tx(1), false)).isInstanceOf(DecisionRecords.Committed.class);
        assertThat(agent.ask(tx(2), false)).isInstanceOf(DecisionRecords.Unknown.class);

        commit(late); // so the question wrote nothing
    }

    @Test
    void aTableThatWasDroppedIsCreatedAgainAndAnswersOnlyForLaterTransactions() throws Exception {
        commit(ready(1));
        Decision prepared = ready(2);
        execute("drop table nemcon_decision");
        decisions.checkAgain();

        ready(3);

        assertThat(agent.ask(tx(1), true)).isInstanceOf(DecisionRecords.Unknown.class);
        assertThat(agent.ask(tx(2), true)).isInstanceOf(DecisionRecords.Unknown.class);
        assertThat(agent.ask(tx(3), true)).isEqualTo(new DecisionRecords.NotCommitted());
        assertThat(prepared.makeReady())
                .as("the old table may have had a row that kept this commit out")
                .contains("recreated");
    }

    @Test
    void afterAFailoverWithoutASynchronousStandbyAMissingRowProvesNothing() throws Exception {
        ready(1);
        server.timeline = "2";

        assertThat(agent.ask(tx(1), true)).isInstanceOf(DecisionRecords.Unknown.class);
        assertThat(agent.activeSessions(GROUP, 10).get(0).suspicion()).contains("timeline 1 to 2");

        decisions.checkAgain();
        ready(2);
        assertThat(agent.ask(tx(1), true)).isInstanceOf(DecisionRecords.Unknown.class);
        assertThat(agent.ask(tx(2), true)).isEqualTo(new DecisionRecords.NotCommitted());
        assertThat(agent.activeSessions(GROUP, 10).get(0).suspicion()).isEmpty();
    }

    @Test
    void afterAFailoverToASynchronousStandbyTheDatabaseAnswersAsBefore() throws Exception {
        server.synchronous = true;
        ready(1);
        server.timeline = "2";

        assertThat(agent.ask(tx(1), true)).isEqualTo(new DecisionRecords.NotCommitted());
        assertThat(agent.activeSessions(GROUP, 10).get(0).suspicion()).isEmpty();
    }

    @Test
    void aServerThatLeavesTheAllowListDecidesOnlyIfItCannotPrepare() {
        ready(1);
        server.unsuitable = "it has a standby";
        decisions.checkAgain();

        assertThat(decisions.of(tx(2)).makeReady()).contains("it has a standby");
        assertThat(decisions.of(tx(3)).isPossible()).isFalse();
        try (Decisions unprepared = open(true)) {
            assertThat(unprepared.of(tx(4)).makeReady()).isEmpty();
        }

        server.unsuitable = "";
        decisions.checkAgain();
        ready(5);
    }

    @Test
    void aTableOfTheLastReleaseGetsItsColumnAndKeepsItsRows() throws Exception {
        createTableOfTheLastRelease();
        Gtrid old = new Gtrid(GROUP, 1, new SessionId(1), 7);
        String insert = "INSERT INTO nemcon_decision (gtrid, outcome, decided_at) VALUES ('%s', '%s', 0)";
        execute(insert.formatted(DecisionRows.key(old, DecisionTable.OF_SESSION), "S"));
        execute(insert.formatted(old, "C"));
        assertThat(agent.ask(old, true)).isEqualTo(new DecisionRecords.Committed(old, List.of(), Witness.NONE));

        commit(ready(1));
        execute(insert.formatted(DecisionRows.key(old, 8), "C")); // the last release goes on writing there

        assertThat(agent.ask(tx(1), true)).isEqualTo(new DecisionRecords.Committed(tx(1), OTHERS, Witness.NONE));
        assertThat(agent.ask(old, true)).isInstanceOf(DecisionRecords.Committed.class);
        assertThat(agent.ask(DecisionRows.key(old, 9), true)).isEqualTo(new DecisionRecords.NotCommitted());
    }

    @Test
    void whereTheColumnCannotBeAddedOnlyADatabaseThatCannotPrepareDecides() throws Exception {
        createTableOfTheLastRelease();
        server.mayAlter = false;

        assertThat(decisions.of(tx(1)).makeReady()).contains("ALTER TABLE");
        try (Decisions unprepared = open(true)) {
            Decision decision = unprepared.of(tx(2));
            assertThat(decision.makeReady()).isEmpty();
            commit(decision);
        }
        assertThat(agent.ask(tx(2), true)).isEqualTo(new DecisionRecords.Committed(tx(2), List.of(), Witness.NONE));
    }
}
