package io.nemcon.xa.innodb.work;

import io.nemcon.xa.innodb.connection.Drivers;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.risk.WriteTargets;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.text.SqlText;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Notices when a branch in undo mode writes where no trigger captures or refuses that: in another database, or in a table
 * that was created after the last check of the schema. Until its vote the server can still roll that back. Thread-safe.
 */
public final class UncapturedWrites {
    /** Finds a table or view, unless it has the column that all guarded tables have. */
    private static final String IS_UNGUARDED = "SELECT 1 FROM information_schema.TABLES WHERE TABLE_SCHEMA = ? AND"
            + " TABLE_NAME = ? AND TABLE_TYPE <> 'TEMPORARY' AND NOT EXISTS (SELECT 1 FROM information_schema.COLUMNS"
            + " WHERE TABLE_SCHEMA = ? AND TABLE_NAME = ? AND COLUMN_NAME = 'nemcon_tx')";

    private final Connection connection;
    private final String own;
    private final Set<String> checked;
    private final Set<String> unchecked = ConcurrentHashMap.newKeySet();

    /** The database that a USE has selected, which not every driver notices; null if there was no USE. */
    private volatile @Nullable String selected;

    private volatile @Nullable String otherDatabase;

    /**
     * @param own the database of the undo log; empty if the URL names none
     * @param checked its tables and views at the last check of the schema
     */
    public UncapturedWrites(Connection connection, String own, Set<String> checked) {
        this.connection = connection;
        this.own = own;
        this.checked = checked;
    }

    /** Notes a statement that may be more than a read, when it is prepared or given. Sends nothing. */
    void note(SqlText text) throws SQLException {
        if (own.isEmpty()) {
            return;
        }
        if (text.beginsWith("use")) {
            selected = text.tokens().name(text.start() + 1);
        }
        for (WriteTargets.Target target : WriteTargets.of(text.tokens(), current())) {
            if (!target.database().equalsIgnoreCase(own)) {
                otherDatabase = target.database();
            } else if (!checked.contains(target.name())) {
                unchecked.add(target.name());
            }
        }
    }

    /** Notes a statement again when it runs, if the connection has moved to another database. */
    void starting(SqlText text) throws SQLException {
        if (!current().equalsIgnoreCase(own)) {
            note(text);
        }
    }

    private String current() throws SQLException {
        return Objects.requireNonNullElse(selected == null ? Drivers.databaseOf(connection) : selected, own);
    }

    /** Throws if there may have been such a write. Asks the server only about names that it has not checked. */
    void requireNone() throws SQLException {
        if (otherDatabase != null) {
            throw refusal("a statement may have written to the database " + otherDatabase + ", which the undo log of "
                    + own + " could not undo; use a separate data source for that database, or read from it in a"
                    + " subquery instead of a join");
        }
        for (String name : unchecked) {
            if (isUnguarded(name)) {
                throw refusal("a statement may have written to " + name + ", which is new and not guarded by the undo"
                        + " log, so the write could not be undone; run nemcon undo install");
            }
        }
    }

    private boolean isUnguarded(String name) throws SQLException {
        return Queries.finds(connection, IS_UNGUARDED, own, name, own, name);
    }

    private static SQLException refusal(String message) {
        return new SQLException(message, "0A000", InnoDbErrors.NOT_SUPPORTED);
    }
}
