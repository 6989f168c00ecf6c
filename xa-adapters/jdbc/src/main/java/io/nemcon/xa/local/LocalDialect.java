package io.nemcon.xa.local;

import io.nemcon.xa.decision.DecisionTable;
import io.nemcon.xa.decision.SharedConnection;
import io.nemcon.xa.handle.CatalogChecks;
import io.nemcon.xa.handle.SnapshotMarkers;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Adapters;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * What one kind of database adds to plain JDBC in local mode. Implemented by its {@link
 * io.nemcon.xa.spi.DatabaseAdapter}, and chosen by the product's name, because a data source of the application may have
 * any URL.
 */
public interface LocalDialect {
    /** Returns the name by which JDBC's metadata calls the database. */
    String productName();

    /**
     * Returns the table of decisions: the same one whichever way the database is connected to.
     *
     * @param connection a new one, whose schema is still the default
     */
    default DecisionTable decisionTable(Connection connection) throws SQLException {
        return new QualifiedTable(connection, connection.getSchema());
    }

    /** Returns null if the server's sessions can't be identified. */
    default @Nullable ServerSessions sessions(Connection connection) throws SQLException {
        return null;
    }

    /** Returns sentences about what the database with this URL can't guarantee in local mode; may be empty. */
    default String localLimits(String url) {
        return "";
    }

    /** @param connection in auto-commit mode, and left so */
    default CommitRules commitRules(Connection connection) throws SQLException {
        return CommitRules.ofUnknownDatabase(connection);
    }

    /** Returns null unless the database takes a snapshot only at the first read without a row lock. */
    default @Nullable SnapshotMarkers snapshotMarkers(SharedConnection connection) {
        return null;
    }

    /** Returns the checks for one data source, in any mode. Sends nothing. */
    default CatalogChecks catalogChecks(AdapterSettings settings) {
        return CatalogChecks.NONE;
    }

    static LocalDialect of(Connection connection) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName();
        return Adapters.all()
                .filter(LocalDialect.class::isInstance)
                .map(LocalDialect.class::cast)
                .filter(dialect -> dialect.productName().equals(product))
                .findFirst()
                .orElse(() -> product);
    }
}
