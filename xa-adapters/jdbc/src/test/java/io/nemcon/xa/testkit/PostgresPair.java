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

/** A PostgreSQL primary server, and a standby that a test can start. */
public final class PostgresPair implements AutoCloseable {

    private static final int COMMIT_TIMEOUT_MS = 500;
    private static final Duration AWAIT_TIMEOUT = Duration.ofMinutes(1);

    private final PostgresServer primary;
    private PostgresServer standby;

    private PostgresPair(PostgresServer primary) {
        this.primary = primary;
    }

    public static PostgresPair startPrimary(Path folder) throws IOException, SQLException {
        PostgresServer primary = PostgresServer.builder()
                .setting("max_prepared_transactions", "16")
                .start(folder, "primary");
        TestPostgres.createOwnerRole(primary);
        return new PostgresPair(primary);
    }

    public PostgresServer primary() {
        return primary;
    }

    /** Returns the URL for data sources and agents. Its role owns the database, and is not a superuser. */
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
    public void executeOnPrimary(String... statements) throws SQLException {
        TestPostgres.execute(primaryUrl(), statements);
    }

    /** Runs statements as the superuser. */
    public void executeOnPrimaryAsAdmin(String... statements) throws SQLException {
        TestPostgres.execute(adminUrl(primary), statements);
    }

    public String queryPrimary(String query) throws SQLException {
        return TestPostgres.selectValue(adminUrl(primary), query);
    }

    public String queryStandby(String query) throws SQLException {
        return TestPostgres.selectValue(adminUrl(standby), query);
    }

    /** Makes the primary acknowledge a commit only after the standby has it, even if no standby is running. */
    public void enableSynchronousReplication() throws SQLException {
        executeOnPrimaryAsAdmin(
                "alter system set synchronous_standby_names = '" + Standby.NAME + "'", "select pg_reload_conf()");
        awaitCondition(() -> Standby.NAME.equals(queryPrimary("show synchronous_standby_names")));
        awaitCommitsBlocking();
        awaitCondition(() ->
                standby == null || queryPrimary("select 1 from pg_stat_replication where sync_state = 'sync'") != null);
    }

    /**
     * Waits until commits really block. Sessions show the new setting earlier, but commits obey it only after the
     * checkpointer has reloaded it too.
     */
    private void awaitCommitsBlocking() throws SQLException {
        if (standby != null) {
            return; // Commits do not block with a standby. The caller checks its sync_state.
        }
        awaitCondition(() -> {
            tryCommitWithShortTimeout();
            return isCommitWaitingForStandby();
        });
    }

    private boolean isCommitWaitingForStandby() throws SQLException {
        return queryPrimary("select 1 from pg_stat_activity where wait_event = 'SyncRep'") != null;
    }

    /** Waits until the condition holds, and fails after a timeout. */
    private static void awaitCondition(Callable<Boolean> condition) {
        await().atMost(AWAIT_TIMEOUT).until(condition);
    }

    private void tryCommitWithShortTimeout() throws SQLException {
        try (Connection connection = DriverManager.getConnection(adminUrl(primary));
                Statement statement = connection.createStatement()) {
            connection.setNetworkTimeout(Runnable::run, COMMIT_TIMEOUT_MS);
            statement.execute("select pg_logical_emit_message(true, 'nemcon', 'does this commit wait?')");
        } catch (SQLException unanswered) {
            // The commit may be waiting for the standby, which the caller checks in pg_stat_activity.
        }
    }

    public void disableSynchronousReplication() throws SQLException {
        executeOnPrimaryAsAdmin("alter system reset synchronous_standby_names", "select pg_reload_conf()");
        awaitCondition(() -> !isCommitWaitingForStandby());
    }

    /** Starts the standby from an online copy of the primary's files. */
    public void startStandby() throws IOException, SQLException {
        standby = Standby.asSuperuser(primary).server();
    }

    public void stopPrimary() throws IOException {
        primary.close();
    }

    /** Stops the primary, and promotes the standby. */
    public void failOver() throws IOException, SQLException {
        stopPrimary();
        queryStandby("select pg_promote()");
    }

    /** Kills the standby, and waits until it has recovered. */
    public void crashStandby() throws IOException {
        standby.process().crash();
        standby.startAgain();
    }

    @Override
    public void close() throws IOException {
        if (standby != null) {
            standby.close();
        }
        primary.close();
    }
}
