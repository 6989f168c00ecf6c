package io.nemcon.xa.conformance;

import static io.nemcon.xa.conformance.ContractApplication.ORDERS;
import static io.nemcon.xa.conformance.ContractCase.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.Branch;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Vote;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.conformance.StoppedApplication.Step;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.FakeRegistrar;
import io.nemcon.xa.testkit.FakeTransactions;
import io.nemcon.xa.testkit.TestPostgres;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Several embedded ledgers use the same databases, at the same time or one after the other. */
class EmbeddedLedgersIT {

    private static final String ADVICE_COMMITTED = "The transaction has committed";
    private static final String ADVICE_NOT_COMMITTED = "The transaction has not committed";
    private static final String ADVICE_UNKNOWN = "The outcome is unknown";
    private static final Pattern SUGGESTED_SQL_PATTERN = Pattern.compile(": ([A-Z][^;]*); Evidence");

    @TempDir
    private Path folder;

    private ContractCase fixture;

    private void createDatabase(DatabaseAndMode combination) throws SQLException {
        ConformanceDatabase database = combination.newDatabase(folder);
        database.reset();
        if (combination.product() == Product.POSTGRES) {
            TestPostgres.executeAsSuperuser(database.url(), "drop schema if exists nemcon_tx cascade");
        }
        try (Connection connection = database.connect()) {
            ContractCase.createAccounts(connection);
        }
        database.installModeSchema();
        fixture = new ContractCase(combination, database, combination.createLogin(database), folder.resolve("first"));
    }

    @AfterEach
    void emptyDatabase() throws SQLException {
        fixture.close();
        fixture.database().reset();
        fixture.database().shutDown();
    }

    private ContractApplication openWithNewLedger(String name) throws SQLException {
        return new ContractApplication(
                folder.resolve(name),
                fixture.login(),
                fixture.stockUrl(),
                (nemcon, resource) -> NemconDataSource.builder(nemcon, resource).maximumPoolSize(2));
    }

    /** Returns the warning about the database under test after its agent's first round; null if there is none. */
    private static String warningAtStartUp(ContractApplication application) {
        ParticipantAgent agent = application.agent();
        eventually()
                .until(() ->
                        agent.vitals().stream().allMatch(vitals -> vitals.work().rounds() > 0));
        return agent.warnings().get(new ResourceName(ORDERS));
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRES_TWO_PHASE", "MYSQL_TWO_PHASE"})
    void secondInstanceWithSeveralDatabasesIsWarnedAtStartUp(DatabaseAndMode combination) throws Exception {
        createDatabase(combination);
        assertThat(warningAtStartUp(fixture.open())).isNull();

        try (ContractApplication second = openWithNewLedger("second")) {
            assertThat(warningAtStartUp(second)).contains("another ledger", "half committed", "nemcon.group");
            assertThat(second.agent().vitals()).allMatch(vitals -> vitals.isHealthy());
            second.transfer(1);
        }
        fixture.assertTransferred(1, 1);
    }

    @ParameterizedTest
    @EnumSource(names = "MYSQL_TWO_PHASE")
    void incidentAdviceForBranchesOfLostLedgerMatchesItsDecisions(DatabaseAndMode combination) throws Exception {
        createDatabase(combination);
        StoppedApplication.runAndKill(fixture);

        List<IncidentInfo> incidents = incidentsOfANewLedger();

        for (IncidentInfo incident : incidents) {
            String advice = incident.evidence();
            assertThat(advice)
                    .containsAnyOf(ADVICE_COMMITTED, ADVICE_NOT_COMMITTED, ADVICE_UNKNOWN)
                    .doesNotContain("did not answer");
            if (!advice.contains(ADVICE_NOT_COMMITTED)) {
                assertThat(advice).doesNotContainIgnoringCase("roll");
            }
        }
        assertThat(incidents.stream().anyMatch(one -> one.evidence().contains(ADVICE_COMMITTED)))
                .as("a commit is proved: %s", incidents)
                .isEqualTo(combination != DatabaseAndMode.POSTGRES_TWO_PHASE);
        assertThat(incidents.stream().anyMatch(one -> one.evidence().contains(ADVICE_NOT_COMMITTED)))
                .as("a rollback is proved: %s", incidents)
                .isEqualTo(combination.mode() == Mode.LOCAL);

        for (IncidentInfo incident : incidents) {
            if (!incident.evidence().contains(ADVICE_UNKNOWN)) {
                runSuggestedSql(incident);
            }
        }
        assertOriginalLedgerRecoversRemainingBranches();
    }

    /** An H2 server does not keep the prepared branches of a killed application in two-phase mode. */
    @Tag("release")
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.MATCH_NONE,
            names = {"(DERBY|FIREBIRD).*", "(MYSQL|H2)_TWO_PHASE"})
    void incidentAdviceForBranchesOfLostLedgerMatchesItsDecisionsInOtherModes(DatabaseAndMode combination)
            throws Exception {
        incidentAdviceForBranchesOfLostLedgerMatchesItsDecisions(combination);
    }

