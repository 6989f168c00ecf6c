package io.nemcon.harness.database;

import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.fixtures.database.RestartableServer;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;

/**
 * A database server that this process has started, with the operations that differ between databases. Thread-safe,
 * except for {@link #lives}.
 */
public interface BankServer extends AutoCloseable {

    /** Returns its database, accessed as the user of the apps. On PostgreSQL that is the owner, and no superuser. */
    BankDatabase bank();

    /** Returns connections of the server's administrator to that database. */
    DataSource admin();

    /** Starts it if it is not running, and waits until it accepts connections. */
    void startAgain() throws IOException;

    /** Returns the PostgreSQL server, for standbys and backups. Fails for other databases. */
    default PostgresServer postgres() {
        throw new UnsupportedOperationException(bank().name() + " is not a PostgreSQL server");
    }

    /**
     * Returns its standby. PostgreSQL starts one now. MariaDB and MySQL have an asynchronous one if they come from
     * {@link DatabaseKind#startForFailovers}.
     */
    BankStandby standby(boolean synchronous) throws IOException, SQLException;

    /** Backs it up while it runs. MariaDB and MySQL need their standby for that, whose files are copied. */
    BankBackup backUp() throws IOException, SQLException;

    /** Returns its processes, which are others after a promotion. */
    RestartableServer lives();

    /** Returns its port on the loopback address. */
    int port();

    /** Returns the login of an app, at the server's own port or at that of a proxy in front of it. */
    BankLogin login(String app, int port);

    /** Returns the login of an app at the server's own port. */
    default BankLogin login(String app) {
        return login(app, port());
    }

    /** Gives these tables an undo log. Apps that log in from now on use undo mode. */
    void useUndoLog(String... tables) throws SQLException;

    /**
     * Returns the names of all prepared branches; in undo mode those that have voted and are undecided. The name of a
     * branch of ours contains its gtrid in lower-case hexadecimal digits.
     */
    List<String> prepared() throws SQLException;

    /** Returns how many connections this app still has. */
    int connectionsOf(String app) throws SQLException;

    /** Returns how many of this app's connections are in a transaction that has locked a row. */
    int lockingTransactionsOf(String app) throws SQLException;

    /** Whether the server may keep a prepared branch that it lists only after a restart. */
    boolean mayHidePrepared();

    @Override
    void close();
}
