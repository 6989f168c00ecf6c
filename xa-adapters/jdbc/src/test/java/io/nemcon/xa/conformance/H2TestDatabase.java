package io.nemcon.xa.conformance;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.h2.MisbehavingH2;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Connecting;
import io.nemcon.xa.testkit.DriverFault;
import io.nemcon.xa.testkit.TestH2Server;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import javax.transaction.xa.XAException;

/** An H2 server in a separate process. The subclass for embedded H2 differs only in how it connects and crashes. */
class H2TestDatabase implements ConformanceDatabase {

    private static final String DATABASE_NAME = "conformance";

    private final List<Connection> foreignBranchConnections = new ArrayList<>();

    @Override
    public String label() {
        return "H2";
    }

    @Override
    public Set<Trait> traits() {
        return EnumSet.of(
                Trait.READS_DO_NOT_WAIT,
                Trait.SAVEPOINTS,
                Trait.DEADLOCK_ROLLS_BACK_VICTIM,
                Trait.READ_ONLY_VOTE,
                Trait.PREPARED_OUTLIVES_CONNECTION,
                Trait.PREPARED_OUTLIVES_CRASH,
                Trait.OTHER_CONNECTION_CAN_FINISH_BRANCH,
                Trait.SEPARATE_SERVER,
                Trait.CAN_KILL_LOST_SESSIONS,
                Trait.HONORS_DATA_SOURCE_ISOLATION,
                Trait.REJECTS_CONCURRENT_PHASE_TWO);
    }

    @Override
    public boolean canBeLastResource() {
        return false;
    }

    @Override
    public void reset() throws SQLException {
        try (Connection keepAlive = connect()) {
            for (String name : preparedBranches()) {
                rollbackPrepared(name); // H2 cannot roll back a branch cleanly once its connection is closed.
            }
            for (Connection connection : foreignBranchConnections) {
                Connecting.close(connection); // It is broken if the server was restored.
            }
            foreignBranchConnections.clear();
            assert keepAlive.isValid(0);
        }
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute("drop all objects");
        }
    }

    @Override
    public String url() {
        return url(port());
    }

    @Override
    public int port() {
        return TestH2Server.port();
    }

    @Override
    public String url(int proxyPort) {
        return TestH2Server.url(DATABASE_NAME, proxyPort);
    }

    @Override
    public String user() {
        return "sa";
    }

    @Override
    public String password() {
        return "";
    }

    @Override
    public NemconDataSourceBuilder configureConnection(NemconDataSourceBuilder source, String url) {
        return source.url(url)
                .user(user())
                .password(password())
                .property("LOCK_TIMEOUT", "20000"); // This must be longer than H2 takes to detect a deadlock.
    }

    @Override
    public NemconDataSourceBuilder setResponseTimeout(NemconDataSourceBuilder source, Duration limit) {
        return source.property("NETWORK_TIMEOUT", Long.toString(limit.toMillis()));
    }

    @Override
    public Connection connect() throws SQLException {
        return DriverManager.getConnection(url(), "sa", "");
    }

    @Override
    public String nameOf(BranchId branch) {
        return formatXid(branch.formatId(), branch.gtrid().toBytes(), branch.bqual());
    }

    private static String formatXid(int formatId, byte[] gtrid, byte[] bqual) {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        return "XID|" + formatId + "|" + base64.encodeToString(bqual) + "|" + base64.encodeToString(gtrid);
    }

    @Override
    public List<String> preparedBranches() throws SQLException {
        List<String> names = new ArrayList<>();
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "select transaction_name from information_schema.in_doubt order by transaction_name")) {
            while (rows.next()) {
                names.add(rows.getString(1));
            }
        }
        return names;
    }

    @Override
    public void commitPrepared(String name) throws SQLException {
        execute("commit transaction " + quoteIdentifier(name));
    }

    @Override
    public void rollbackPrepared(String name) throws SQLException {
        execute("rollback transaction " + quoteIdentifier(name));
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static String quoteIdentifier(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    @Override
    public String prepareForeignBranch(int formatId, byte[] gtrid, byte[] bqual, String sql) throws SQLException {
        String name = formatXid(formatId, gtrid, bqual);
        Connection connection = connect(); // The connection must stay open while its branch is prepared.
        foreignBranchConnections.add(connection);
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
            statement.execute("prepare commit " + quoteIdentifier(name));
        }
        return name;
    }

    /** Includes the session's start time, because H2 reuses session ids. */
    @Override
    public String sessionIdOf(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "select session_id || '@' || session_start from information_schema.sessions"
                                + " where session_id = session_id()")) {
            rows.next();
            return rows.getString(1);
        }
    }

    @Override
    public void killSession(String sessionId) throws SQLException {
        execute("call abort_session(" + sessionId.substring(0, sessionId.indexOf('@')) + ")");
    }

    @Override
    public void crashAndRestart() throws InterruptedException {
        TestH2Server.crash(url());
    }

    @Override
    public String wireText(TransactionCommand command) {
        return switch (command) {
            case PREPARE -> "PREPARE COMMIT";
            case COMMIT_PREPARED -> "COMMIT TRANSACTION";
            case ROLLBACK_PREPARED -> "ROLLBACK TRANSACTION";
            case COMMIT_ONE_PHASE -> "COMMIT";
            case ROLLBACK -> ""; // ROLLBACK was parsed when the connection was opened, so its text is not sent.
        };
    }

    @Override
    public int messagesUntilExecution(TransactionCommand command) {
        return command == TransactionCommand.ROLLBACK ? 0 : 1;
    }

    @Override
    public DataSource faultyDataSource(AdapterSettings settings, DriverFault fault) {
        return MisbehavingH2.dataSource(settings, fault);
    }

    @Override
    public List<Exception> vendorErrors() {
        return List.of(
                new XAException(XAException.XAER_RMERR), new XAException(XAException.XAER_NOTA), new XAException(999));
    }

    /** Returns the name of the XAResource call for this command. */
    @Override
    public String commandText(TransactionCommand command) {
        return switch (command) {
            case PREPARE -> "prepare";
            case COMMIT_PREPARED -> "commit";
            case ROLLBACK_PREPARED, ROLLBACK -> "rollback";
            case COMMIT_ONE_PHASE -> "commit one";
        };
    }

    @Override
    public String endlessQuery() {
        return "select sum(x) from system_range(1, 100000000000)";
    }

    @Override
    public boolean isEndlessQueryRunning() throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select 1 from information_schema.sessions"
                        + " where executing_statement like '%system_range(1, 1000%' and session_id <> session_id()")) {
            return rows.next();
        }
    }

    @Override
    public List<String> statementsThatPreventPrepare() {
        return List.of();
    }

    @Override
    public List<String> implicitCommitStatements() {
        return List.of(
                "create table other (id int)",
                "TRUNCATE TABLE account",
                "alter table account add name varchar",
                "shutdown");
    }
}
