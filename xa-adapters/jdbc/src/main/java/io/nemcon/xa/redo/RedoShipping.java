package io.nemcon.xa.redo;

import io.nemcon.agent.Shipping;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Connecting;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Creates the part of an agent that keeps the redo log of a resource. */
public final class RedoShipping {

    /** SQLSTATEs of PostgreSQL and H2, and error codes of MariaDB, for a missing right. */
    private static final Set<String> NO_RIGHT_STATES = Set.of("42501", "90096");

    private static final Set<Integer> NO_RIGHT_CODES = Set.of(1142, 1143);

    private RedoShipping() {}

    /**
     * Returns null if no redo log is to be kept.
     *
     * @throws IllegalArgumentException if a setting is invalid, or there is no redo log for such a database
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
        return new Shipper(settings, dialect, redo);
    }

    /**
     * Refuses a redo log that this user may not copy: it would stay empty, and be missed only after a restore. Other
     * errors are left to the agent, which tries again.
     */
    public static void requireRights(AdapterSettings settings) throws SQLException {
        RedoDialect dialect = RedoDialect.of(settings.url());
        if (RedoSettings.of(settings.properties()) == null || dialect == null) {
            return;
        }
        try (Connection connection = Connecting.connect(
                settings.url(),
                settings.driverProperties(),
                settings.verifyTimeout().toMillis())) {
            new ImageReader(connection, dialect).tryRights();
        } catch (SQLException e) {
            if (NO_RIGHT_STATES.contains(String.valueOf(e.getSQLState()))
                    || NO_RIGHT_CODES.contains(e.getErrorCode())) {
                throw new SQLException(
                        "resource " + settings.name()
                                + ": redo.folder is set, but this user may not read the captured changes for the redo log: "
                                + e.getMessage() + "; grant it the rights in docs/redo.md, or have a standalone agent"
                                + " keep the redo log",
                        e.getSQLState(),
                        e);
            }
        }
    }
}
