package io.nemcon.xa.testkit;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.postgresql.PGConnection;

/**
 * One real PostgreSQL for all tests of this JVM, set up to survive crashes. Data sources and agents log in as
 * {@link #OWNER}; the superuser is for the tests' own administration.
 */
public final class TestPostgres {

    /** The role that owns the tests' databases. It is no superuser. */
    public static final String OWNER = "bank_owner";

    private static final Set<String> DATABASES = ConcurrentHashMap.newKeySet();
    private static final Map<String, String> BACKENDS = new ConcurrentHashMap<>();
    private static final EmbeddedPostgres SERVER = start();

    private TestPostgres() {}

    private static EmbeddedPostgres start() {
        try {
            EmbeddedPostgres server = EmbeddedPostgres.builder()
                    .setServerConfig("max_prepared_transactions", "64")
                    .setServerConfig("fsync", "on")
                    .setServerConfig("synchronous_commit", "on")
                    .start();
            execute(url("postgres", server.getPort()), "create role " + OWNER + " login");
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (SQLException e) {
            throw new IllegalStateException("the owner's role was not created", e);
        }
    }

    public static int port() {
        return SERVER.getPort();
    }

    /** Makes a database empty, and makes it if there is none. */
    public static void empty(String database) throws SQLException {
        if (DATABASES.add(database)) {
            execute(url("postgres", port()), "create database " + database + " owner " + OWNER);
        }
        execute(
                url(database, port()),
                "drop schema public cascade",
                "create schema public authorization " + OWNER,
                "alter default privileges in schema public grant all on tables to " + OWNER,
                "alter default privileges in schema public grant all on sequences to " + OWNER);
    }

    /** The URL for data sources and agents. */
    public static String ownerUrl(String database, int port) {
        return asOwner(url(database, port));
    }

    public static String asOwner(String url) {
        return url.replace("user=postgres", "user=" + OWNER);
    }

    public static String asAdmin(String url) {
        return url.replace("user=" + OWNER, "user=postgres");
    }

    /** The superuser's URL. */
    public static String url(String database, int port) {
        return "jdbc:postgresql://localhost:" + port + "/" + database + "?user=postgres";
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

    /**
     * Identifies the session of a connection to this port by the pid that its driver was given. A pooler makes that up,
     * so the backend that serves the session now is noted for {@link #kill}.
     */
    public static String sessionOf(Connection connection, int port) throws SQLException {
        String session = Integer.toString(connection.unwrap(PGConnection.class).getBackendPID());
        if (port != port()) {
            try (Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery("select pg_backend_pid()")) {
                row.next();
                BACKENDS.put(session, row.getString(1));
            }
        }
        return session;
    }

    /** Terminates the backend of a session that {@link #sessionOf} has named. */
    public static void kill(String session) throws SQLException {
        ask(
                url("postgres", port()),
                "select pg_terminate_backend(" + BACKENDS.getOrDefault(session, session) + ", 30000)");
    }

    /** Crashes the server: one backend dies by SIGKILL, the rest with it, and then it recovers from its log. */
    public static void crash(String url) throws SQLException {
        try (Connection victim = DriverManager.getConnection(url)) {
            int pid = victim.unwrap(PGConnection.class).getBackendPID();
            ProcessHandle.of(pid).orElseThrow().destroyForcibly();
            while (isAlive(victim)) {
                Thread.onSpinWait();
            }
        }
        while (!answers(url)) {
            Thread.onSpinWait();
        }
    }

    private static boolean isAlive(Connection connection) {
        try (Statement statement = connection.createStatement()) {
            return statement.execute("select 1");
        } catch (SQLException dead) {
            return false;
        }
    }

    private static boolean answers(String url) {
        try {
            return ask(url, "select 1").equals("1");
        } catch (SQLException notYet) {
            return false;
        }
    }
}
