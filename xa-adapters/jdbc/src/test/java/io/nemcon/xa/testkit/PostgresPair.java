package io.nemcon.xa.testkit;

import static org.awaitility.Awaitility.await;

import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.fixtures.database.Standby;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.Callable;

/** A PostgreSQL server, and a standby that follows it once that is started. */
public final class PostgresPair implements AutoCloseable {

    private static final int COMMIT_TIMEOUT_MS = 500;
    private static final Duration LONG = Duration.ofMinutes(1);

    private final PostgresServer primary;
    private PostgresServer standby;

    private PostgresPair(PostgresServer primary) {
        this.primary = primary;
    }

    public static PostgresPair startPrimary(Path folder) throws IOException, SQLException {
        PostgresServer primary = PostgresServer.builder()
                .setting("max_prepared_transactions", "16")
                .start(folder, "primary");
        TestPostgres.handToOwner(primary);
        return new PostgresPair(primary);
    }

    public PostgresServer primary() {
        return primary;
    }

    /** The URL for data sources and agents, whose role owns the database and is no superuser. */
    public String primaryUrl() {
        return TestPostgres.asOwner(adminUrl(primary));
    }

    public String standbyUrl() {
        return TestPostgres.asOwner(adminUrl(standby));
    }

    private static String adminUrl(PostgresServer server) {
        return TestPostgres.adminUrl("postgres", server.port());
    }

    /** Runs statements as the database's owner. */
    public void onPrimary(String... statements) throws SQLException {
        TestPostgres.execute(primaryUrl(), statements);
    }

    /** Runs statements as the superuser. */
    public void administerPrimary(String... statements) throws SQLException {
        TestPostgres.execute(adminUrl(primary), statements);
    }

    public String askPrimary(String query) throws SQLException {
        return TestPostgres.ask(adminUrl(primary), query);
    }

    public String askStandby(String query) throws SQLException {
        return TestPostgres.ask(adminUrl(standby), query);
    }

    /** From now on the server answers to no commit before the standby has it, be there one or not. */
    public void waitForStandby() throws SQLException {
        administerPrimary(
                "alter system set synchronous_standby_names = '" + Standby.NAME + "'", "select pg_reload_conf()");
        soon(() -> Standby.NAME.equals(askPrimary("show synchronous_standby_names")));
        awaitThatCommitsWait();
        soon(() ->
                standby == null || askPrimary("select 1 from pg_stat_replication where sync_state = 'sync'") != null);
    }

    /**
     * Sessions know the setting before those who commit obey it: the checkpointer tells them, when it has read it too.
     */
    private void awaitThatCommitsWait() throws SQLException {
        if (standby != null) {
            return; // whether it answers is asked of it
        }
        soon(() -> {
            commitWithoutPatience();
            return commitsWait();
        });
    }

    private boolean commitsWait() throws SQLException {
        return askPrimary("select 1 from pg_stat_activity where wait_event = 'SyncRep'") != null;
    }

    /** Fails in place of waiting for ever. */
    private static void soon(Callable<Boolean> condition) {
        await().atMost(LONG).until(condition);
    }

    private void commitWithoutPatience() throws SQLException {
        try (Connection connection = DriverManager.getConnection(adminUrl(primary));
                Statement statement = connection.createStatement()) {
            connection.setNetworkTimeout(Runnable::run, COMMIT_TIMEOUT_MS);
            statement.execute("select pg_logical_emit_message(true, 'nemcon', 'does this commit wait?')");
        } catch (SQLException unanswered) {
            // so it may be waiting: its server is asked
        }
    }

    public void waitForNobody() throws SQLException {
        administerPrimary("alter system reset synchronous_standby_names", "select pg_reload_conf()");
        soon(() -> !commitsWait());
    }

    /** From a copy of the server's files, taken while it runs. */
    public void startStandby() throws IOException, SQLException {
        standby = Standby.asSuperuser(primary).server();
    }

    public void stopPrimary() throws IOException {
        primary.close();
    }

    /** The server is gone, and its standby takes over. */
    public void failOver() throws IOException, SQLException {
        stopPrimary();
        askStandby("select pg_promote()");
    }

    @Override
    public void close() throws IOException {
        if (standby != null) {
            standby.close();
        }
        primary.close();
    }
}
