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

/** Tests the rows that a data source writes to its decision table, and what a recovery agent concludes from them. */
class DecisionsTest {

    private static final String URL = "jdbc:h2:mem:decisions;DB_CLOSE_DELAY=-1";
    private static final GroupId GROUP = new GroupId(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final List<DecidedBranch> OTHER_BRANCHES = List.of(
            new DecidedBranch(new ResourceName("stock"), 1 << 30 | 1, new Witness("8812/1")),
            new DecidedBranch(new ResourceName("mail"), 2, Witness.NONE));

    /** A decision table whose reported server state is set by the test. */
    private static final class FakeServerTable extends DecisionTable {
        volatile String timeline = "1";
        volatile boolean synchronousReplication;
        volatile String unsuitableReason = "";
        volatile boolean canAlterTable = true;

        @Override
        protected ServerState queryServerState(Connection connection) {
            return new ServerState(
                    "run",
                    timeline,
                    synchronousReplication
                            ? ServerState.Standbys.ALL_SYNCHRONOUS
                            : ServerState.Standbys.NONE_SYNCHRONOUS,
                    "",
                    unsuitableReason,
                    "");
        }

        @Override
        protected String addDetailsColumnSql() {
            return canAlterTable ? super.addDetailsColumnSql() : "ALTER TABLE forbidden ADD details INT";
        }
    }

    private final FakeServerTable server = new FakeServerTable();
    private final SharedConnection connection =
            new SharedConnection(timeoutMs -> DriverManager.getConnection(URL), TIMEOUT);
    private final Decisions decisions = openDecisions(false);
    private final AgentsDecisions agent = new AgentsDecisions(server, this::runAsAgent, TIMEOUT);

    private Decisions openDecisions(boolean mustBeLastResource) {
        AdapterSettings settings =
                new AdapterSettings(new ResourceName("orders"), URL, "sa", null, Map.of(), TIMEOUT, TIMEOUT, false);
        return new Decisions(settings, server, connection, mustBeLastResource, Duration.ofHours(1));
    }

    private <T> T runAsAgent(AgentsDecisions.Task<T> task) throws ResourceUnreachableException {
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

    private static Gtrid gtrid(long sequence) {
        return new Gtrid(GROUP, 1, new SessionId(2), sequence);
    }

    private LastResourceDecision newReadyDecision(long sequence) {
        LastResourceDecision decision = decisions.newDecision(gtrid(sequence));
        assertThat(decision.ensureReady()).isEmpty();
        return decision;
    }

    private static LastResourceDecision commitDecisionRow(LastResourceDecision decision) throws SQLException {
        decision.setPreparedBranches(OTHER_BRANCHES);
        try (Connection direct = DriverManager.getConnection(URL);
                PreparedStatement insert = direct.prepareStatement(decision.insertSql())) {
            decision.bindInsertParameters(insert);
            insert.executeUpdate();
        }
        return decision;
    }

    private static void execute(String sql) throws SQLException {
        try (Connection direct = DriverManager.getConnection(URL);
                Statement statement = direct.createStatement()) {
            statement.execute(sql);
        }
    }

    private static int countCommitRows() throws SQLException {
        try (Connection direct = DriverManager.getConnection(URL);
                Statement statement = direct.createStatement();
                ResultSet row = statement.executeQuery("select count(*) from nemcon_decision where outcome = 'C'")) {
            row.next();
            return row.getInt(1);
        }
    }

    private static void createTableWithoutDetailsColumn() throws SQLException {
        execute("CREATE TABLE nemcon_decision (gtrid VARCHAR(56) NOT NULL PRIMARY KEY, outcome CHAR(1) NOT NULL,"
                + " decided_at NUMERIC(19) NOT NULL)");
    }

    @Test
    void decisionRowListsOtherBranchesAndStaysUntilCoordinatorAcknowledges() throws Exception {
        LastResourceDecision decision = commitDecisionRow(newReadyDecision(1));

        decisions.removeAcknowledgedRowsNow();
        assertThat(agent.ask(gtrid(1), true))
                .isEqualTo(new DecisionRecords.Committed(gtrid(1), OTHER_BRANCHES, Witness.NONE));

        decision.onCoordinatorAcknowledged();
        decisions.removeAcknowledgedRowsNow();
        assertThat(countCommitRows()).isZero();
    }

    /** With only one batch per round, a busy application would write rows faster than they are removed. */
    @Test
    void oneRemovalRoundDeletesAllAcknowledgedRowsAcrossBatches() throws SQLException {
        for (int i = 1; i <= DecisionRemover.BATCH_MAX + 1; i++) {
            commitDecisionRow(newReadyDecision(i)).onCoordinatorAcknowledged();
        }

        decisions.removeAcknowledgedRowsNow();

        assertThat(countCommitRows()).isZero();
    }

    @Test
    void closedSessionStaysMarkedActiveOnlyIfItHasUnreportedCommits() throws Exception {
        commitDecisionRow(newReadyDecision(1)).onCoordinatorAcknowledged();
        assertThat(agent.activeSessions(GROUP, 10)).hasSize(1);
        decisions.close();
        assertThat(agent.activeSessions(GROUP, 10)).isEmpty();

        try (Decisions again = openDecisions(false)) {
            LastResourceDecision unreported = again.newDecision(gtrid(2));
            assertThat(unreported.ensureReady()).isEmpty();
            commitDecisionRow(unreported);
        }
        assertThat(agent.activeSessions(GROUP, 10)).hasSize(1);
        assertThat(agent.commitsFrom(gtrid(1), 10))
                .containsExactly(new DecisionRecords.Committed(gtrid(2), OTHER_BRANCHES, Witness.NONE));
    }

    @Test
    void readOnlyLookupFindsCommitsAndReturnsUnknownForMissingRow() throws Exception {
        commitDecisionRow(newReadyDecision(1));
        LastResourceDecision late = newReadyDecision(2);

        assertThat(agent.ask(gtrid(1), false)).isInstanceOf(DecisionRecords.Committed.class);
        assertThat(agent.ask(gtrid(2), false)).isInstanceOf(DecisionRecords.Unknown.class);

        commitDecisionRow(late); // This succeeds only because the lookup wrote no abort row.
    }

    @Test
    void droppedTableIsRecreatedAndEarlierOutcomesBecomeUnknown() throws Exception {
        commitDecisionRow(newReadyDecision(1));
        LastResourceDecision prepared = newReadyDecision(2);
        execute("drop table nemcon_decision");
        decisions.invalidateCachedCheck();

        newReadyDecision(3);

        assertThat(agent.ask(gtrid(1), true)).isInstanceOf(DecisionRecords.Unknown.class);
        assertThat(agent.ask(gtrid(2), true)).isInstanceOf(DecisionRecords.Unknown.class);
        assertThat(agent.ask(gtrid(3), true)).isEqualTo(new DecisionRecords.NotCommitted());
        assertThat(prepared.ensureReady().orElseThrow())
                .as("the old table may have had a row that kept this commit out")
                .contains("recreated");
    }

    @Test
    void missingRowMeansUnknownAfterFailoverToAsynchronousStandby() throws Exception {
        newReadyDecision(1);
        server.timeline = "2";

        assertThat(agent.ask(gtrid(1), true)).isInstanceOf(DecisionRecords.Unknown.class);
        assertThat(agent.activeSessions(GROUP, 10).get(0).suspicion()).contains("timeline 1 to 2");

        decisions.invalidateCachedCheck();
        newReadyDecision(2);
        assertThat(agent.ask(gtrid(1), true)).isInstanceOf(DecisionRecords.Unknown.class);
        assertThat(agent.ask(gtrid(2), true)).isEqualTo(new DecisionRecords.NotCommitted());
        assertThat(agent.activeSessions(GROUP, 10).get(0).suspicion()).isEmpty();
    }

    @Test
    void missingRowMeansNotCommittedAfterFailoverToSynchronousStandby() throws Exception {
        server.synchronousReplication = true;
        newReadyDecision(1);
        server.timeline = "2";

        assertThat(agent.ask(gtrid(1), true)).isEqualTo(new DecisionRecords.NotCommitted());
        assertThat(agent.activeSessions(GROUP, 10).get(0).suspicion()).isEmpty();
    }

    @Test
    void serverThatBecomesUnsuitableIsLastResourceOnlyIfItCannotPrepare() {
        newReadyDecision(1);
        server.unsuitableReason = "it has a standby";
        decisions.invalidateCachedCheck();

        assertThat(decisions.newDecision(gtrid(2)).ensureReady().orElseThrow()).contains("it has a standby");
        assertThat(decisions.newDecision(gtrid(3)).canBeLastResource()).isFalse();
        try (Decisions unprepared = openDecisions(true)) {
            assertThat(unprepared.newDecision(gtrid(4)).ensureReady()).isEmpty();
        }

        server.unsuitableReason = "";
        decisions.invalidateCachedCheck();
        newReadyDecision(5);
    }

    @Test
    void tableFromEarlierReleaseGetsDetailsColumnAndKeepsItsRows() throws Exception {
        createTableWithoutDetailsColumn();
        Gtrid old = new Gtrid(GROUP, 1, new SessionId(1), 7);
        String insert = "INSERT INTO nemcon_decision (gtrid, outcome, decided_at) VALUES ('%s', '%s', 0)";
        execute(insert.formatted(DecisionRows.keyInSameSession(old, DecisionTable.SESSION_ROW_SEQUENCE), "S"));
        execute(insert.formatted(old, "C"));
        assertThat(agent.ask(old, true)).isEqualTo(new DecisionRecords.Committed(old, List.of(), Witness.NONE));

        commitDecisionRow(newReadyDecision(1));
        execute(insert.formatted(
                DecisionRows.keyInSameSession(old, 8), "C")); // The earlier release can still insert rows.

        assertThat(agent.ask(gtrid(1), true))
                .isEqualTo(new DecisionRecords.Committed(gtrid(1), OTHER_BRANCHES, Witness.NONE));
        assertThat(agent.ask(old, true)).isInstanceOf(DecisionRecords.Committed.class);
        assertThat(agent.ask(DecisionRows.keyInSameSession(old, 9), true))
                .isEqualTo(new DecisionRecords.NotCommitted());
    }

    @Test
    void databaseWithoutDetailsColumnIsLastResourceOnlyIfItCannotPrepare() throws Exception {
        createTableWithoutDetailsColumn();
        server.canAlterTable = false;

        assertThat(decisions.newDecision(gtrid(1)).ensureReady().orElseThrow()).contains("ALTER TABLE");
        try (Decisions unprepared = openDecisions(true)) {
            LastResourceDecision decision = unprepared.newDecision(gtrid(2));
            assertThat(decision.ensureReady()).isEmpty();
            commitDecisionRow(decision);
        }
        assertThat(agent.ask(gtrid(2), true))
                .isEqualTo(new DecisionRecords.Committed(gtrid(2), List.of(), Witness.NONE));
    }
}
