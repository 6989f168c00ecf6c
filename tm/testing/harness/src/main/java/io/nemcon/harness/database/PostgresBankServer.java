package io.nemcon.harness.database;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.process.Signals;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.ds.PGSimpleDataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A PostgreSQL server with its data in a folder of the demo. Apps and agents log in as the owner of the database, which
 * is no superuser.
 */
final class PostgresBankServer extends StartedServer {

    private static final Logger LOG = LoggerFactory.getLogger(PostgresBankServer.class);
    /** Message of the library that starts servers, if it has no programs for this platform. */
    private static final String NO_BINARIES = "Missing embedded postgres binaries";

    static final String SUPERUSER = "postgres";

    private static final String USER = DatabaseKind.POSTGRESQL_USER;
    private static final String DATABASE = "postgres";
    private static final String ROOT = "root";
    private static final int STARTS_MAX = 3;
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    /** For the agents of the apps, and for connections that a server reserves for its superuser. */
    private static final int SPARE_CONNECTIONS = 20;

    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(10);

    private final Path data;
    private final int port;

    /** Null in a server that runs on a copy of another one's data. */
    private final @Nullable EmbeddedPostgres server;

    private final AtomicInteger folders = new AtomicInteger();

    private PostgresBankServer(
            String name, Path data, int port, @Nullable EmbeddedPostgres server, RestartableServer lives) {
        super(name, pool(port), lives, UndoTables.IN_SCHEMA);
        this.data = data;
        this.port = port;
        this.server = server;
    }

    /** @throws IllegalArgumentException if it is a server of another kind */
    static PostgresBankServer of(BankServer server) {
        if (server instanceof PostgresBankServer postgres) {
            return postgres;
        }
        throw new IllegalArgumentException(server.bank().name() + " is not a PostgreSQL server");
    }

    private static HikariConfig pool(int port) {
        HikariConfig pool = new HikariConfig();
        pool.setDataSource(connections(port, USER));
        pool.setInitializationFailTimeout(-1);
        return pool;
    }

    private static DataSource connections(int port, String user) {
        PGSimpleDataSource connections = new PGSimpleDataSource();
        connections.setUrl(url(port));
        connections.setUser(user);
        return connections;
    }

    /** Starts a server; tries again if another process has taken its port. */
    static PostgresBankServer start(String name, Path folder, int clients, int branches) throws IOException {
        for (int attempt = 1; ; attempt++) {
            Path data = folder.resolve(name + "-" + attempt);
            Path log = folder.resolve(name + ".log");
            try {
                return started(
                        name, data, log, builder(data, log, clients, branches).start());
            } catch (IOException | IllegalStateException e) {
                if (String.valueOf(e.getMessage()).contains(NO_BINARIES)) {
                    throw noBinaries(e);
                }
                if (attempt == STARTS_MAX || !portWasTaken(log)) {
                    throw new DatabaseStartException(
                            "PostgreSQL for " + name + " did not start: " + e.getMessage() + "; its log is " + log, e);
                }
            }
        }
    }

    private static DatabaseStartException noBinaries(Exception e) {
        return new DatabaseStartException(
                "there are no PostgreSQL binaries for " + System.getProperty("os.name") + " on "
                        + System.getProperty("os.arch") + " among this build's libraries: run with --db h2, or add "
                        + "io.zonky.test.postgres:embedded-postgres-binaries-... for this platform to tm/testing/harness/pom.xml",
                e);
    }

    private static EmbeddedPostgres.Builder builder(Path data, Path log, int clients, int branches) throws IOException {
        return EmbeddedPostgres.builder()
                .setPort(FreePorts.find(1).get(0))
                .setDataDirectory(data)
                .setCleanDataDirectory(false)
                .setPGStartupWait(START_TIMEOUT)
                .setOutputRedirector(Redirect.appendTo(log.toFile()))
                .setErrorRedirector(Redirect.appendTo(log.toFile()))
                .setServerConfig("listen_addresses", "127.0.0.1")
                .setServerConfig("unix_socket_directories", "")
                .setServerConfig("fsync", "on")
                .setServerConfig("synchronous_commit", "on")
                .setServerConfig("max_connections", Integer.toString(2 * clients + SPARE_CONNECTIONS))
                .setServerConfig(
                        "max_prepared_transactions", Integer.toString(2 * clients + SPARE_CONNECTIONS + branches));
    }

    private static boolean portWasTaken(Path log) throws IOException {
        return Files.exists(log) && Files.readString(log).contains("Address already in use");
    }

