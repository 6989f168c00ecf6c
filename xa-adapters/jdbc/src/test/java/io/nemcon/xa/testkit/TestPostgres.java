package io.nemcon.xa.testkit;

import io.nemcon.fixtures.database.PostgresServer;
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
 * One real PostgreSQL for all tests of this JVM, set up to survive crashes. Everything of the product logs in as
 * {@link #OWNER}, who also creates the tables. The superuser is for the tests' own administration, and for what the
 * manual reserves for it.
 */
public final class TestPostgres {

    /** The role that owns the tests' databases. It is no superuser. */
    public static final String OWNER = "bank_owner";

    private static final String SUPERUSER = "postgres";
    private static final Set<String> DATABASES = ConcurrentHashMap.newKeySet();
    private static final Map<String, String> BACKENDS = new ConcurrentHashMap<>();
    private static final PostgresServer SERVER = start();

    private TestPostgres() {}

    private static PostgresServer start() {
        try {
            PostgresServer server = PostgresServer.builder()
                    .setting("max_prepared_transactions", "64")
                    .start();
            handToOwner(server);
            return server;
        } catch (SQLException e) {
            throw new IllegalStateException("the owner's role was not created", e);
        }
    }

    /** Creates the owner in a new server, gives it the database {@code postgres}, and returns its URL for that. */
    public static String handToOwner(PostgresServer server) throws SQLException {
        String url = ownerUrl("postgres", server.port());
        administer(url, "create role " + OWNER + " login", "alter database postgres owner to " + OWNER);
        return url;
    }

    public static PostgresServer server() {
        return SERVER;
    }

    public static int port() {
        return SERVER.port();
    }

    /** Makes a database empty, and makes it if there is none. */
    public static void empty(String database) throws SQLException {
        if (DATABASES.add(database)) {
            execute(adminUrl("postgres", port()), "create database " + database + " owner " + OWNER);
        }
        execute(
                adminUrl(database, port()),
                "drop schema public cascade",
                "create schema public authorization " + OWNER);
    }

    /** The URL for everything of the product, and for a test's own tables and queries. */
    public static String ownerUrl(String database, int port) {
        return "jdbc:postgresql://localhost:" + port + "/" + database + "?user=" + OWNER;
    }

    /** The superuser's URL. */
    public static String adminUrl(String database, int port) {
        return asAdmin(ownerUrl(database, port));
    }

    /** The same URL with another login. */
    public static String as(String role, String url) {
        if (!url.contains("?user=")) {
            throw new IllegalArgumentException("the URL names no user: " + url);
        }
        return url.replaceFirst("\\?user=\\w+", "?user=" + role);
    }

    public static String asOwner(String url) {
        return as(OWNER, url);
    }

    public static String asAdmin(String url) {
        return as(SUPERUSER, url);
    }

    /** Runs statements as the superuser in the database of this URL. */
    public static void administer(String url, String... statements) throws SQLException {
        execute(asAdmin(url), statements);
    }

    /**
     * Gives the owner the one further right that the manual names for redo and undo, or takes it back. It holds for the
     * whole shared server, so whoever gives it takes it back.
     */
    public static void letOwnerSilenceTriggers(boolean may) throws SQLException {
        String right = "set on parameter session_replication_role";
        execute(
                adminUrl("postgres", port()),
                may ? "grant " + right + " to " + OWNER : "revoke " + right + " from " + OWNER);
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
                adminUrl("postgres", port()),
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
