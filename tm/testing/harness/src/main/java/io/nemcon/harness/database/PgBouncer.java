package io.nemcon.harness.database;

import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.process.Signals;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The system's PgBouncer in front of a PostgreSQL server. Thread-safe, except for {@link #lives}. */
public final class PgBouncer implements AutoCloseable {

    /** Says what is missing if {@link #isInstalled} is false. */
    public static final String NOT_INSTALLED = "pgbouncer is not installed (Debian: apt-get install pgbouncer)";

    private static final int POOL_SIZE = 40;

    /** How long a client keeps a connection to the server. */
    public enum PoolMode {
        SESSION,
        TRANSACTION
    }

    private final PostgresBankServer server;
    private final PoolMode mode;
    private final int port;
    private final RestartableServer lives;

    private PgBouncer(PostgresBankServer server, PoolMode mode, int port, RestartableServer lives) {
        this.server = server;
        this.mode = mode;
        this.port = port;
        this.lives = lives;
    }

    public static boolean isInstalled() {
        return program().isPresent();
    }

    private static Optional<Path> program() {
        String folders = System.getenv().getOrDefault("PATH", "") + File.pathSeparator + "/usr/sbin";
        return Stream.of(folders.split(File.pathSeparator, -1))
                .filter(folder -> !folder.isEmpty())
                .map(folder -> Path.of(folder, "pgbouncer"))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Starts it, with its files beside those of the server. Returns when it accepts connections. */
    public static PgBouncer start(BankServer postgres, PoolMode mode) throws IOException, SQLException {
        Path program = program().orElseThrow(() -> new DatabaseStartException(NOT_INSTALLED));
        PostgresBankServer server = PostgresBankServer.of(postgres);
        server.setLockTimeoutOfRole(); // PgBouncer refuses the option in the URL
        int port = FreePorts.find(1).get(0);
        Path folder = Files.createDirectory(server.newFolder("pgbouncer"));
        Path users = Files.write(folder.resolve("users.txt"), List.of('"' + server.user() + "\" \"\""));
        Path config = Files.write(
                folder.resolve("pgbouncer.ini"),
                List.of(
                        "[databases]",
                        "* = host=127.0.0.1 port=" + server.port(),
                        "[pgbouncer]",
                        "listen_addr = 127.0.0.1",
                        "listen_port = " + port,
                        "unix_socket_dir =",
                        "auth_type = trust",
                        "auth_file = " + users,
                        "pool_mode = " + mode.name().toLowerCase(Locale.ROOT),
                        "default_pool_size = " + POOL_SIZE,
                        "max_client_conn = " + 10 * POOL_SIZE,
                        "ignore_startup_parameters = extra_float_digits",
                        "server_login_retry = 1",
                        "log_connections = 0",
                        "log_disconnections = 0"));
        RestartableServer lives = RestartableServer.start(
                "PgBouncer of " + server.bank().name(),
                PostgresBankServer.notAsRoot(List.of(program.toString(), config.toString())),
                Signals.TERM,
                folder.resolveSibling(folder.getFileName() + ".log"));
        PgBouncer started = new PgBouncer(server, mode, port, lives);
        try {
            started.startAgain();
            return started;
        } catch (IOException e) {
            started.close();
            throw e;
        }
    }

    /** Returns its port on the loopback address. */
    public int port() {
        return port;
    }

    public RestartableServer lives() {
        return lives;
    }

    /** Starts it if it is not running, and waits until it accepts connections. */
    public void startAgain() throws IOException {
        lives.startUntil(() -> {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                return socket.isConnected();
            } catch (IOException notYet) {
                return false;
            }
        });
    }

    /** Returns the login of an app through PgBouncer. */
    public BankLogin login(String app) {
        return login(app, port);
    }

    /** Returns the login of an app at the port of a proxy in front of PgBouncer. */
    public BankLogin login(String app, int proxyPort) {
        String url = PostgresBankServer.urlWithoutOptions(app, proxyPort);
        return server.login(app).at(mode == PoolMode.TRANSACTION ? url + "&prepareThreshold=0" : url);
    }

    @Override
    public void close() {
        lives.crash();
    }
}
