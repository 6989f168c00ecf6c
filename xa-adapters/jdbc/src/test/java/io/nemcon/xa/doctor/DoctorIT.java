package io.nemcon.xa.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.decision.DecisionCheck;
import io.nemcon.xa.diagnosis.CommitMode;
import io.nemcon.xa.diagnosis.Diagnosis;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.diagnosis.Finding.Verdict;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Adapters;
import io.nemcon.xa.testkit.FakeRegistrar;
import io.nemcon.xa.testkit.FakeTransactions;
import io.nemcon.xa.testkit.TestMariaDb;
import io.nemcon.xa.testkit.TestPostgres;
import io.nemcon.xa.timeouts.TimeoutDialect;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Diagnoses of real databases, with and without faults. */
class DoctorIT {

    private static final String DATABASE = "clinic";

    private String url;

    @BeforeEach
    void createDatabase() throws SQLException {
        TestPostgres.resetDatabase(DATABASE);
        url = TestPostgres.ownerUrl(DATABASE, TestPostgres.port());
    }

    @AfterEach
    void nothingOfAnExaminationIsLeft() throws SQLException {
        assertThat(TestPostgres.selectValue(
                        url, "select count(*) from pg_prepared_xacts where database = current_database()"))
                .isEqualTo("0");
    }

    private static AdapterSettings settings(String url) {
        Duration timeout = Duration.ofSeconds(5);
        return new AdapterSettings(new ResourceName("orders"), url, null, null, Map.of(), timeout, timeout, false);
    }

    private static List<String> checks(Diagnosis diagnosis, Verdict verdict) {
        return diagnosis.with(verdict).stream().map(Finding::check).distinct().toList();
    }

    @Test
    void aSoundPostgresIsFitForTwoPhaseSql() {
        Diagnosis diagnosis = Doctor.examine(settings(url));
        assertThat(diagnosis.problems()).isEmpty();
        assertThat(diagnosis.fit()).isTrue();
        assertThat(diagnosis.mode()).isEqualTo(CommitMode.TWO_PHASE_SQL);
        assertThat(checks(diagnosis, Verdict.OK))
                .containsExactly(
                        "server version",
                        "driver version",
                        "max_prepared_transactions",
                        "rights",
                        DecisionCheck.TABLE_CHECK_NAME,
                        DecisionCheck.DECIDED_BY_CHECK_NAME,
                        Trial.PREPARE,
                        Trial.OWN_SESSION_KILLED,
                        Trial.RESOLVE,
                        Trial.WITNESS,
                        Trial.FAILED_BRANCH,
                        Trial.READ_ONLY_BRANCH,
                        TimeoutDialect.CHECK);
        assertThat(diagnosis.facts().server()).startsWith("PostgreSQL ");
        assertThat(diagnosis.facts().driver()).startsWith("PostgreSQL JDBC Driver 42.");
    }

    @Test
    void aServerThatCannotPrepareIsToldTheStatementThatMendsItAndTheModeThatFits() throws Exception {
        try (PostgresServer server = PostgresServer.builder()
                .setting("max_prepared_transactions", "0")
                .start()) {
            Diagnosis diagnosis = Doctor.examine(settings(TestPostgres.createOwnerRole(server)));
            assertThat(diagnosis.fit()).isFalse();
            assertThat(diagnosis.mode()).isEqualTo(CommitMode.UNDO_REDO);
            assertThat(diagnosis.problems())
                    .contains("max_prepared_transactions is 0")
                    .contains("ALTER SYSTEM SET max_prepared_transactions = 100");
            assertThat(checks(diagnosis, Verdict.SKIPPED)).containsExactly("trial");
        }
    }

