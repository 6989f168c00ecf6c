package io.nemcon.xa.testkit;

import static org.awaitility.Awaitility.await;

import io.nemcon.fixtures.database.PostgresServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.postgresql.PGConnection;

/**
 * One real PostgreSQL server for all tests of this JVM, set up to survive crashes. Nemcon always logs in as {@link
 * #OWNER}, who also creates the tables. The superuser is used only for test administration, and where the manual
 * requires one.
 */
public final class TestPostgres {

    /** The role that owns the tests' databases. It is not a superuser. */
    public static final String OWNER = "bank_owner";

    private static final String SUPERUSER = "postgres";
    private static final Set<String> CREATED_DATABASES = ConcurrentHashMap.newKeySet();
    private static final Map<String, String> BACKEND_PID_BY_SESSION = new ConcurrentHashMap<>();
    private static final PostgresServer SERVER = start();

    private TestPostgres() {}

    private static PostgresServer start() {
        try {
            PostgresServer server = PostgresServer.builder()
                    .setting("max_prepared_transactions", "64")
                    .start();
            createOwnerRole(server);
            return server;
        } catch (SQLException e) {
            throw new IllegalStateException("the owner's role was not created", e);
        }
    }

    /**
     * Creates the role {@link #OWNER} in a new server, makes it the owner of the database {@code postgres}, and returns
     * its URL for that database.
     */
    public static String createOwnerRole(PostgresServer server) throws SQLException {
        String url = ownerUrl("postgres", server.port());
        executeAsSuperuser(url, "create role " + OWNER + " login", "alter database postgres owner to " + OWNER);
        return url;
    }

    public static PostgresServer server() {
        return SERVER;
    }

    public static int port() {
        return SERVER.port();
    }

    /** Empties the database's public schema, and creates the database if it does not exist. */
    public static void resetDatabase(String database) throws SQLException {
        if (CREATED_DATABASES.add(database)) {
            execute(adminUrl("postgres", port()), "create database " + database + " owner " + OWNER);
        }
        execute(
                adminUrl(database, port()),
                "drop schema public cascade",
                "create schema public authorization " + OWNER);
    }

    /** Returns the URL that Nemcon uses, and that tests use for their own tables and queries. */
    public static String ownerUrl(String database, int port) {
        return "jdbc:postgresql://localhost:" + port + "/" + database + "?user=" + OWNER;
    }

    /** The superuser's URL. */
    public static String adminUrl(String database, int port) {
        return asAdmin(ownerUrl(database, port));
    }

    /** Returns the URL with its user replaced by the given role. */
    public static String asRole(String role, String url) {
        if (!url.contains("?user=")) {
            throw new IllegalArgumentException("the URL names no user: " + url);
        }
        return url.replaceFirst("\\?user=\\w+", "?user=" + role);
    }

    public static String asOwner(String url) {
        return asRole(OWNER, url);
    }

    public static String asAdmin(String url) {
        return asRole(SUPERUSER, url);
    }

    /** Runs statements as the superuser in the database of this URL. */
    public static void executeAsSuperuser(String url, String... statements) throws SQLException {
        execute(asAdmin(url), statements);
    }

    /**
     * Grants or revokes the owner's privilege to set {@code session_replication_role}, which the manual asks for with
     * redo and undo. It applies to the whole shared server, so a test that grants it must revoke it.
     */
    public static void allowOwnerToDisableTriggers(boolean allowed) throws SQLException {
        String privilege = "set on parameter session_replication_role";
        execute(
                adminUrl("postgres", port()),
                allowed ? "grant " + privilege + " to " + OWNER : "revoke " + privilege + " from " + OWNER);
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
    public static String selectValue(String url, String query) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            return rows.next() ? rows.getString(1) : null;
        }
    }

    /**
     * Returns the pid that the driver was given for this connection. A pooler invents that pid, so the backend that
     * currently serves the session is recorded for {@link #kill}.
     */
    public static String sessionOf(Connection connection, int port) throws SQLException {
        String session = Integer.toString(connection.unwrap(PGConnection.class).getBackendPID());
        if (port != port()) {
            try (Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery("select pg_backend_pid()")) {
                row.next();
                BACKEND_PID_BY_SESSION.put(session, row.getString(1));
            }
        }
        return session;
    }

    /** Terminates the backend of a session that {@link #sessionOf} has named, and waits until it has ended. */
    public static void kill(String session) throws SQLException {
        String url = adminUrl("postgres", port());
        String pid = BACKEND_PID_BY_SESSION.getOrDefault(session, session);
        // The function can wait by itself only from PostgreSQL 14 on. It returns false if there is no such process.
        await().atMost(Duration.ofSeconds(30))
                .until(() -> selectValue(url, "select pg_terminate_backend(" + pid + ")"), "f"::equals);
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
        while (!isAcceptingQueries(url)) {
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

    private static boolean isAcceptingQueries(String url) {
        try {
            return selectValue(url, "select 1").equals("1");
        } catch (SQLException notYet) {
            return false;
        }
    }
}
