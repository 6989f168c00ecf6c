package io.nemcon.xa.mariadb;

import io.nemcon.xa.mariadb.undo.WriteTargets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Notices when a branch in undo mode writes to another database than that of its undo log. Thread-safe. */
final class OtherDatabases {
    private final Connection connection;
    private final String own;

    /** The database that a USE has selected, which not every driver notices; null if there was no USE. */
    private volatile @Nullable String selected;

    private volatile @Nullable String written;

    /** @param own empty if the URL names no database */
    OtherDatabases(Connection connection, String own) {
        this.connection = connection;
        this.own = own;
    }

    /** Called before each statement that may be more than a read. Sends nothing. */
    void starting(String sql) throws SQLException {
        if (written != null || own.isEmpty()) {
            return;
        }
        if (sql.stripLeading().regionMatches(true, 0, "use", 0, 3)) {
            WriteTargets.selectedBy(sql).ifPresent(database -> selected = database);
        }
        String current = selected == null ? Drivers.databaseOf(connection) : selected;
        WriteTargets.otherThan(own, Objects.requireNonNullElse(current, own), sql)
                .ifPresent(database -> written = database);
    }

    /** Throws if the branch may have written to another database. Until its vote the server can still roll that back. */
    void requireNoneWritten() throws SQLException {
        if (written != null) {
            throw new SQLException(
                    "a statement may have written to the database " + written + ", which the undo log of " + own
                            + " could not undo; use a data source of its own for that database, or read from it in a"
                            + " subquery instead of a join",
                    "0A000",
                    MariaDbErrors.NOT_SUPPORTED);
        }
    }
}