    /** Nothing proves this outcome, because the other database is PostgreSQL and was not the last resource. */
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.MATCH_ANY,
            names = {"(POSTGRES|MYSQL|MARIADB)_TWO_PHASE", ".*_UNDO"})
    void sqlSuggestedToOperatorCommitsPreparedBranch(DatabaseAndMode combination) throws Exception {
        createDatabase(combination);
        FakeTransactions lost = new FakeTransactions();
        FakeRegistrar agent = new FakeRegistrar();
        try (NemconDataSource source = fixture.login()
                .configure(NemconDataSource.builder(lost, agent, ORDERS))
                .examine(false)
                .build()) {
            lost.begin();
            PlainSql.execute(source, "update account set balance = -1 where id = 1");
            Branch branch = lost.suspend().branch(ORDERS);
            assertThat(branch.prepare().vote()).isEqualTo(Vote.YES);
            branch.release();
            RecoverableResource resource = agent.resource(ORDERS);

            String statement = resource.statementToFinish(resource.prepared().get(0), Decision.COMMIT);

            eventually()
                    .ignoreExceptions()
                    .until(
                            () -> { // MariaDB refuses the statement until the branch's session has ended.
                                try (Connection connection = fixture.database().connect()) {
                                    ContractCase.execute(connection, statement);
                                    return true;
                                }
                            });
        }
        assertThat(fixture.database().preparedBranches()).isEmpty();
        assertThat(fixture.withdrawnAmount(1)).isEqualTo(1);
    }

    private List<IncidentInfo> incidentsOfANewLedger() throws Exception {
        try (ContractApplication replacement = openWithNewLedger("empty")) {
            eventually().until(() -> replacement.incidents().size() == countPreparedBranches());
            Answer open = replacement
                    .nemcon()
                    .agentPort()
                    .query(Query.Incidents.open())
                    .get();
            return ((Answer.Incidents) open).incidents();
        }
    }

    private int countPreparedBranches() throws SQLException {
        return fixture.database().preparedBranches().size()
                + Integer.parseInt(
                        TestPostgres.selectValue(fixture.stockUrl(), "select count(*) from pg_prepared_xacts"));
    }

    private void runSuggestedSql(IncidentInfo incident) throws SQLException {
        Matcher statement = SUGGESTED_SQL_PATTERN.matcher(incident.evidence());
        assertThat(statement.find()).as(incident.evidence()).isTrue();
        int before = countPreparedBranches();
        try (Connection connection = incident.resource().value().equals(ORDERS)
                ? fixture.database().connect()
                : DriverManager.getConnection(fixture.stockUrl())) {
            ContractCase.execute(connection, statement.group(1));
        }
        assertThat(countPreparedBranches()).isEqualTo(before - 1);
    }

    private void assertOriginalLedgerRecoversRemainingBranches() throws Exception {
        try (Nemcon withoutDatabases = Nemcon.open(NemconConfig.embedded(fixture.ledger()))) {
            assertThat(ParticipantAgent.of(withoutDatabases).awaitRecovery(Duration.ZERO))
                    .extracting(ResourceName::value)
                    .containsExactly(ORDERS, ContractApplication.STOCK);
        }
        ContractApplication old = fixture.open();
        assertThat(old.agent().awaitRecovery(Duration.ofMinutes(1))).isEmpty();
        assertThat(countPreparedBranches()).isZero();
        assertThat(old.incidents()).isEmpty();
        for (Step step : Step.values()) {
            fixture.assertTransferred(
                    step.ordinal(), step.isDecided(fixture.login().mode()) ? 1 : 0);
        }
    }
}
