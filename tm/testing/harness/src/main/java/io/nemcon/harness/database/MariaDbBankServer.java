package io.nemcon.harness.database;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.harness.process.FreePorts;
import io.nemcon.harness.process.Signals;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A MariaDB server with a binary log, and with its data in a folder of the demo. Isolation is READ COMMITTED by
 * default, as in PostgreSQL. The performance schema is on, since only there the server tells which app a connection
 * belongs to; its measurements are off, as they are in a server with MariaDB's defaults.
 */
final class MariaDbBankServer extends StartedServer {

    private static final Logger LOG = LoggerFactory.getLogger(MariaDbBankServer.class);

    private static final String DATABASE = "bank";
    private static final String USER = "root";
    private static final String ADDRESS = "127.0.0.1";
    private static final int STARTS_MAX = 3;
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration LOOK_EVERY = Duration.ofMillis(50);
    private static final int SPARE_CONNECTIONS = 30;
    private static final int LOCK_TIMEOUT_SECONDS = 10;
    private static final int XID_COLUMN = 4;

    private final int port;

    private MariaDbBankServer(String name, HikariConfig pool, int port, ServerLives lives) {
        super(name, pool, lives, UndoTables.BESIDE_OTHERS);
        this.port = port;
    }

    /** Starts a server; tries again if another process has taken its port. */
    static MariaDbBankServer start(String name, Path folder, int clients) throws IOException {
        MariaDbBinaries binaries = MariaDbBinaries.unpacked();
        Path log = folder.resolve(name + ".log");
        Path data = Files.createDirectory(folder.resolve(name + "-data"));
        Files.createDirectory(temporary(data));
        install(binaries, data, log);
        for (int attempt = 1; ; attempt++) {
            int port = FreePorts.find(1).get(0);
            List<String> command = command(binaries, data, port, clients);
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(Redirect.appendTo(log.toFile()))
                    .start();
            ServerLives lives = new ServerLives(name, command, Signals.TERM, log, process.toHandle());
            if (answers(port, process, data)) {
                return started(name, port, lives);
            }
            lives.crash();
            if (attempt == STARTS_MAX) {
                throw new DatabaseStartException("MariaDB for " + name + " did not start; its log is " + log);
            }
        }
    }

    private static void install(MariaDbBinaries binaries, Path data, Path log) throws IOException {
        List<String> command = program(binaries, data);
        command.add("--bootstrap");
        Process bootstrap = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(log.toFile()))
                .start();
        try (OutputStream in = bootstrap.getOutputStream()) {
            in.write("create database mysql;\nuse mysql;\nset @auth_root_socket=NULL;\nset @skip_auth_anonymous=1;\n"
                    .getBytes(StandardCharsets.UTF_8));
            MariaDbBinaries.writeTables(in);
            in.write(("create database " + DATABASE + ";\n").getBytes(StandardCharsets.UTF_8));
        }
        if (bootstrap.onExit().join().exitValue() != 0) {
            throw new DatabaseStartException("MariaDB could not be installed; the log is " + log);
        }
    }

    /**
     * Returns a folder for temporary files of this server alone. In a common one, a starting server removes the
     * temporary tables of the others.
     */
    private static Path temporary(Path data) {
        return data.resolveSibling(data.getFileName() + "-temporary");
    }

    private static List<String> program(MariaDbBinaries binaries, Path data) {
        List<String> command = new ArrayList<>(List.of(
                binaries.program().toString(),
                "--no-defaults",
                "--lc-messages-dir=" + binaries.share(),
                "--character-sets-dir=" + binaries.share().resolve("charsets"),
                "--datadir=" + data,
                "--tmpdir=" + temporary(data),
                "--innodb-buffer-pool-size=64M",
                "--innodb-log-file-size=32M"));
        if (System.getProperty("user.name").equals("root")) {
            command.add("--user=root");
        }
        return command;
    }

    private static List<String> command(MariaDbBinaries binaries, Path data, int port, int clients) {
        List<String> command = program(binaries, data);
        command.addAll(List.of(
                "--port=" + port,
                "--bind-address=" + ADDRESS,
                "--skip-name-resolve",
                "--skip-ssl",
                "--socket=",
                "--pid-file=" + data.resolveSibling(data.getFileName() + ".pid"),
                "--max-connections=" + (2 * clients + SPARE_CONNECTIONS),
                "--transaction-isolation=READ-COMMITTED",
                "--innodb-flush-log-at-trx-commit=1",
                "--log-bin=binlog",
                "--sync-binlog=1",
                "--server-id=1",
                "--innodb-lock-wait-timeout=" + LOCK_TIMEOUT_SECONDS,
                "--lock-wait-timeout=" + LOCK_TIMEOUT_SECONDS,
                "--performance-schema=ON",
                "--performance-schema-instrument=%=OFF"));
        return command;
    }

    /** Whether it has started. Another run's server may have taken the port, and would answer just as well. */
    private static boolean answers(int port, Process process, Path data) throws IOException {
        Path ownName = data.subpath(data.getNameCount() - 2, data.getNameCount()); // the run's folder, and this one
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (process.isAlive() && System.nanoTime() < deadline) {
            try (Connection connection = DriverManager.getConnection(url(port), USER, "")) {
                if (Path.of(PlainSql.text(connection, "SELECT @@datadir")).endsWith(ownName)) {
                    return true;
                }
            } catch (SQLException notYet) {
                LOG.debug("MariaDB on port {} is not there yet", port, notYet);
            }
            try {
                Thread.sleep(LOOK_EVERY.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted while MariaDB was starting", e);
            }
        }
        return false;
    }

    private static MariaDbBankServer started(String name, int port, ServerLives lives) throws IOException {
        HikariConfig pool = new HikariConfig();
        pool.setJdbcUrl(url(port));
        pool.setUsername(USER);
        pool.setPassword("");
        MariaDbBankServer started = new MariaDbBankServer(name, pool, port, lives);
        started.requireDurable();
        return started;
    }

    @Override
    void checkDurable() throws IOException, SQLException {
        for (String setting : List.of("innodb_flush_log_at_trx_commit", "log_bin", "sync_binlog")) {
            int value = PlainSql.number(bank().plain(), "SELECT @@" + setting + " + 0");
            if (value != 1) {
                throw new IOException(bank().name() + " runs with " + setting + " = " + value + ", and not 1");
            }
        }
    }

    @Override
    public DataSource admin() {
        return bank().plain();
    }

    @Override
    Connection connect() throws SQLException {
        return DriverManager.getConnection(url(port), USER, "");
    }

    private static String url(int port) {
        return "jdbc:mariadb://" + ADDRESS + ":" + port + "/" + DATABASE;
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    String url(String app, int port) {
        return url(port) + "?connectionAttributes=app:" + app;
    }

    @Override
    String user() {
        return USER;
    }

    @Override
    List<String> preparedByItself() throws SQLException {
        return PlainSql.texts(bank().plain(), "XA RECOVER FORMAT='SQL'", XID_COLUMN).stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList();
    }

    @Override
    public int connectionsOf(String app) throws SQLException {
        return PlainSql.number(
                bank().plain(),
                "SELECT COUNT(*) FROM performance_schema.session_connect_attrs WHERE ATTR_NAME = 'app'"
                        + " AND ATTR_VALUE = ?",
                app);
    }

    /** MariaDB may answer XA COMMIT with OK, do nothing, and list the branch again only after a restart. */
    @Override
    public boolean mayHidePrepared() {
        return true;
    }

    /** Kills the server: its data is thrown away, so it need not shut down in order. */
    @Override
    public void close() {
        super.close();
        lives().crash();
    }
}
