package io.nemcon.xa.conformance;

import com.mysql.cj.jdbc.MysqlXADataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.mysql.MySqlAdapter;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.testkit.Lie;
import io.nemcon.xa.testkit.MySqlXaDataSource;
import io.nemcon.xa.testkit.StandIn;
import io.nemcon.xa.testkit.TestMySql;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import javax.sql.XADataSource;

/** A MySQL server with its binary log on, over Connector/J, for a user who is no administrator. */
class MySqlConformance extends VendorConformance {

    private static final String NAME = "conformance";

    private boolean used;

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
                Trait.FINISHED_BESIDE_OWNER,
                Trait.WITNESS,
                Trait.ONE_PHASE_WITNESS,
                Trait.DEADLOCK_ENDS_WORK,
                Trait.ISOLATION_OF_DATA_SOURCE,
                Trait.ENDS_ONCE,
                Trait.SAVEPOINTS,
                Trait.READ_ONLY_VOTE,
                Trait.LOST_SESSIONS_END,
                Trait.SERVER);
    }

    @Override
    XADataSource driver(String url) {
        MysqlXADataSource driver = new MysqlXADataSource();
        driver.setUrl(url);
        return new MySqlXaDataSource(driver);
    }

    @Override
    public NemconDataSourceBuilder connectTo(NemconDataSourceBuilder source, String url) {
        return source.url(url).user(user()).password(password());
    }

    @Override
    public DatabaseAdapter adapter(AdapterSettings settings) {
        return new MySqlAdapter();
    }

    @Override
    public DataSource lying(AdapterSettings settings, Lie lie) {
        return StandIn.dataSource(() -> StandIn.mySql(connect(), lie));
    }

    @Override
    public String commandText(StruckCommand moment) {
        return wireText(moment);
    }

    @Override
    public List<Exception> itsOwnErrors() {
        return List.of();
    }

    @Override
    public void empty() throws SQLException {
        if (used) {
            endAllPrepared();
        }
        used = true;
        TestMySql.empty(NAME);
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
        return TestMySql.url(NAME, proxyPort);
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
    public String backendOf(Connection connection) throws SQLException {
        if (connection.isWrapperFor(org.mariadb.jdbc.Connection.class)) { // Undo mode prefers this driver.
            return Long.toString(
                    connection.unwrap(org.mariadb.jdbc.Connection.class).getThreadId());
        }
        return Long.toString(
                connection.unwrap(com.mysql.cj.jdbc.JdbcConnection.class).getId());
    }

    @Override
    public void kill(String backend) throws SQLException {
        TestMySql.kill(backend);
    }

    @Override
    public void crash() {
        TestMySql.crash();
    }

    @Override
    public String wireText(StruckCommand moment) {
        return switch (moment) {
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
    public String stateOfCancelled() {
        return "70100";
    }

    @Override
    public boolean runsEndlessQuery() throws SQLException {
        return TestMySql.ask("select 1 from information_schema.processlist where info = '" + endlessQuery() + "'")
                != null;
    }

    @Override
    public List<String> unpreparable() {
        return List.of();
    }

    @Override
    public List<String> committing() {
        return List.of(
                "create table other (id int)", "truncate account", "lock tables account write", "start transaction");
    }
}
