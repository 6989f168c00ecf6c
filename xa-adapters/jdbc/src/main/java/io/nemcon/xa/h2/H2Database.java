package io.nemcon.xa.h2;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.agent.JdbcPasswords;
import io.nemcon.agent.PlacePosition;
import io.nemcon.agent.Position;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.BorrowedConnection;
import io.nemcon.xa.spi.WorkBranch;
import java.sql.Connection;
import java.sql.SQLException;

/** An H2 database in two-phase mode. Thread-safe. */
final class H2Database implements AdaptedDatabase {

    private static final String COMMON_LIMITATIONS =
            "H2 keeps no commit marker, so if the reply to a commit is lost, Nemcon can't tell whether the"
                    + " branch was committed or lost. Schema changes are refused inside a transaction, because"
                    + " H2 commits when it runs them. ";

    private final AdapterSettings settings;
    private final H2XaDataSource source;
    private final H2PreparedBranches preparedBranches;

    H2Database(AdapterSettings settings, H2XaDataSource source) {
        this.settings = settings;
        this.source = source;
        this.preparedBranches = new H2PreparedBranches(source);
    }

    /** Creates the data source, and connects once to verify that the database is reachable. */
    static H2XaDataSource openVerifiedDataSource(AdapterSettings settings) throws SQLException {
        H2XaDataSource source = new H2XaDataSource(settings);
        boolean tooOld;
        try (Connection connection = source.plainConnection()) {
            tooOld = isTooOld(connection);
            if (!tooOld) {
                H2PreparedBranches.listPreparedNames(connection);
            }
        } catch (SQLException e) {
            throw new SQLException(
                    "resource " + settings.name() + ": " + JdbcPasswords.masked(settings.url()) + " does not answer: "
                            + e.getMessage(),
                    e.getSQLState(),
                    e.getErrorCode(),
                    e);
        }
        if (tooOld) {
            throw new SQLException("resource " + settings.name() + ": "
                    + settings.mode().label() + " mode needs H2 2.0 or newer; upgrade H2, or use local mode");
        }
        return source;
    }

    static boolean isTooOld(Connection connection) throws SQLException {
        return connection.getMetaData().getDriverMajorVersion() < 2;
    }

    @Override
    public void configure(HikariConfig pool) {
        pool.setDataSource(source);
        pool.setAutoCommit(true);
    }

    @Override
    public WorkBranch begin(BranchId id, BranchContext context, BorrowedConnection connection) throws SQLException {
        try {
            return H2Commands.begin(id, context, settings, preparedBranches, connection);
        } catch (SQLException e) {
            connection.discard();
            throw e;
        }
    }

    @Override
    public void useAlone(Connection connection) {
        // Pooled connections are already in auto-commit mode.
    }

    @Override
    public String lifeOf(Connection connection) {
        return LIFE;
    }

    @Override
    public Position<SQLException> whereaboutsOf(Connection connection) {
        return new PlacePosition<>(() -> H2Identity.of(connection));
    }

    @Override
    public RecoverableResource recoverable() {
        return new H2Recovery(settings, source, preparedBranches);
    }

    @Override
    public String limits() {
        return limits(settings.url());
    }

    /**
     * Describes the limitations of a connection to an H2 server, in any mode. Returns an empty string for an embedded
     * database.
     */
    static String describeNetworkLimitations(String url) {
        return url.startsWith("jdbc:h2:tcp:") || url.startsWith("jdbc:h2:ssl:")
                ? "Its driver waits forever for a reply unless the property NETWORK_TIMEOUT is set (in ms; it also"
                        + " limits statements)."
                : "";
    }

    static String limits(String url) {
        if (url.startsWith("jdbc:h2:mem:")) {
            return COMMON_LIMITATIONS
                    + "An H2 database in memory dies with its process, and its prepared branches with it.";
        }
        if (!describeNetworkLimitations(url).isEmpty()) {
            return COMMON_LIMITATIONS + describeNetworkLimitations(url)
                    + " If an application is killed while the database stays open, H2 fails to roll back its prepared"
                    + " branches completely, and later transactions may fail until the server is restarted; use"
                    + " undo mode."
                    + " The server does not force prepared branches to disk, so a power failure may lose them.";
        }
        return COMMON_LIMITATIONS
                + "An H2 file keeps prepared branches when its process is killed, and they are finished when it is"
                + " opened again; but it does not force them to disk, so a power failure may lose them.";
    }
}
