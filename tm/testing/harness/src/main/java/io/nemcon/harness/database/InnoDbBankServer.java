package io.nemcon.harness.database;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.fixtures.database.InnoDbPair;
import io.nemcon.fixtures.database.InnoDbServer;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.database.RestartableServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A MariaDB or MySQL server with a binary log, and with its data in a folder of the demo. Isolation is READ COMMITTED
 * by default, as in PostgreSQL. The performance schema is on, since only there the server tells which app a connection
 * belongs to; its measurements are off, as they are in a server with MariaDB's defaults.
 */
final class InnoDbBankServer extends StartedServer {

    private static final String DATABASE = "bank";

    private static final String ADMINISTRATOR = "root";

    /** The user of apps if there is a replica, because {@code read_only} does not apply to an administrator. */
    private static final String APP_USER = "bank";

    private static final int SPARE_CONNECTIONS = 30;
    private static final int LOCK_TIMEOUT_SECONDS = 10;
    private static final int XID_COLUMN = 4;

    /** The only server, or the first primary of the pair. */
    private final InnoDbServer first;

    private final @Nullable InnoDbPair pair;
    private final boolean mySql;

    private InnoDbBankServer(String name, InnoDbServer first, @Nullable InnoDbPair pair, boolean mySql) {
        super(name, pool(mySql, pair == null ? first.port() : pair.port()), UndoTables.BESIDE_OTHERS);
        this.first = first;
        this.pair = pair;
        this.mySql = mySql;
    }

    /** Starts MariaDB, with the format of the binary log that it has by default. */
    static InnoDbBankServer startMariaDb(String name, Path folder, int clients) throws IOException {
        return createBank(name, InnoDbServer.startMariaDb(folder, name, options(clients, "MIXED")), null, false);
    }

    static InnoDbBankServer startMySql(String name, Path folder, int clients) throws IOException {
        return createBank(name, InnoDbServer.startMySql(folder, name, options(clients, "ROW")), null, true);
    }

    /** Starts a primary and its replica. Apps get only the privileges that the manual asks for. */
    static InnoDbBankServer startWithReplica(String name, Path folder, int clients, boolean mySql) throws IOException {
        List<String> options = options(clients, "ROW");
        InnoDbPair pair =
                mySql ? InnoDbPair.startMySql(folder, name, options) : InnoDbPair.startMariaDb(folder, name, options);
        return createBank(name, pair.primary(), pair, mySql);
    }

    private static List<String> options(int clients, String binaryLogFormat) {
        return List.of(
                "--max-connections=" + (2 * clients + SPARE_CONNECTIONS),
                "--transaction-isolation=READ-COMMITTED",
                "--binlog-format=" + binaryLogFormat,
                "--innodb-lock-wait-timeout=" + LOCK_TIMEOUT_SECONDS,
                "--lock-wait-timeout=" + LOCK_TIMEOUT_SECONDS,
                "--performance-schema=ON",
                "--performance-schema-instrument=%=OFF");
    }

    private static String plainUrl(boolean mySql, int port) {
        String address = "//127.0.0.1:" + port + "/" + DATABASE;
        return mySql ? "jdbc:mysql:" + address + "?useSSL=false" : "jdbc:mariadb:" + address;
    }

    private static HikariConfig pool(boolean mySql, int port) {
        HikariConfig pool = new HikariConfig();
        pool.setJdbcUrl(plainUrl(mySql, port));
        pool.setUsername(ADMINISTRATOR);
        pool.setPassword("");
        pool.setInitializationFailTimeout(-1);
        return pool;
    }

    private static InnoDbBankServer createBank(
            String name, InnoDbServer server, @Nullable InnoDbPair pair, boolean mySql) throws IOException {
        InnoDbBankServer started = new InnoDbBankServer(name, server, pair, mySql);
        try {
            server.execute("CREATE DATABASE " + DATABASE);
            if (pair != null) {
                server.execute("CREATE USER " + APP_USER, "GRANT ALL ON " + DATABASE + ".* TO " + APP_USER);
                if (mySql) {
                    server.execute("GRANT XA_RECOVER_ADMIN ON *.* TO " + APP_USER);
                }
            }
        } catch (SQLException e) {
            started.close();
            throw new IOException("the database of " + name + " could not be created: " + e.getMessage(), e);
        }
        started.requireDurable();
        return started;
    }

    /** Returns this bank as one server of its pair has it. Closing the result closes that server. */
    InnoDbBankServer on(InnoDbServer member) {
        InnoDbBankServer there = new InnoDbBankServer(bank().name(), member, null, mySql);
        there.useModeOf(this);
        return there;
    }

    /** Returns what {@link #prepared} would return on this server of the pair. */
    List<String> preparedOn(InnoDbServer member) throws SQLException {
        InnoDbBankServer there = on(member);
        try {
            return there.prepared();
        } finally {
            there.closePool();
        }
    }

    private InnoDbServer primary() {
        return pair == null ? first : pair.primary();
    }

    private InnoDbPair requirePair() {
        return Objects.requireNonNull(pair, () -> bank().name() + " was started without a replica");
    }

    @Override
    public BankStandby standby(boolean synchronous) {
        if (synchronous) {
            throw new UnsupportedOperationException("a synchronous standby needs PostgreSQL");
        }
        return new InnoDbBankStandby(this, requirePair());
    }

    @Override
    public BankBackup backUp() throws IOException, SQLException {
        return backupOf(requirePair().backUp());
    }

    private BankBackup backupOf(Path files) {
        return () -> {
            Path replaced = requirePair().restore(files);
            evictConnections();
            return backupOf(replaced);
        };
    }

    @Override
    public RestartableServer lives() {
        return primary().process();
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
    public void startAgain() throws IOException {
        primary().startAgain();
        evictConnections();
    }

    @Override
    public int port() {
        return pair == null ? first.port() : pair.port();
    }

    @Override
    String url(String app, int port) {
        String url = plainUrl(mySql, port);
        return url + (url.contains("?") ? "&" : "?") + "connectionAttributes=app:" + app;
    }

    @Override
    String user() {
        return pair == null ? ADMINISTRATOR : APP_USER;
    }

    @Override
    List<String> preparedByItself() throws SQLException {
        return PlainSql.texts(bank().plain(), mySql ? "XA RECOVER" : "XA RECOVER FORMAT='SQL'", XID_COLUMN).stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList();
    }

    @Override
    public int lockingTransactionsOf(String app) throws SQLException {
        return PlainSql.number(
                bank().plain(),
                "SELECT COUNT(*) FROM performance_schema.session_connect_attrs JOIN information_schema.INNODB_TRX"
                        + " ON trx_mysql_thread_id = PROCESSLIST_ID WHERE trx_lock_structs > 0 AND ATTR_NAME = 'app'"
                        + " AND ATTR_VALUE = ?",
                app);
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

    @Override
    public void close() {
        super.close();
        if (pair == null) {
            first.close();
        } else {
            pair.close();
        }
    }
}
