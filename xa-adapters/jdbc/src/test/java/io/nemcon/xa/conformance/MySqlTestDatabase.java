package io.nemcon.xa.conformance;

import com.mysql.cj.jdbc.MysqlXADataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.innodb.MySqlAdapter;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.testkit.DriverFault;
import io.nemcon.xa.testkit.DriverProxies;
import io.nemcon.xa.testkit.MySqlXaDataSource;
import io.nemcon.xa.testkit.TestMySql;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import javax.sql.XADataSource;

/** A MySQL server with its binary log on, accessed with Connector/J by a user who is not an administrator. */
class MySqlTestDatabase extends VendorTestDatabase {

    private static final String DATABASE_NAME = "conformance";

    private boolean databaseCreated;

    @Override
    public String label() {
        return "MySQL";
    }

    @Override
    public Set<Trait> traits() {
        return EnumSet.of(
                Trait.READS_DO_NOT_WAIT,
                Trait.PREPARED_OUTLIVES_CONNECTION,
                Trait.PREPARED_OUTLIVES_CRASH,
                Trait.OTHER_CONNECTION_CAN_FINISH_BRANCH,
                Trait.COMMIT_MARKER,
                Trait.ONE_PHASE_COMMIT_MARKER,
                Trait.DEADLOCK_ROLLS_BACK_VICTIM,
                Trait.HONORS_DATA_SOURCE_ISOLATION,
                Trait.REJECTS_CONCURRENT_PHASE_TWO,
                Trait.SAVEPOINTS,
                Trait.READ_ONLY_VOTE,
                Trait.CAN_KILL_LOST_SESSIONS,
                Trait.SEPARATE_SERVER);
    }

    @Override
    XADataSource newXaDataSource(String url) {
        MysqlXADataSource driver = new MysqlXADataSource();
        driver.setUrl(url);
        return new MySqlXaDataSource(driver);
    }

    @Override
    public NemconDataSourceBuilder configureConnection(NemconDataSourceBuilder source, String url) {
        return source.url(url).user(user()).password(password());
    }

    @Override
    public DatabaseAdapter adapter(AdapterSettings settings) {
        return new MySqlAdapter();
    }

    @Override
    public DataSource faultyDataSource(AdapterSettings settings, DriverFault fault) {
        return DriverProxies.dataSource(() -> DriverProxies.wrapMySqlConnection(connect(), fault));
    }

    @Override
    public String commandText(TransactionCommand command) {
        return wireText(command);
    }

    @Override
    public List<Exception> vendorErrors() {
        return List.of();
    }

    @Override
    public void reset() throws SQLException {
        if (databaseCreated) {
            rollBackAllPrepared();
        }
        databaseCreated = true;
        TestMySql.resetDatabase(DATABASE_NAME);
        TestMySql.execute("set global log_bin_trust_function_creators = on"); // Undo mode creates triggers.
    }

    @Override
    public String url() {
        return url(port());
    }

    @Override
    public int port() {
        return TestMySql.port();
    }

    @Override
    public String url(int proxyPort) {
        return TestMySql.url(DATABASE_NAME, proxyPort);
    }

    @Override
    public String user() {
        return TestMySql.USER;
    }

    @Override
    public String password() {
        return TestMySql.PASSWORD;
    }

    @Override
    public Connection connect() throws SQLException {
        return DriverManager.getConnection(url(), user(), password());
    }

    @Override
    public String sessionIdOf(Connection connection) throws SQLException {
        if (connection.isWrapperFor(org.mariadb.jdbc.Connection.class)) { // Undo mode prefers this driver.
            return Long.toString(
                    connection.unwrap(org.mariadb.jdbc.Connection.class).getThreadId());
        }
        return Long.toString(
                connection.unwrap(com.mysql.cj.jdbc.JdbcConnection.class).getId());
    }

    @Override
    public void killSession(String sessionId) throws SQLException {
        TestMySql.kill(sessionId);
    }

    @Override
    public void crashAndRestart() {
        TestMySql.crash();
    }

    @Override
    public String wireText(TransactionCommand command) {
        return switch (command) {
            case PREPARE -> "XA PREPARE";
            case COMMIT_PREPARED -> "XA COMMIT";
            case ROLLBACK_PREPARED, ROLLBACK -> "XA ROLLBACK";
            case COMMIT_ONE_PHASE -> "ONE PHASE";
        };
    }

    @Override
    public String endlessQuery() {
        return "select 1 from account where sleep(600)";
    }

    @Override
    public String cancelledSqlState() {
        return "70100";
    }

    @Override
    public boolean isEndlessQueryRunning() throws SQLException {
        return TestMySql.selectValue(
                        "select 1 from information_schema.processlist where info = '" + endlessQuery() + "'")
                != null;
    }

    @Override
    public List<String> statementsThatPreventPrepare() {
        return List.of();
    }

    @Override
    public List<String> implicitCommitStatements() {
        return List.of(
                "create table other (id int)", "truncate account", "lock tables account write", "start transaction");
    }
}
