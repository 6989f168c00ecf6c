package io.nemcon.xa.redo;

import io.nemcon.agent.Shipping;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.SideConnections;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Creates the part of a recovery agent that copies a resource's committed changes to its redo log. */
public final class RedoShipping {

    /** The SQLSTATEs of PostgreSQL and H2, and the error codes of MariaDB, for a missing privilege. */
    private static final Set<String> ACCESS_DENIED_SQL_STATES = Set.of("42501", "90096");

    private static final Set<Integer> ACCESS_DENIED_ERROR_CODES = Set.of(1142, 1143);

    private RedoShipping() {}

    /**
     * Creates the redo log shipper for a resource, or returns null if no redo log is configured.
     *
     * @throws IllegalArgumentException if a setting is invalid, or redo logs are not supported for this database
     */
    public static @Nullable Shipping of(AdapterSettings settings) {
        RedoSettings redo = RedoSettings.of(settings.properties());
        if (redo == null) {
            return null;
        }
        RedoDialect dialect = RedoDialect.of(settings.url());
        if (dialect == null) {
            throw new IllegalArgumentException("resource " + settings.name()
                    + ": redo.folder is set, but redo logs are not supported for this database");
        }
        return new RedoShipper(settings, dialect, redo);
    }

    /**
     * Fails if a redo log is configured but this user lacks the privileges to copy changes. The log would stay empty,
     * and that would be noticed only after a restore. Other errors are left to the recovery agent, which retries.
     */
    public static void requirePrivileges(AdapterSettings settings) throws SQLException {
        RedoDialect dialect = RedoDialect.of(settings.url());
        if (RedoSettings.of(settings.properties()) == null || dialect == null) {
            return;
        }
        try (Connection connection = settings.connect(
                SideConnections.Purpose.REDO, settings.verifyTimeout().toMillis(), Map.of())) {
            new RowImageReader(connection, dialect).checkPrivileges();
        } catch (SQLException e) {
            if (ACCESS_DENIED_SQL_STATES.contains(String.valueOf(e.getSQLState()))
                    || ACCESS_DENIED_ERROR_CODES.contains(e.getErrorCode())) {
                throw new SQLException(
                        "resource " + settings.name()
                                + ": redo.folder is set, but this user may not read the captured changes for the redo log: "
                                + e.getMessage()
                                + "; grant it the rights in docs/operations/redo.md, or have a standalone agent"
                                + " keep the redo log",
                        e.getSQLState(),
                        e);
            }
        }
    }
}
