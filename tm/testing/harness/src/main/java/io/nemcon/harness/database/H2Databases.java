package io.nemcon.harness.database;

import io.nemcon.fixtures.database.DatabaseStartException;
import io.nemcon.fixtures.database.PlainSql;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.h2.jdbcx.JdbcConnectionPool;
import org.h2.tools.Server;

/**
 * Two H2 databases in files, opened by this process. A server in front of them makes them available to the apps, which
 * are other processes.
 */
public final class H2Databases implements BankDatabases {

    private static final String USER = "demo";
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(10);

    private final Path folder;
    private final String password;
    private final Server server;
    private final List<BankDatabase> both;
    private volatile List<UndoTables> undo = List.of();

    private H2Databases(Path folder, String password, Server server) {
        this.folder = folder;
        this.password = password;
        this.server = server;
        this.both = List.of(bank("bank-a"), bank("bank-b"));
    }

    /** Starts the server on a port that the operating system picks, on the loopback address only. */
    public static H2Databases start(Path folder) throws DatabaseStartException {
        byte[] secret = new byte[16];
        new SecureRandom().nextBytes(secret);
        try {
            Server server = Server.createTcpServer("-tcpPort", "0", "-baseDir", folder.toString());
            server.start();
            return new H2Databases(folder, HexFormat.of().formatHex(secret), server);
        } catch (SQLException e) {
            throw new DatabaseStartException("H2's server did not start: " + e.getMessage(), e);
        }
    }

    /**
     * Opens a database from inside this process, which also creates it: the server lets nobody create one from outside.
     */
    private BankDatabase bank(String name) {
        String url = "jdbc:h2:file:" + folder.resolve(name) + ";LOCK_TIMEOUT=" + LOCK_TIMEOUT.toMillis();
        return new BankDatabase(name, JdbcConnectionPool.create(url, USER, password));
    }

    @Override
    public List<BankDatabase> both() {
        return both;
    }

    /** In undo mode each app gets a user of its own, by which its connections can be told apart. */
    @Override
    public BankLogin login(BankDatabase database, String app) {
        String url = "jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/./" + database.name() + ";LOCK_TIMEOUT="
                + LOCK_TIMEOUT.toMillis();
        if (undo.isEmpty()) {
            return new BankLogin(database.name(), url, USER, password);
        }
        String user = userOf(app);
        try {
            PlainSql.execute(
                    database.plain(), "CREATE USER IF NOT EXISTS \"" + user + "\" PASSWORD '" + password + "' ADMIN");
        } catch (SQLException e) {
            throw new IllegalStateException("H2 made no user for " + app, e);
        }
        return new BankLogin(database.name(), url, user, password).inUndoMode();
    }

    /** Returns the name in upper case, as H2 stores the names of users. */
    private static String userOf(String app) {
        return app.toUpperCase(Locale.ROOT);
    }

    @Override
    public void useUndoLog(String... tables) throws SQLException {
        List<UndoTables> logs = both.stream()
                .map(bank -> new UndoTables(bank, UndoTables.IN_SCHEMA))
                .toList();
        for (UndoTables log : logs) {
            log.install(tables);
        }
        undo = logs;
    }

    @Override
    public String whyNoAppKill() {
        return !undo.isEmpty()
                ? ""
                : "H2 discards a prepared transaction when its connection closes, so a committed transfer could be lost."
                        + " Undo mode (--mode undo) does not have this limit";
    }

    @Override
    public int prepared() throws SQLException {
        int found = undecided().size();
        for (BankDatabase database : both) {
            found += PlainSql.number(database.plain(), "SELECT COUNT(*) FROM INFORMATION_SCHEMA.IN_DOUBT");
        }
        return found;
    }

    private List<String> undecided() throws SQLException {
        List<String> found = new ArrayList<>();
        for (UndoTables log : undo) {
            found.addAll(log.undecided());
        }
        return found;
    }

    @Override
    public boolean nothingLeftOf(String app, Set<String> sessionPrefixes) throws SQLException {
        if (undo.isEmpty()) {
            throw new UnsupportedOperationException("no app is killed with H2: " + whyNoAppKill());
        }
        for (BankDatabase database : both) {
            String sessions = "SELECT COUNT(*) FROM INFORMATION_SCHEMA.SESSIONS WHERE USER_NAME = ?";
            if (PlainSql.number(database.plain(), sessions, userOf(app)) > 0) {
                return false;
            }
        }
        return undecided().stream().noneMatch(gtrid -> sessionPrefixes.stream().anyMatch(gtrid::startsWith));
    }

    @Override
    public int closeIdleSessionsOf(String app) throws SQLException {
        String abort = "SELECT COUNT(CASE WHEN ABORT_SESSION(SESSION_ID) THEN 1 END) FROM INFORMATION_SCHEMA.SESSIONS"
                + " WHERE USER_NAME = ? AND EXECUTING_STATEMENT IS NULL";
        int closed = 0;
        for (BankDatabase database : both) {
            closed += PlainSql.number(database.plain(), abort, userOf(app));
        }
        return closed;
    }

    @Override
    public void close() {
        server.stop();
        both.forEach(database -> ((JdbcConnectionPool) database.plain()).dispose());
    }
}
