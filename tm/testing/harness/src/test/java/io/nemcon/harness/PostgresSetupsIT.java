package io.nemcon.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.fixtures.database.BaseBackup;
import io.nemcon.fixtures.database.PgBouncer;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.database.Standby;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.database.PostgresBankServer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The harness's standbys, backups and poolers do to a PostgreSQL server what the tests that use them rely on. */
class PostgresSetupsIT {

    @TempDir
    private Path folder;

    private final Teardown teardown = new Teardown();
    private BankServer server;

    @BeforeEach
    void start() throws Exception {
        server = teardown.add(DatabaseKind.POSTGRESQL.start("bank", folder, 10));
        PlainSql.execute(server.bank().plain(), "CREATE TABLE note (id INT)");
    }

    @AfterEach
    void stop() {
        teardown.close();
    }

    private void insert(int id) throws SQLException {
        PlainSql.execute(server.bank().plain(), "INSERT INTO note VALUES (" + id + ")");
    }

    private static List<String> notes(BankServer of) throws SQLException {
        return PlainSql.texts(of.bank().plain(), "SELECT id FROM note ORDER BY id");
    }

    @Test
    void aRestoreLosesLaterCommitsUntilTheNewestStateIsBroughtBack() throws Exception {
        insert(1);
        BaseBackup backup = BaseBackup.take(server.postgres());
        insert(2);

        BaseBackup newest = backup.restore();
        assertThat(notes(server)).containsExactly("1");

        newest.restore();
        assertThat(notes(server)).containsExactly("1", "2");
    }

    @Test
    void anAsynchronousStandbyTakesOverWithoutWhatWasCommittedAfterItWasCutOff() throws Exception {
        Standby standby = teardown.add(Standby.asynchronous(server.postgres()));
        insert(1);
        standby.awaitCaughtUp();
        standby.cutOff();
        insert(2);

        BankServer oldPrimary =
                teardown.add(PostgresBankServer.of(server).on(standby.failOver().open()));
        insert(3);

        assertThat(notes(server)).containsExactly("1", "3");
        assertThat(notes(oldPrimary)).containsExactly("1", "2");
    }

    @Test
    void aCommitWaitsForASynchronousStandbyThatIsCutOff() throws Exception {
        Standby standby = teardown.add(Standby.synchronous(server.postgres()));
        insert(1);
        standby.cutOff();
        FutureTask<Integer> commit = new FutureTask<>(() -> {
            insert(2);
            return 2;
        });
        new Thread(commit).start();
        String waiting = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
        await().atMost(Duration.ofMinutes(1)).until(() -> PlainSql.number(server.admin(), waiting) == 1);

        standby.failOver();

        assertThat(commit).failsWithin(Duration.ofMinutes(1));
        teardown.add(Standby.synchronous(server.postgres()));
        insert(3);
        assertThat(notes(server)).containsExactly("1", "3");
    }

    @Test
    void anAppLogsInThroughPgBouncerAndIsNoSuperuser() throws Exception {
        PostgresBankServer postgres = PostgresBankServer.of(server);
        for (PgBouncer.PoolMode mode : PgBouncer.PoolMode.values()) {
            PgBouncer pooler = teardown.add(postgres.startPooler(mode));
            BankLogin login = postgres.loginThrough(pooler, "app", pooler.port());
            try (Connection connection = DriverManager.getConnection(login.url(), login.user(), login.password());
                    var statement = connection.createStatement();
                    var row = statement.executeQuery("SELECT rolsuper FROM pg_roles WHERE rolname = current_user")) {
                assertThat(row.next()).isTrue();
                assertThat(row.getBoolean(1)).isFalse();
            }
        }
    }
}
