package io.nemcon.xa.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.decision.DecisionCheck;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.diagnosis.Finding.Verdict;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.TestMariaDb;
import io.nemcon.xa.testkit.TestPostgres;
import io.nemcon.xa.undo.Undo;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The doctor runs each check, or names it as skipped. */
class SkippedChecksIT {

    private static final String DATABASE = "skipped";

    private static AdapterSettings settings(String url, Mode mode) {
        Duration timeout = Duration.ofSeconds(5);
        return new AdapterSettings(new ResourceName("orders"), url, null, null, Map.of(), timeout, timeout, false)
                .withMode(mode);
    }

    private static String mariaDb() throws SQLException {
        TestMariaDb.recreateDatabase(DATABASE);
        return TestMariaDb.url(DATABASE, TestMariaDb.port());
    }

    @Test
    void allChecksThatTheTimeDoesNotSufficeForAreNamed() throws SQLException {
        TestPostgres.resetDatabase(DATABASE);
        AdapterSettings settings = settings(TestPostgres.ownerUrl(DATABASE, TestPostgres.port()), Mode.TWO_PHASE);

        assertThat(Doctor.examine(settings, new TimeLeft(Duration.ZERO)).with(Verdict.SKIPPED))
                .extracting(Finding::check)
                .containsExactly(
                        Trial.LEFTOVERS, Trial.PREPARE, Trial.FAILED_BRANCH, Trial.READ_ONLY_BRANCH, "lock waits");
    }

    @Test
    void aReadOnlyServerInLocalModeNamesTheChecksThatNeedAPrimary() throws SQLException {
        String url = mariaDb();
        TestMariaDb.execute(url, "set global read_only = on");
        try {
            assertThat(Doctor.examine(settings(url, Mode.LOCAL)).with(Verdict.SKIPPED))
                    .extracting(Finding::check)
                    .contains(DecisionCheck.TABLE_CHECK_NAME, DecisionCheck.DECIDED_BY_CHECK_NAME);
        } finally {
            TestMariaDb.execute(url, "set global read_only = off");
        }
    }

    @Test
    void aDatabaseWithoutAnAdapterNamesTheRisksThatWereNotChecked(@TempDir Path folder) {
        String url = "jdbc:derby:" + folder.resolve("orders");
        try {
            assertThat(Doctor.examine(settings(url + ";create=true", Mode.LOCAL))
                            .with(Verdict.SKIPPED))
                    .extracting(Finding::risk)
                    .containsExactlyInAnyOrder(RiskKind.UNSAFE_LAST_RESOURCE, RiskKind.UNNOTICED_RESTORE);
        } finally {
            assertThatThrownBy(() -> DriverManager.getConnection(url + ";shutdown=true"))
                    .hasMessageContaining("shutdown");
        }
    }

    @Test
    void aCounterTableThatThisUserMayOnlyReadIsARisk(@TempDir Path folder) throws SQLException {
        String url = "jdbc:h2:" + folder.resolve("orders");
        try (Connection admin = DriverManager.getConnection(url, "sa", "");
                Statement statement = admin.createStatement()) {
            statement.execute("create table nemcon_counter (writer numeric(18) primary key, steps numeric(18));"
                    + " insert into nemcon_counter values (0, 7);"
                    + " create user clerk password 'secret'; grant select on nemcon_counter to clerk");

            assertThat(Doctor.examine(settings(url + ";USER=clerk;PASSWORD=secret", Mode.LOCAL))
                            .with(Verdict.NOTE))
                    .extracting(Finding::risk)
                    .contains(RiskKind.UNNOTICED_RESTORE);
        }
    }

    @Test
    void lockWaitsAreCheckedInLocalMode() throws SQLException {
        String url = mariaDb();
        TestMariaDb.execute(url, "create or replace user skipped", "grant all on " + DATABASE + ".* to skipped");
        try {
            assertThat(Doctor.examine(settings(url.replace("user=root", "user=skipped"), Mode.LOCAL))
                            .findings())
                    .filteredOn(Finding::check, "lock waits")
                    .singleElement()
                    .satisfies(note -> assertThat(note.mend()).startsWith("GRANT PROCESS"));
        } finally {
            TestMariaDb.execute(url, "drop user skipped");
        }
    }

    @Test
    void whatADataSourceWouldReportAtItsStartIsAFinding() throws SQLException {
        String url = mariaDb();
        TestMariaDb.execute(url, "create table item (id int primary key)");
        Undo.in(url, null, null).installAll();
        TestMariaDb.execute(url, "drop procedure nemcon_record_intent");

        assertThat(Doctor.examine(settings(url, Mode.UNDO)).findings())
                .extracting(Finding::risk)
                .contains(RiskKind.OUTDATED_TABLES);
    }
}