    @Test
    void aServerWithItsPreparedTransactionsUsedUpIsFoundOut() throws Exception {
        try (PostgresServer server = PostgresServer.builder()
                .setting("max_prepared_transactions", "1")
                .start()) {
            String full = TestPostgres.createOwnerRole(server);
            TestPostgres.execute(full, "begin; select pg_current_xact_id(); prepare transaction 'somebody'");
            Diagnosis diagnosis = Doctor.examine(settings(full));
            assertThat(diagnosis.fit()).isFalse();
            assertThat(diagnosis.with(Verdict.NOTE).toString())
                    .contains("1 of 1 prepared transaction slots are in" + " use");
            assertThat(diagnosis.problems()).contains(Trial.PREPARE).contains("max_prepared_transactions");
        }
    }

    @Test
    void whoCannotEndWhatOthersPrepareIsToldBeforeItHappensAndOnceItDid() throws SQLException {
        String gid = "nemcon:" + branchOfAnotherGroup();
        TestPostgres.executeAsSuperuser(
                url,
                "drop role if exists clerk",
                "drop role if exists seller",
                "create role clerk login in role " + TestPostgres.OWNER,
                "create role seller login");
        TestPostgres.execute(url, "create table sale (id int)", "grant insert on sale to seller");
        AdapterSettings clerk = settings(TestPostgres.asRole("clerk", url));
        String fix = "GRANT \"seller\" TO \"clerk\"";
        try {
            Diagnosis before = Doctor.examine(clerk);
            assertThat(before.fit()).as(before.problems()).isTrue();
            assertThat(before.with(Verdict.NOTE)).extracting(Finding::mend).contains(fix);

            TestPostgres.execute(
                    TestPostgres.asRole("seller", url),
                    "begin; select pg_current_xact_id(); prepare transaction '" + gid + "'");
            Diagnosis after = Doctor.examine(clerk);
            assertThat(after.fit()).isFalse();
            assertThat(after.mode()).isEqualTo(CommitMode.TWO_PHASE_SQL);
            assertThat(after.problems()).contains("prepared branches of role seller", fix);
            assertThat(Adapters.forUrl(clerk.url()).open(clerk))
                    .as("an application that finishes its own is not kept out by it")
                    .isNotNull();

            TestPostgres.executeAsSuperuser(url, fix);
            Diagnosis mended = Doctor.examine(clerk);
            assertThat(mended.fit()).as(mended.problems()).isTrue();
            assertThat(checks(mended, Verdict.OK)).contains("rights");
            assertThat(Doctor.examine(settings(TestPostgres.asRole("seller", url)))
                            .with(Verdict.NOTE))
                    .as("clerk is its agent now, and a GRANT in both directions is refused")
                    .extracting(Finding::mend)
                    .noneMatch(remedy -> remedy.contains("GRANT \"clerk\""));
        } finally {
            TestPostgres.executeAsSuperuser(
                    url, "rollback prepared '" + gid + "'", "drop owned by seller", "drop role clerk, seller");
        }
    }

    private static BranchId branchOfAnotherGroup() {
        return BranchId.of(new Gtrid(new GroupId(77), 1, new SessionId(5), 1), new ResourceName("orders"), 1);
    }

    @Test
    void aDatabaseThatDoesNotAnswerIsAFindingAndNotAnException() throws Exception {
        int nobody = FreePorts.port();
        Diagnosis diagnosis = Doctor.examine(settings(TestPostgres.ownerUrl(DATABASE, nobody)));
        assertThat(diagnosis.facts().answered()).isFalse();
        assertThat(diagnosis.fit()).isFalse();
        assertThat(diagnosis.problems()).contains("does not answer");
    }

    @Test
    void aNewMariaDbIsFitAndStaysAsEmptyAsItWas() throws SQLException {
        TestMariaDb.recreateDatabase(DATABASE);
        String maria = TestMariaDb.url(DATABASE, TestMariaDb.port());
        assertThat(Doctor.examine(settings(maria)).problems()).isEmpty();
        assertThat(TestMariaDb.selectValue(maria, "show tables")).isNull();

        TestMariaDb.createCommitMarkerTable(DATABASE);
        Diagnosis diagnosis = Doctor.examine(settings(maria));
        assertThat(diagnosis.problems()).isEmpty();
        assertThat(checks(diagnosis, Verdict.OK)).contains(Trial.OWN_SESSION_KILLED, Trial.RESOLVE, Trial.WITNESS);
        assertThat(TestMariaDb.selectValue(maria, "select count(*) from nemcon_witness"))
                .isEqualTo("0");
    }