    private static PostgresBankServer started(String name, Path data, Path log, EmbeddedPostgres server)
            throws IOException {
        long pid = Long.parseLong(
                Files.readAllLines(data.resolve("postmaster.pid")).get(0).trim());
        ProcessHandle postmaster = ProcessHandle.of(pid)
                .orElseThrow(() -> new IOException("PostgreSQL for " + name + " ended at once, pid " + pid));
        RestartableServer lives = new RestartableServer(name, command(postmaster), Signals.INT, log, postmaster);
        PostgresBankServer started = new PostgresBankServer(name, data, server.getPort(), server, lives);
        try {
            PlainSql.execute(
                    started.admin(),
                    "CREATE ROLE " + USER + " LOGIN IN ROLE pg_checkpoint",
                    "ALTER DATABASE " + DATABASE + " OWNER TO " + USER);
        } catch (SQLException e) {
            started.close();
            throw new IOException("the role " + USER + " could not be created: " + e.getMessage(), e);
        }
        started.requireDurable();
        return started;
    }

    /** Starts another server with this one's settings on a copy of its data, and waits until it accepts connections. */
    PostgresBankServer startOn(Path copy) throws IOException {
        int otherPort = FreePorts.find(1).get(0);
        List<String> command = new ArrayList<>(lives().command());
        if (!command.contains("-D") || !command.contains("-p")) {
            throw new IOException(bank().name() + " cannot be copied: this system does not tell its command");
        }
        command.set(command.indexOf("-D") + 1, copy.toString());
        command.set(command.indexOf("-p") + 1, Integer.toString(otherPort));
        String label = String.valueOf(copy.getFileName());
        RestartableServer lives =
                RestartableServer.start(label, command, Signals.INT, copy.resolveSibling(label + ".log"));
        PostgresBankServer started = new PostgresBankServer(bank().name(), copy, otherPort, null, lives);
        started.useModeOf(this);
        try {
            started.startAgain();
            return started;
        } catch (IOException e) {
            started.close();
            throw e;
        }
    }

    Path data() {
        return data;
    }

    /** Returns an unused name for a folder beside its data. */
    Path newFolder(String purpose) {
        return data.resolveSibling(data.getFileName() + "-" + purpose + "-" + folders.incrementAndGet());
    }

    /** Changes a setting that takes no restart. The server's processes read it a moment later. */
    void set(String setting, String value) throws SQLException {
        PlainSql.execute(admin(), "ALTER SYSTEM SET " + setting + " = '" + value + "'", "SELECT pg_reload_conf()");
    }

    void setLockTimeoutOfRole() throws SQLException {
        PlainSql.execute(admin(), "ALTER ROLE " + USER + " SET lock_timeout = " + LOCK_TIMEOUT.toMillis());
    }

    @Override
    Connection connect() throws SQLException {
        return admin().getConnection();
    }

    @Override
    public DataSource admin() {
        return connections(port, SUPERUSER);
    }

    /** Returns the command that started the server; empty if the operating system does not tell it. */
    private static List<String> command(ProcessHandle postmaster) {
        String program = postmaster.info().command().orElse("");
        if (program.isEmpty()) {
            return List.of();
        }
        List<String> command = new ArrayList<>(List.of(program));
        command.addAll(List.of(postmaster.info().arguments().orElse(new String[0])));
        return notAsRoot(command);
    }

    /** PostgreSQL and PgBouncer refuse to run as root, so root gives them a user namespace. */
    static List<String> notAsRoot(List<String> command) {
        List<String> all =
                new ArrayList<>(ROOT.equals(System.getProperty("user.name")) ? List.of("unshare", "-U") : List.of());
        all.addAll(command);
        return all;
    }

    /** The library that starts the server turns both off unless told otherwise. */
    @Override
    void checkDurable() throws IOException, SQLException {
        for (String setting : new String[] {"fsync", "synchronous_commit"}) {
            String value = PlainSql.text(bank().plain(), "SELECT current_setting(?)", setting);
            if (!value.equals("on")) {
                throw new IOException(bank().name() + " runs with " + setting + " = " + value + ", and not on");
            }
        }
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    String url(String app, int port) {
        return urlWithoutOptions(app, port) + "&options=-c%20lock_timeout%3D" + LOCK_TIMEOUT.toMillis();
    }

    static String urlWithoutOptions(String app, int port) {
        return url(port) + "?ApplicationName=" + app;
    }

    private static String url(int port) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + DATABASE;
    }

    @Override
    String user() {
        return USER;
    }

    @Override
    List<String> preparedByItself() throws SQLException {
        return PlainSql.texts(bank().plain(), "SELECT gid FROM pg_prepared_xacts");
    }

    @Override
    public int connectionsOf(String app) throws SQLException {
        return PlainSql.number(bank().plain(), "SELECT count(*) FROM pg_stat_activity WHERE application_name = ?", app);
    }

    @Override
    public boolean mayHidePrepared() {
        return false;
    }

    @Override
    public void close() {
        super.close();
        if (server == null) {
            lives().crash();
            return;
        }
        try {
            server.close();
        } catch (IOException e) {
            LOG.warn("{}: PostgreSQL did not stop cleanly", bank().name(), e);
        }
        lives().close();
    }
}
