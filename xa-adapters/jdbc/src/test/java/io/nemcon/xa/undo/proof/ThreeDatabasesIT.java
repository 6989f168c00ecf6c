package io.nemcon.xa.undo.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.xa.undo.install.UndoSchema.Capture;
import io.nemcon.xa.undo.install.UndoSchema.Choice;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills an application at a random moment while it runs transactions over PostgreSQL and H2 in undo mode and MariaDB in
 * two-phase mode.
 */
class ThreeDatabasesIT {

    private static final String DATABASE = "three";
    private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(1);

    private final PostgresTestServer postgres = new PostgresTestServer();
    private final MariaDbTestServer mariaDb = new MariaDbTestServer();

    @TempDir
    private Path folder;

    @BeforeEach
    void createDatabases() throws SQLException {
        String[] accounts = {
            "create table account (id int primary key, balance int)", "insert into account values (1, 0)"
        };
        postgres.recreateDatabase(DATABASE);
        postgres.execute(DATABASE, accounts);
        postgres.installUndoLog(DATABASE);
        mariaDb.recreateDatabase(DATABASE);
        mariaDb.execute(DATABASE, accounts);
        try (Connection connection = connectToH2()) {
            for (String sql : accounts) {
                TestServer.run(connection, sql);
            }
            for (var step : new H2TestServer()
                    .undoSchema(DATABASE)
                    .install(connection, new Choice(List.of(), Capture.UNDO, List.of()))
                    .steps()) {
                TestServer.run(connection, step.sql());
            }
        }
    }

    private String h2Url() {
        return "jdbc:h2:file:" + folder.resolve("h2");
    }

    private Connection connectToH2() throws SQLException {
        return DriverManager.getConnection(h2Url(), "sa", "");
    }

    @Test
    void allDatabasesAgreeAfterApplicationIsKilledOnce() throws Exception {
        killAndRecoverRepeatedly(1);
    }

    @Test
    @Tag("release")
    void allDatabasesAgreeAfterApplicationIsKilledTwice() throws Exception {
        killAndRecoverRepeatedly(2);
    }

    @Test
    @Tag("release")
    void allDatabasesAgreeAfterApplicationIsKilledManyTimes() throws Exception {
        killAndRecoverRepeatedly(6);
    }

    private void killAndRecoverRepeatedly(int times) throws Exception {
        Random random = new Random(times);
        int before = 0;
        for (int i = 0; i < times; i++) {
            int committed = before + runAppUntilKilled(1 + random.nextInt(8), random.nextInt(8_000));
            int found = recoverAndVerifyBalance();
            assertThat(found).as("what was committed, and at most one more").isBetween(committed, committed + 1);
            before = found + 1; // The verification commits one more increment.
        }
    }

    /** Returns the number of commits that the application reported before it was killed. */
    private int runAppUntilKilled(int transactions, int killDelayMicros) throws IOException {
        String[] arguments = {
            folder.resolve("ledger").toString(), postgres.url(DATABASE), mariaDb.url(DATABASE), h2Url()
        };
        AtomicInteger committed = new AtomicInteger();
        try (ChildProcess app =
                ChildProcess.start("teller", folder, JvmLaunch.SMALL, ThreeDatabaseApp.class, arguments)) {
            app.readOutput(line -> {
                if (line.equals(ThreeDatabaseApp.COMMITTED_LINE) && committed.incrementAndGet() == transactions) {
                    // Varies the moment of the kill.
                    LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(killDelayMicros));
                    // Unlike kill(), this leaves the rest of the process's output readable.
                    ProcessHandle.of(app.pid()).ifPresent(ProcessHandle::destroyForcibly);
                }
            });
            assertThat(committed.get()).as(app::obituary).isGreaterThanOrEqualTo(transactions);
        }
        return committed.get();
    }

    /**
     * Restarts the application, waits for recovery, and returns the balance, which must be equal in all three
     * databases. Before it returns, it commits one more increment.
     */
    private int recoverAndVerifyBalance() throws Exception {
        try (ThreeDatabaseApp restarted = new ThreeDatabaseApp(
                folder.resolve("ledger"), postgres.url(DATABASE), mariaDb.url(DATABASE), h2Url())) {
            await().atMost(RECOVERY_TIMEOUT)
                    .untilAsserted(() -> assertThat(List.of(
                                    postgres.queryRows(
                                            DATABASE, "select count(*) from nemcon.branch where state in ('V', 'U')"),
                                    mariaDb.queryRows(DATABASE, "xa recover"),
                                    List.of(queryH2("select count(*) from nemcon.branch where state in ('V', 'U')"))))
                            .as("what is not ended")
                            .isEqualTo(List.of(List.of("0"), List.of(), List.of("0"))));
            String balance = "select balance from account";
            String h2Balance = queryH2(balance);
            assertThat(postgres.queryRows(DATABASE, balance)).containsExactly(h2Balance);
            assertThat(mariaDb.queryRows(DATABASE, balance)).containsExactly(h2Balance);
            restarted.incrementAllBalances();
            assertThat(queryH2(balance)).isEqualTo(Integer.toString(Integer.parseInt(h2Balance) + 1));
            return Integer.parseInt(h2Balance);
        }
    }

    private String queryH2(String query) throws SQLException {
        try (Connection connection = connectToH2();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getString(1);
        }
    }
}
