package io.nemcon.xa.testkit;

import io.nemcon.fixtures.database.ColdBackup;
import io.nemcon.fixtures.database.InnoDbServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** One real MariaDB for all tests of this JVM, set up to survive crashes. */
public final class TestMariaDb {

    /**
     * A branch of a connection that has just gone must not be finished: the server would lose it, and shows no sign.
     */
    private static final long INNODB_LETS_GO_NANOS = 100_000_000;

    private static final InnoDbServer SERVER = InnoDbServer.startMariaDb();

    private TestMariaDb() {}

    public static int port() {
        return SERVER.port();
    }

    /** Rolls back whatever is prepared, and makes the database anew. */
    public static void empty(String database) throws SQLException {
        rollbackPrepared(url("", port()));
        create(database);
    }

    /** Makes the database anew, and leaves all else as it is. */
    public static void create(String database) throws SQLException {
        execute(url("", port()), "drop database if exists " + database, "create database " + database);
    }

    /** As if it had been there long before: of branches that are older than the table nothing is known. */
    public static void makeWitnessTable(String database) throws SQLException {
        execute(
                url(database, port()),
                "CREATE TABLE nemcon_witness (branch VARBINARY(40) NOT NULL PRIMARY KEY, connection_id BIGINT UNSIGNED"
                        + " NOT NULL, server_started BIGINT NOT NULL, prepared_at BIGINT NOT NULL, one_phase BOOLEAN NOT"
                        + " NULL, KEY (prepared_at)) ENGINE=InnoDB COMMENT='Nemcon, since 0'");
    }

    /** Every prepared branch of the server, as literals for SQL. */
    public static List<String> prepared(String url) throws SQLException {
        List<String> found = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("xa recover format='SQL'")) {
            while (rows.next()) {
                found.add(rows.getString(4));
            }
        }
        return found;
    }

    /** Ends every other connection first, for only then what they prepared can be rolled back. */
    public static void rollbackPrepared(String url) throws SQLException {
        for (String xid : prepared(url)) {
            killOthers(url);
            while (prepared(url).contains(xid)) {
                tryTo(url, "xa rollback " + xid);
            }
        }
    }

    private static void killOthers(String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            List<String> others = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery(
                    "select id from information_schema.processlist where id <> connection_id() and user = 'root'")) {
                while (rows.next()) {
                    others.add(rows.getString(1));
                }
            }
            for (String id : others) {
                kill(url, id);
            }
        }
    }

    private static void tryTo(String url, String sql) {
        try {
            execute(url, sql);
        } catch (SQLException gone) {
            // what was to be ended is gone already, or not yet free
        }
    }

    public static String url(String database, int port) {
        return "jdbc:mariadb://localhost:" + port + "/" + database + "?user=root";
    }

    public static void execute(String url, String... statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    /** The first column of the first row, as text. */
    public static String ask(String url, String query) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            return rows.next() ? rows.getString(1) : null;
        }
    }

    /** Ends the server's side of a connection, and waits until it is gone, and a little longer. */
    public static void kill(String url, String connectionId) throws SQLException {
        tryTo(url, "kill connection " + connectionId);
        while (ask(url, "select id from information_schema.processlist where id = " + connectionId) != null) {
            Thread.onSpinWait();
        }
        LockSupport.parkNanos(INNODB_LETS_GO_NANOS);
    }

    /** What the server has written into its log up to now. */
    public static String log() {
        return SERVER.process().log();
    }

    public static ColdBackup backUp() throws IOException, SQLException {
        return ColdBackup.take(SERVER.process(), Path.of(ask(url("", port()), "select @@datadir")), SERVER::startAgain);
    }

    /** Crashes the server, which then recovers from its log. */
    public static void crash() {
        SERVER.crashAndRestart();
    }
}