    @Test
    void aRefusedLoginIsNoInabilityToPrepare() throws SQLException {
        TestMariaDb.recreateDatabase(DATABASE);
        String maria = TestMariaDb.url(DATABASE, TestMariaDb.port()).replace("user=root", "user=nobody&password=wrong");
        Diagnosis diagnosis = Doctor.examine(settings(maria));
        assertThat(diagnosis.facts().answered()).isTrue();
        assertThat(diagnosis.mode()).isEqualTo(CommitMode.TWO_PHASE_SQL);
        assertThat(diagnosis.problems()).contains("cannot be used", "check user and password");

        Diagnosis noSuchRole = Doctor.examine(settings(TestPostgres.asRole("nobody", url)));
        assertThat(noSuchRole.facts().answered()).as("as released").isFalse();
        assertThat(noSuchRole.mode()).isEqualTo(CommitMode.TWO_PHASE_SQL);
        assertThat(noSuchRole.problems()).contains("cannot be used", "check user and password");
    }

    @Test
    void aServerThatStartsUpIsToBeWaitedForAndIsNoStandby() throws Exception {
        try (PostgresThatStarts server = new PostgresThatStarts()) {
            Diagnosis diagnosis = Doctor.examine(settings(server.url()));
            assertThat(diagnosis.facts().answered()).isFalse();
            assertThat(diagnosis.problems())
                    .contains("the database system is starting up")
                    .contains("to fix it: wait");
        }
    }

    @Test
    void anUnknownDatabaseIsNamed() {
        Diagnosis diagnosis = Doctor.examine(settings("jdbc:oracle:thin:@db1/orders"));
        assertThat(diagnosis.fit()).isFalse();
        assertThat(diagnosis.mode()).isEqualTo(CommitMode.XA_RESOURCE);
        assertThat(diagnosis.problems())
                .contains("jdbc:oracle:thin:@db1/orders")
                .contains("sys.pending_trans$");
    }

    @Test
    void ofH2ItSaysWhatItCannotPromise() {
        Diagnosis diagnosis = Doctor.examine(settings("jdbc:h2:mem:clinic;DB_CLOSE_DELAY=-1"));
        assertThat(diagnosis.problems()).isEmpty();
        assertThat(diagnosis.mode()).isEqualTo(CommitMode.XA_RESOURCE);
        assertThat(diagnosis.with(Verdict.NOTE).toString()).contains("dies with its process");
    }

    @Test
    void aRegistrationTriesTheDatabaseOutAndLeavesThePoolSound() throws SQLException {
        FakeTransactions transactions = new FakeTransactions();
        try (NemconDataSource orders = NemconDataSource.builder(transactions, new FakeRegistrar(), "orders")
                .url(url)
                .maximumPoolSize(1)
                .build()) {
            assertThat(orders.getConnection()).satisfies(connection -> {
                assertThat(connection.isValid(5)).isTrue();
                connection.close();
            });
        }
    }

    @Test
    void aDatabaseThatFailsItsTrialIsNotRegistered() throws Exception {
        try (PostgresServer server = PostgresServer.builder()
                .setting("max_prepared_transactions", "1")
                .start()) {
            String full = TestPostgres.createOwnerRole(server);
            TestPostgres.execute(full, "begin; select pg_current_xact_id(); prepare transaction 'somebody'");
            FakeRegistrar registrar = new FakeRegistrar();
            assertThatThrownBy(() -> NemconDataSource.builder(new FakeTransactions(), registrar, "orders")
                            .url(full)
                            .build())
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("resource orders: " + Trial.PREPARE)
                    .hasMessageContaining("max_prepared_transactions");
            assertThat(registrar.isEmpty()).isTrue();
        }
    }
}
