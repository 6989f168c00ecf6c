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
 * Transactions over PostgreSQL and H2 in undo mode and MariaDB with two-phase commit, whose owner is killed at any
 * moment.
 */
class ThreeDatabasesIT {

    private static final String DATABASE = "three";
    private static final Duration LONG = Duration.ofMinutes(1);

    private final PostgresEngine postgres = new PostgresEngine();
    private final MariaDbEngine mariaDb = new MariaDbEngine();

    @TempDir
    private Path folder;

    @BeforeEach
    void install() throws SQLException {
        String[] accounts = {
            "create table account (id int primary key, balance int)", "insert into account values (1, 0)"
        };
        postgres.make(DATABASE);
        postgres.execute(DATABASE, accounts);
        postgres.install(DATABASE);
        mariaDb.make(DATABASE);
        mariaDb.execute(DATABASE, accounts);
        try (Connection connection = h2()) {
            for (String sql : accounts) {
                TestServer.run(connection, sql);
            }
            for (var step : new H2Engine()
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

    private Connection h2() throws SQLException {
        return DriverManager.getConnection(h2Url(), "sa", "");
    }

    @Test
    void whatAKilledOwnerLeftIsEndedTheSameWayEverywhere() throws Exception {
        killOften(1);
    }

    @Test
    @Tag("release")
    void whatKilledOwnersLeftIsEndedTheSameWayEverywhere() throws Exception {
        killOften(2);
    }

    @Test
    @Tag("release")
    void whatKilledOwnersLeftIsEndedTheSameWayAfterManyKills() throws Exception {
        killOften(6);
    }

    private void killOften(int times) throws Exception {
        Random random = new Random(times);
        int before = 0;
        for (int i = 0; i < times; i++) {
            int done = before + workUntilKilled(1 + random.nextInt(8), random.nextInt(8_000));
            int found = recovered();
            assertThat(found).as("what was committed, and at most one more").isBetween(done, done + 1);
            before = found + 1; // by recovered() itself
        }
    }

    /** How many transactions were told to be done. */
    private int workUntilKilled(int transactions, int microsMore) throws IOException {
        String[] arguments = {
            folder.resolve("ledger").toString(), postgres.url(DATABASE), mariaDb.url(DATABASE), h2Url()
        };
        AtomicInteger done = new AtomicInteger();
        try (ChildProcess teller = ChildProcess.start("teller", folder, JvmLaunch.SMALL, Teller.class, arguments)) {
            teller.readOutput(line -> {
                if (line.equals(Teller.DONE) && done.incrementAndGet() == transactions) {
                    LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(microsMore)); // into the next transactions
                    // Unlike kill(), this leaves the rest of its output to be read.
                    ProcessHandle.of(teller.pid()).ifPresent(ProcessHandle::destroyForcibly);
                }
            });
            assertThat(done.get()).as(teller::obituary).isGreaterThanOrEqualTo(transactions);
        }
        return done.get();
    }

    /** The balance that all three have once the agents of another process have ended what was left. Adds one more. */
    private int recovered() throws Exception {
        try (Teller another =
                new Teller(folder.resolve("ledger"), postgres.url(DATABASE), mariaDb.url(DATABASE), h2Url())) {
            await().atMost(LONG).untilAsserted(() -> assertThat(List.of(
                            postgres.ask(DATABASE, "select count(*) from nemcon.branch where state in ('V', 'U')"),
                            mariaDb.ask(DATABASE, "xa recover"),
                            List.of(askH2("select count(*) from nemcon.branch where state in ('V', 'U')"))))
                    .as("what is not ended")
                    .isEqualTo(List.of(List.of("0"), List.of(), List.of("0"))));
            String balance = "select balance from account";
            String h2 = askH2(balance);
            assertThat(postgres.ask(DATABASE, balance)).containsExactly(h2);
            assertThat(mariaDb.ask(DATABASE, balance)).containsExactly(h2);
            another.addOne();
            assertThat(askH2(balance)).isEqualTo(Integer.toString(Integer.parseInt(h2) + 1));
            return Integer.parseInt(h2);
        }
    }

    private String askH2(String query) throws SQLException {
        try (Connection connection = h2();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getString(1);
        }
    }
}
