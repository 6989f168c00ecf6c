package io.nemcon.harness.database;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.process.Signals;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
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
 * A MariaDB or MySQL server with a binary log, and with its data in a folder of the demo. Isolation is READ COMMITTED
 * by default, as in PostgreSQL. The performance schema is on, since only there the server tells which app a connection
 * belongs to; its measurements are off, as they are in a server with MariaDB's defaults.
 */
final class InnoDbBankServer extends StartedServer {

    private static final Logger LOG = LoggerFactory.getLogger(InnoDbBankServer.class);

    private static final String USER = "root";
    private static final int STARTS_MAX = 3;
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration LOOK_EVERY = Duration.ofMillis(50);
    private static final int SPARE_CONNECTIONS = 30;
    private static final int LOCK_TIMEOUT_SECONDS = 10;
    private static final int XID_COLUMN = 4;

    private final InnoDbProgram program;
    private final int port;

    private InnoDbBankServer(InnoDbProgram program, String name, HikariConfig pool, int port, RestartableServer lives) {
        super(name, pool, lives, UndoTables.BESIDE_OTHERS);
        this.program = program;
        this.port = port;
    }

    /** Starts a server; tries again if another process has taken its port. */
    static InnoDbBankServer start(InnoDbProgram program, String name, Path folder, int clients) throws IOException {
        Path log = folder.resolve(name + ".log");
        Path data = Files.createDirectory(folder.resolve(name + "-data"));
        Files.createDirectory(temporary(data));
        install(program, data, log);
        for (int attempt = 1; ; attempt++) {
            int port = FreePorts.find(1).get(0);
            List<String> command = command(program, data, port, clients);
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(Redirect.appendTo(log.toFile()))
                    .start();
            RestartableServer lives = new RestartableServer(name, command, Signals.TERM, log, process.toHandle());
            if (answers(program.url(port), process, data)) {
                return started(program, name, port, lives);
            }
            lives.crash();
            if (attempt == STARTS_MAX) {
                throw new DatabaseStartException("the server of " + name + " did not start; its log is " + log);
            }
        }
    }

    private static void install(InnoDbProgram program, Path data, Path log) throws IOException {
        List<String> command = commonOptions(program, data);
        command.addAll(program.installOptions(data));
        Process bootstrap = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(log.toFile()))
                .start();
        try (OutputStream in = bootstrap.getOutputStream()) {
            program.writeInstallScript(in);
        }
        if (bootstrap.onExit().join().exitValue() != 0) {
            throw new DatabaseStartException("the server could not be installed; the log is " + log);
        }
    }

    /**
     * Returns a folder for temporary files of this server alone. In a common one, a starting server removes the
     * temporary tables of the others.
     */
    private static Path temporary(Path data) {
        return data.resolveSibling(data.getFileName() + "-temporary");
    }

    private static List<String> commonOptions(InnoDbProgram program, Path data) {
        List<String> command = new ArrayList<>(program.command());
        command.addAll(List.of("--datadir=" + data, "--tmpdir=" + temporary(data), "--innodb-buffer-pool-size=64M"));
        if (System.getProperty("user.name").equals("root")) {
            command.add("--user=root");
        }
        return command;
    }

    private static List<String> command(InnoDbProgram program, Path data, int port, int clients) {
        List<String> command = commonOptions(program, data);
        command.addAll(List.of(
                "--port=" + port,
                "--bind-address=" + InnoDbProgram.ADDRESS,
                "--skip-name-resolve",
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
        command.addAll(program.serverOptions());
        return command;
    }

    /** Whether it has started. Another run's server may have taken the port, and would answer just as well. */
    private static boolean answers(String url, Process process, Path data) throws IOException {
        Path ownName = data.subpath(data.getNameCount() - 2, data.getNameCount()); // the run's folder, and this one
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (process.isAlive() && System.nanoTime() < deadline) {
            try (Connection connection = DriverManager.getConnection(url, USER, "")) {
                if (Path.of(PlainSql.text(connection, "SELECT @@datadir")).endsWith(ownName)) {
                    return true;
                }
            } catch (SQLException notYet) {
                LOG.debug("{} is not there yet", url, notYet);
            }
            try {
                Thread.sleep(LOOK_EVERY.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted while the server was starting", e);
            }
        }
        return false;
    }

    private static InnoDbBankServer started(InnoDbProgram program, String name, int port, RestartableServer lives)
            throws IOException {
        HikariConfig pool = new HikariConfig();
        pool.setJdbcUrl(program.url(port));
        pool.setUsername(USER);
        pool.setPassword("");
        InnoDbBankServer started = new InnoDbBankServer(program, name, pool, port, lives);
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
        return DriverManager.getConnection(program.url(port), USER, "");
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    String url(String app, int port) {
        String url = program.url(port);
        return url + (url.contains("?") ? "&" : "?") + "connectionAttributes=app:" + app;
    }

    @Override
    String user() {
        return USER;
    }

    @Override
    List<String> preparedByItself() throws SQLException {
        return PlainSql.texts(bank().plain(), program.listPrepared(), XID_COLUMN).stream()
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

    /**
     * MariaDB may answer XA COMMIT with OK, do nothing, and list the branch again only after a restart. MySQL is
     * restarted too, which checks its crash recovery once more.
     */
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
