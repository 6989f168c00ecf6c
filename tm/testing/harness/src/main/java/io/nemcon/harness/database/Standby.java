package io.nemcon.harness.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.List;

/**
 * A streaming standby of a PostgreSQL server, which may have one at a time. Used by one thread at a time.
 *
 * <pre>
 * Standby standby = Standby.synchronous(server);
 * standby.cutOff();   // commits on the server wait from now on
 * standby.failOver(); // the server's port now leads to what the standby had
 * </pre>
 */
public final class Standby implements AutoCloseable {

    private static final String NAME = "standby";
    private static final String ROLE = "replicator";
    private static final String CONNECTION = "primary_conninfo";

    private final PostgresBankServer primary;
    private final BaseBackup files;
    private final PostgresBankServer server;

    private Standby(PostgresBankServer primary, BaseBackup files, PostgresBankServer server) {
        this.primary = primary;
        this.files = files;
        this.server = server;
    }

    /** Starts a standby that commits do not wait for. Returns when it has caught up. */
    public static Standby asynchronous(BankServer primary) throws IOException, SQLException {
        return start(PostgresBankServer.of(primary), false);
    }

    /** Starts a standby that every commit waits for, also after it is closed. Returns when it has caught up. */
    public static Standby synchronous(BankServer primary) throws IOException, SQLException {
        return start(PostgresBankServer.of(primary), true);
    }

    private static Standby start(PostgresBankServer primary, boolean synchronous) throws IOException, SQLException {
        dropRole(primary);
        PlainSql.execute(primary.admin(), "CREATE ROLE " + ROLE + " LOGIN REPLICATION");
        BaseBackup files = BaseBackup.take(primary);
        Path data = files.folder();
        Files.createFile(data.resolve("standby.signal"));
        Files.write(
                data.resolve("postgresql.auto.conf"),
                List.of("synchronous_standby_names = ''", "wal_retrieve_retry_interval = '200ms'"),
                StandardOpenOption.APPEND);
        Standby standby = new Standby(primary, files, primary.startOn(data));
        try {
            standby.reconnect();
            if (synchronous) {
                primary.set("synchronous_standby_names", NAME);
                standby.awaitOnPrimary("is synchronous", "sync_state = 'sync'");
                standby.awaitCaughtUp();
            }
            return standby;
        } catch (IOException | SQLException e) {
            standby.close();
            throw e;
        }
    }

    /** Removes the role of former standbys, so that the server counts as a single one again. */
    public static void dropRole(BankServer server) throws SQLException {
        PlainSql.execute(server.admin(), "DROP ROLE IF EXISTS " + ROLE);
    }

    /** Returns the standby as a server at a port of its own. It is read-only until it is promoted. */
    public BankServer server() {
        return server;
    }

    /** Ends replication. The standby receives nothing that the primary writes after this returns. */
    public void cutOff() throws IOException, SQLException {
        server.set(CONNECTION, "");
        Waiting.until(
                "the standby of " + primary.bank().name() + " is cut off",
                () -> PlainSql.number(server.admin(), "SELECT count(*) FROM pg_stat_wal_receiver") == 0);
    }

    /** Resumes replication, and returns when the standby has caught up. */
    public void reconnect() throws IOException, SQLException {
        server.set(CONNECTION, "host=127.0.0.1 port=" + primary.port() + " user=" + ROLE + " application_name=" + NAME);
        awaitCaughtUp();
    }

    /** Waits until the standby has all that the primary has forced to disk by now. */
    public void awaitCaughtUp() throws IOException, SQLException {
        String position = PlainSql.text(primary.admin(), "SELECT pg_current_wal_flush_lsn()");
        awaitOnPrimary("has caught up", "state = 'streaming' AND flush_lsn >= '" + position + "'");
    }

    private void awaitOnPrimary(String what, String condition) throws IOException {
        String query = "SELECT count(*) FROM pg_stat_replication WHERE application_name = ? AND " + condition;
        Waiting.until(
                "the standby of " + primary.bank().name() + " " + what,
                () -> PlainSql.number(primary.admin(), query, NAME) > 0);
    }

    /**
     * Kills the primary and promotes the standby, which stays at its own port and has no standby itself. Idempotent.
     */
    public void promote() throws IOException, SQLException {
        primary.lives().crash();
        cutOff();
        Waiting.until(
                "the standby of " + primary.bank().name() + " is promoted",
                () -> PlainSql.number(
                                server.admin(),
                                "SELECT CASE WHEN pg_is_in_recovery() THEN pg_promote()::int ELSE 1 END")
                        == 1);
    }

    /**
     * Promotes the standby and moves it to the primary's port, as a virtual address would move. From then on the
     * primary's {@link BankServer} stands for it, and this object is closed.
     *
     * @return the state that the old primary had when it was killed
     */
    public BaseBackup failOver() throws IOException, SQLException {
        promote();
        server.lives().stop();
        close();
        return files.restore();
    }

    @Override
    public void close() {
        server.close();
    }
}
