package io.nemcon.xa.conformance;

import io.nemcon.agent.ResourceAddress;
import io.nemcon.fixtures.database.FirebirdServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.XADataSource;
import javax.transaction.xa.Xid;
import org.firebirdsql.ds.FBXADataSource;
import org.firebirdsql.gds.TransactionParameterBuffer;
import org.firebirdsql.jaybird.fb.constants.TpbItems;
import org.firebirdsql.jdbc.FirebirdConnection;

/** A Firebird server in a process of its own. */
final class FirebirdTestDatabase extends VendorTestDatabase {

    /** All instances share the server. */
    private static final AtomicInteger DATABASES_CREATED = new AtomicInteger();

    private Path databaseFile;

    /** Keeps the database open: a server that closes and opens it all the time may hang. */
    private Connection keepAliveConnection;

    static boolean isInstalled() {
        return Files.isExecutable(Path.of("/usr/sbin/firebird")) && Files.isExecutable(Path.of("/usr/bin/isql-fb"));
    }

    @Override
    public String label() {
        return "Firebird";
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
                Trait.SEPARATE_SERVER);
    }

    @Override
    XADataSource newXaDataSource(String url) {
        FBXADataSource driver = new FBXADataSource();
        driver.setDatabaseName(databaseNameFromUrl(url));
        driver.setCharSet("utf-8");
        driver.setAuthPlugins(FirebirdServer.LOGIN);
        driver.setUser(user());
        driver.setPassword(password());
        return driver;
    }

    private static String databaseNameFromUrl(String url) {
        return url.substring("jdbc:firebird:".length()).replaceFirst("\\?.*", "");
    }

    /** Checks the system table, because Firebird's driver also lists branches that were rolled back. */
    @Override
    boolean isPrepared(Xid xid) {
        HexFormat hex = HexFormat.of();
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "select rdb$transaction_description from rdb$transactions where rdb$transaction_state = 1")) {
            while (rows.next()) {
                String description = hex.formatHex(rows.getBytes(1));
                if (description.contains(hex.formatHex(xid.getGlobalTransactionId()))
                        && description.contains(hex.formatHex(xid.getBranchQualifier()))) {
                    return true;
                }
            }
            return false;
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public Map<String, String> properties() {
        return Map.of(
                ResourceAddress.DRIVER_CLASS,
                FBXADataSource.class.getName(),
                "databaseName",
                databaseNameFromUrl(url()),
                "charSet",
                "utf-8",
                "authPlugins",
                FirebirdServer.LOGIN);
    }

    /** Creates a new database file, because Firebird cannot drop a table that another connection has used. */
    @Override
    public void reset() throws SQLException {
        if (databaseFile != null) {
            rollBackAllPrepared();
            keepAliveConnection.close();
        }
        try {
            databaseFile = ServerHolder.SERVER.createDatabase("conformance" + DATABASES_CREATED.incrementAndGet());
            keepAliveConnection = connect();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<String> accountSetupStatements() {
        return List.of(
                "create table account (id int primary key, balance bigint not null)",
                "insert into account values (1, 100)",
                "insert into account values (2, 100)");
    }

    @Override
    public String url() {
        return url(port());
    }

    @Override
    public int port() {
        return ServerHolder.SERVER.port();
    }

    @Override
    public String url(int proxyPort) {
        return FirebirdServer.url(databaseFile, proxyPort);
    }

    @Override
    public String user() {
        return FirebirdServer.USER;
    }

    @Override
    public String password() {
        return FirebirdServer.PASSWORD;
    }

    /** Opens a connection with a lock timeout of ten seconds. By default Firebird waits forever. */
    @Override
    public Connection connect() throws SQLException {
        Connection connection = DriverManager.getConnection(url(), user(), password());
        FirebirdConnection settings = connection.unwrap(FirebirdConnection.class);
        TransactionParameterBuffer parameters = settings.createTransactionParameterBuffer();
        parameters.addArgument(TpbItems.isc_tpb_read_committed);
        parameters.addArgument(TpbItems.isc_tpb_rec_version);
        parameters.addArgument(TpbItems.isc_tpb_write);
        parameters.addArgument(TpbItems.isc_tpb_wait);
        parameters.addArgument(TpbItems.isc_tpb_lock_timeout, 10);
        settings.setTransactionParameters(Connection.TRANSACTION_READ_COMMITTED, parameters);
        return connection;
    }

    @Override
    public String sessionIdOf(Connection connection) throws SQLException {
        return queryValue(connection, "select current_connection from rdb$database");
    }

    @Override
    public void killSession(String sessionId) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute("delete from mon$attachments where mon$attachment_id = " + sessionId);
        }
        String sessionExistsQuery = "select 1 from mon$attachments where mon$attachment_id = " + sessionId;
        boolean gone = false;
        while (!gone) {
            try (Connection connection = connect()) {
                gone = queryValue(connection, sessionExistsQuery) == null;
            }
        }
    }

    private static String queryValue(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            return rows.next() ? rows.getString(1) : null;
        }
    }

    @Override
    public void crashAndRestart() throws IOException, InterruptedException, SQLException {
        ServerHolder.SERVER.crashAndRestart(url());
        keepAliveConnection = connect();
    }

    /**
     * Firebird's protocol uses numeric opcodes. A prepare is recognized by its XID, and phase two by the preceding
     * query that checks whether the branch is still prepared. The rollback of an unprepared branch is simply the next
     * message.
     */
    @Override
    public String wireText(TransactionCommand command) {
        return switch (command) {
            case PREPARE -> "NEM";
            case COMMIT_ONE_PHASE -> "\0\0\0\36";
            case COMMIT_PREPARED, ROLLBACK_PREPARED -> "rdb$transaction_state = 1";
            case ROLLBACK -> "";
        };
    }

    /**
     * Six messages fetch and close the result of the query that precedes phase two. The last of them also carries the
     * commit.
     */
    @Override
    public int messagesUntilExecution(TransactionCommand command) {
        return switch (command) {
            case COMMIT_PREPARED -> 6;
            case ROLLBACK_PREPARED -> 7;
            case PREPARE, COMMIT_ONE_PHASE, ROLLBACK -> 0;
        };
    }

    @Override
    public String endlessQuery() {
        return "select count(*) from rdb$fields a, rdb$fields b, rdb$fields c, rdb$fields d, rdb$fields e";
    }

    @Override
    public String cancelledSqlState() {
        return "HY008";
    }

    @Override
    public boolean isEndlessQueryRunning() throws SQLException {
        try (Connection connection = connect()) {
            return queryValue(
                            connection,
                            "select 1 from mon$statements where mon$state = 1"
                                    + " and mon$sql_text like 'select count(*) from rdb$fields a%'")
                    != null;
        }
    }

    @Override
    public List<String> statementsThatPreventPrepare() {
        return List.of();
    }

    @Override
    public List<String> implicitCommitStatements() {
        return List.of();
    }

    /** Starts the server when a test first needs it, and not in child processes that only load the driver. */
    private static final class ServerHolder {
        static final FirebirdServer SERVER = FirebirdServer.start();
    }
}
