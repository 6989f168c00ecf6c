package io.nemcon.xa.conformance;

import io.nemcon.agent.ResourceAddress;
import io.nemcon.xa.testkit.TestDerby;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.XADataSource;
import org.apache.derby.iapi.jdbc.EngineConnection;
import org.apache.derby.jdbc.EmbeddedXADataSource;
import org.opentest4j.TestAbortedException;

/** Derby in this process. */
final class DerbyConformance extends VendorConformance {

    private static final Pattern SESSION = Pattern.compile("\\(SESSIONID = (\\d+)\\)");

    private final String name;

    /** @param name of the database: a folder, or {@code memory:} and a word */
    DerbyConformance(String name) {
        this.name = name;
    }

    @Override
    public String label() {
        return "Derby";
    }

    @Override
    public Set<Trait> traits() {
        return EnumSet.of(
                Trait.READ_ONLY_VOTE,
                Trait.DEADLOCK_ENDS_WORK,
                Trait.PREPARED_OUTLIVES_CONNECTION,
                Trait.FINISHED_BESIDE_OWNER,
                Trait.WITNESS,
                Trait.ONE_PHASE_WITNESS,
                Trait.LOST_SESSIONS_END,
                Trait.ISOLATION_OF_DATA_SOURCE,
                Trait.ENDS_ONCE);
    }

    @Override
    XADataSource driver(String url) {
        return TestDerby.driver(name);
    }

    @Override
    public Map<String, String> properties() {
        return Map.of(ResourceAddress.DRIVER_CLASS, EmbeddedXADataSource.class.getName(), "databaseName", name);
    }

    @Override
    public void shutDown() {
        try {
            DriverManager.getConnection(TestDerby.url(name) + ";shutdown=true");
        } catch (SQLException itIsClosed) {
            // as it was told
        }
    }

    private static String sessionOf(Connection connection) {
        Matcher session = SESSION.matcher(connection.toString());
        if (!session.find()) {
            throw new AssertionError("no session in " + connection);
        }
        return session.group(1);
    }

    @Override
    public void empty() throws SQLException {
        connect().close(); // makes it
        endAllPrepared();
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            List<String> tables = new ArrayList<>();
            try (ResultSet rows =
                    statement.executeQuery("select s.schemaname || '.' || t.tablename from sys.systables t"
                            + " join sys.sysschemas s on s.schemaid = t.schemaid where t.tabletype = 'T'")) {
                while (rows.next()) {
                    tables.add(rows.getString(1));
                }
            }
            for (String table : tables) {
                statement.execute("drop table " + table);
            }
        }
    }

    @Override
    public String url() {
        return TestDerby.url(name) + ";create=true";
    }

    @Override
    public int port() {
        throw new UnsupportedOperationException("it listens nowhere");
    }

    @Override
    public String url(int proxyPort) {
        throw new UnsupportedOperationException("it listens nowhere");
    }

    @Override
    public String user() {
        return "app";
    }

    @Override
    public String password() {
        return "app";
    }

    @Override
    public Connection connect() throws SQLException {
        return DriverManager.getConnection(url(), user(), password());
    }

    @Override
    public String backendOf(Connection connection) throws SQLException {
        return sessionOf(connection.unwrap(EngineConnection.class));
    }

    @Override
    public void kill(String backend) {
        throw new TestAbortedException("Derby ends no session from outside");
    }

    @Override
    public void crash() {
        throw new UnsupportedOperationException("a database in memory is lost with its process");
    }

    @Override
    public String wireText(StruckCommand moment) {
        throw new UnsupportedOperationException("there is no wire");
    }

    /** None: Derby cancels a statement only between two rows of its result. */
    @Override
    public String endlessQuery() {
        return "";
    }

    @Override
    public boolean runsEndlessQuery() {
        return false;
    }

    @Override
    public List<String> unpreparable() {
        return List.of();
    }

    @Override
    public List<String> committing() {
        return List.of();
    }
}
