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
import javax.sql.XADataSource;
import javax.transaction.xa.Xid;
import org.firebirdsql.ds.FBXADataSource;
import org.firebirdsql.gds.TransactionParameterBuffer;
import org.firebirdsql.jaybird.fb.constants.TpbItems;
import org.firebirdsql.jdbc.FirebirdConnection;

/** A Firebird server in a process of its own. */
final class FirebirdConformance extends VendorConformance {

    private int count;
    private Path file;

    /** Keeps the database open: a server that closes and opens it all the time may hang. */
    private Connection keeper;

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
                Trait.FINISHED_BESIDE_OWNER,
                Trait.WITNESS,
                Trait.ONE_PHASE_WITNESS,
                Trait.SERVER);
    }

    @Override
    XADataSource driver(String url) {
        FBXADataSource driver = new FBXADataSource();
        driver.setDatabaseName(placeIn(url));
        driver.setCharSet("utf-8");
        driver.setAuthPlugins(FirebirdServer.LOGIN);
        driver.setUser(user());
        driver.setPassword(password());
        return driver;
    }

    private static String placeIn(String url) {
        return url.substring("jdbc:firebird:".length()).replaceFirst("\\?.*", "");
    }

    /** Its driver also lists what was rolled back. */
    @Override
    boolean isPrepared(Xid xid) {
        HexFormat hex = HexFormat.of();
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "select rdb$transaction_description from rdb$transactions where rdb$transaction_state = 1")) {
            while (rows.next()) {
                String there = hex.formatHex(rows.getBytes(1));
                if (there.contains(hex.formatHex(xid.getGlobalTransactionId()))
                        && there.contains(hex.formatHex(xid.getBranchQualifier()))) {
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
                placeIn(url()),
                "charSet",
                "utf-8",
                "authPlugins",
                FirebirdServer.LOGIN);
    }

    /** A new file each time, for Firebird drops no table that another connection has seen. */
    @Override
    public void empty() throws SQLException {
        if (file != null) {
            endAllPrepared();
            keeper.close();
        }
        try {
            file = Shared.SERVER.createDatabase("conformance" + ++count);
            keeper = connect();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<String> accounts() {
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
        return Shared.SERVER.port();
    }

    @Override
    public String url(int proxyPort) {
        return FirebirdServer.url(file, proxyPort);
    }

    @Override
    public String user() {
        return FirebirdServer.USER;
    }

    @Override
    public String password() {
        return FirebirdServer.PASSWORD;
    }

    /** Waits some seconds for a lock, where Firebird waits for ever. */
    @Override
    public Connection connect() throws SQLException {
        Connection connection = DriverManager.getConnection(url(), user(), password());
        FirebirdConnection settings = connection.unwrap(FirebirdConnection.class);
        TransactionParameterBuffer patient = settings.createTransactionParameterBuffer();
        patient.addArgument(TpbItems.isc_tpb_read_committed);
        patient.addArgument(TpbItems.isc_tpb_rec_version);
        patient.addArgument(TpbItems.isc_tpb_write);
        patient.addArgument(TpbItems.isc_tpb_wait);
        patient.addArgument(TpbItems.isc_tpb_lock_timeout, 10);
        settings.setTransactionParameters(Connection.TRANSACTION_READ_COMMITTED, patient);
        return connection;
    }

    @Override
    public String backendOf(Connection connection) throws SQLException {
        return text(connection, "select current_connection from rdb$database");
    }

    @Override
    public void kill(String backend) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute("delete from mon$attachments where mon$attachment_id = " + backend);
        }
        String there = "select 1 from mon$attachments where mon$attachment_id = " + backend;
        boolean gone = false;
        while (!gone) {
            try (Connection connection = connect()) {
                gone = text(connection, there) == null;
            }
        }
    }

    private static String text(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            return rows.next() ? rows.getString(1) : null;
        }
    }

    @Override
    public void crash() throws IOException, InterruptedException, SQLException {
        Shared.SERVER.crashAndRestart(url());
        keeper = connect();
    }

    /**
     * Its commands are numbers, but a prepare has the xid, and before its owner ends a prepared branch it looks whether
     * that is still there. A rollback is the first message of all.
     */
    @Override
    public String wireText(StruckCommand moment) {
        return switch (moment) {
            case PREPARE -> "NEM";
            case COMMIT_ONE_PHASE -> "\0\0\0\36";
            case COMMIT_PREPARED, ROLLBACK_PREPARED -> "rdb$transaction_state = 1";
            case ROLLBACK -> "";
        };
    }

    /** Six messages read and close the answer to that question; the last of them already has the commit in it. */
    @Override
    public int messagesFromTextToDeed(StruckCommand moment) {
        return switch (moment) {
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
    public String stateOfCancelled() {
        return "HY008";
    }

    @Override
    public boolean runsEndlessQuery() throws SQLException {
        try (Connection connection = connect()) {
            return text(
                            connection,
                            "select 1 from mon$statements where mon$state = 1"
                                    + " and mon$sql_text like 'select count(*) from rdb$fields a%'")
                    != null;
        }
    }

    @Override
    public List<String> unpreparable() {
        return List.of();
    }

    @Override
    public List<String> committing() {
        return List.of();
    }

    /** Starts the server when a test first needs it, and not in child processes that only load the driver. */
    private static final class Shared {
        static final FirebirdServer SERVER = FirebirdServer.start();
    }
}
