package io.nemcon.harness.database;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.fixtures.database.InnoDbServer;
import io.nemcon.fixtures.database.PlainSql;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import javax.sql.DataSource;

/**
 * A MariaDB or MySQL server with a binary log, and with its data in a folder of the demo. Isolation is READ COMMITTED
 * by default, as in PostgreSQL. The performance schema is on, since only there the server tells which app a connection
 * belongs to; its measurements are off, as they are in a server with MariaDB's defaults.
 */
final class InnoDbBankServer extends StartedServer {

    private static final String DATABASE = "bank";

    private static final String USER = "root";

    private static final int SPARE_CONNECTIONS = 30;
    private static final int LOCK_TIMEOUT_SECONDS = 10;
    private static final int XID_COLUMN = 4;

    private final InnoDbServer server;
    private final boolean mySql;

    private InnoDbBankServer(String name, HikariConfig pool, InnoDbServer server, boolean mySql) {
        super(name, pool, server.process(), UndoTables.BESIDE_OTHERS);
        this.server = server;
        this.mySql = mySql;
    }

    /** Starts MariaDB, with the format of the binary log that it has by default. */
    static InnoDbBankServer startMariaDb(String name, Path folder, int clients) throws IOException {
        return createBank(name, InnoDbServer.startMariaDb(folder, name, options(clients, "MIXED")), false);
    }

    static InnoDbBankServer startMySql(String name, Path folder, int clients) throws IOException {
        return createBank(name, InnoDbServer.startMySql(folder, name, options(clients, "ROW")), true);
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

    private static InnoDbBankServer createBank(String name, InnoDbServer server, boolean mySql) throws IOException {
        try {
            server.execute("CREATE DATABASE " + DATABASE);
        } catch (SQLException e) {
            server.close();
            throw new IOException("the database of " + name + " could not be created: " + e.getMessage(), e);
        }
        HikariConfig pool = new HikariConfig();
        pool.setJdbcUrl(plainUrl(mySql, server.port()));
        pool.setUsername(USER);
        pool.setPassword("");
        InnoDbBankServer started = new InnoDbBankServer(name, pool, server, mySql);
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
    public void startAgain() throws IOException {
        server.startAgain();
        evictConnections();
    }

    @Override
    public int port() {
        return server.port();
    }

    @Override
    String url(String app, int port) {
        String url = plainUrl(mySql, port);
        return url + (url.contains("?") ? "&" : "?") + "connectionAttributes=app:" + app;
    }

    @Override
    String user() {
        return USER;
    }

    @Override
    List<String> preparedByItself() throws SQLException {
        return PlainSql.texts(bank().plain(), mySql ? "XA RECOVER" : "XA RECOVER FORMAT='SQL'", XID_COLUMN).stream()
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

    @Override
    public void close() {
        super.close();
        server.close();
    }
}
