package io.nemcon.harness.database;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.fixtures.database.BaseBackup;
import io.nemcon.fixtures.database.PgBouncer;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.fixtures.database.RestartableServer;
import io.nemcon.fixtures.database.Standby;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;

/**
 * A PostgreSQL server with its data in a folder of the demo. Apps and agents log in as the owner of the database, which
 * is no superuser.
 */
public final class PostgresBankServer extends StartedServer {

    private static final String USER = DatabaseKind.POSTGRESQL_USER;
    private static final String DATABASE = "postgres";

    /** For the agents of the apps, and for connections that a server reserves for its superuser. */
    private static final int SPARE_CONNECTIONS = 20;

    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(10);

    private final PostgresServer server;

    private PostgresBankServer(String name, PostgresServer server) {
        super(name, pool(server), UndoTables.IN_SCHEMA);
        this.server = server;
        server.afterRestart(this::evictConnections);
    }

    /** @throws IllegalArgumentException if it is a server of another kind */
    public static PostgresBankServer of(BankServer server) {
        if (server instanceof PostgresBankServer postgres) {
            return postgres;
        }
        throw new IllegalArgumentException(server.bank().name() + " is not a PostgreSQL server");
    }

    private static HikariConfig pool(PostgresServer server) {
        HikariConfig pool = new HikariConfig();
        pool.setDataSource(server.dataSource(USER, DATABASE));
        pool.setInitializationFailTimeout(-1);
        return pool;
    }

    static PostgresBankServer start(String name, Path folder, int clients, int branches) throws IOException {
        int connections = 2 * clients + SPARE_CONNECTIONS;
        PostgresServer server = PostgresServer.builder()
                .setting("max_connections", Integer.toString(connections))
                .setting("max_prepared_transactions", Integer.toString(connections + branches))
                .start(folder, name);
        PostgresBankServer started = new PostgresBankServer(name, server);
        try {
            // PostgreSQL has this role from version 15 on.
            boolean hasRole =
                    PlainSql.number(started.admin(), "SELECT COUNT(*) FROM pg_roles WHERE rolname = 'pg_checkpoint'")
                            > 0;
            PlainSql.execute(
                    started.admin(),
                    "CREATE ROLE " + USER + " LOGIN" + (hasRole ? " IN ROLE pg_checkpoint" : ""),
                    "ALTER DATABASE " + DATABASE + " OWNER TO " + USER);
        } catch (SQLException e) {
            started.close();
            throw new IOException("the role " + USER + " could not be created: " + e.getMessage(), e);
        }
        started.requireDurable();
        return started;
    }

    /** Returns this bank as a standby or an opened backup has it. Closing the result closes that server. */
    public BankServer on(PostgresServer copy) {
        PostgresBankServer there = new PostgresBankServer(bank().name(), copy);
        there.useModeOf(this);
        return there;
    }

    /** Starts PgBouncer in front of it. */
    public PgBouncer startPooler(PgBouncer.PoolMode mode) throws IOException, SQLException {
        // PgBouncer refuses this option in the URL.
        PlainSql.execute(admin(), "ALTER ROLE " + USER + " SET lock_timeout = " + LOCK_TIMEOUT.toMillis());
        return PgBouncer.start(server, mode, List.of(USER), "default_pool_size = 40", "server_login_retry = 1");
    }

    /** Returns the login of an app at the port of this pooler, or at that of a proxy in front of it. */
    public BankLogin loginThrough(PgBouncer pooler, String app, int port) {
        String url = urlWithoutOptions(app, port);
        return login(app).at(pooler.mode() == PgBouncer.PoolMode.TRANSACTION ? url + "&prepareThreshold=0" : url);
    }

    @Override
    public PostgresServer postgres() {
        return server;
    }

    @Override
    public BankStandby standby(boolean synchronous) throws IOException, SQLException {
        return new PostgresBankStandby(this, synchronous ? Standby.synchronous(server) : Standby.asynchronous(server));
    }

    @Override
    public BankBackup backUp() throws IOException, SQLException {
        return backupOf(BaseBackup.take(server));
    }

    private static BankBackup backupOf(BaseBackup files) {
        return () -> backupOf(files.restore());
    }

    @Override
    public RestartableServer lives() {
        return server.process();
    }

    @Override
    public void startAgain() throws IOException {
        server.startAgain();
    }

    @Override
    public DataSource admin() {
        return server.admin();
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
        return server.port();
    }

    @Override
    String url(String app, int port) {
        return urlWithoutOptions(app, port) + "&options=-c%20lock_timeout%3D" + LOCK_TIMEOUT.toMillis();
    }

    private static String urlWithoutOptions(String app, int port) {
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
    public int lockingTransactionsOf(String app) throws SQLException {
        return PlainSql.number(
                bank().plain(),
                "SELECT count(*) FROM pg_stat_activity WHERE application_name = ? AND backend_xid IS NOT NULL",
                app);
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
        server.close();
    }
}
