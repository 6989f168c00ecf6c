package io.nemcon.xa.h2;

import io.nemcon.agent.NumberedPlace;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a file-based H2 database in two-phase mode by its path and a random number. The number is stored as an SQL
 * constant, because migration tools treat a schema that contains a table as already in use, but ignore constants.
 */
final class H2Identity {

    private static final String ID_CONSTANT = "PUBLIC.NEMCON_DATABASE";
    private static final long RANDOM_ID_BOUND = 1_000_000_000_000_000L;

    private H2Identity() {}

    static String describePath(String path) {
        return "H2 database '" + path + "'";
    }

    /** Returns the database's identity, or null for an in-memory database, which no other process can refer to. */
    static @Nullable NumberedPlace of(Connection connection) throws SQLException {
        String path = Queries.text(connection, "SELECT RIGHT(DATABASE_PATH(), 130)");
        return path == null ? null : new NumberedPlace(describePath(path), readOrCreateId(connection));
    }

    static boolean hasIdConstant(Connection connection) throws SQLException {
        return Queries.finds(
                connection, "SELECT 1 FROM INFORMATION_SCHEMA.CONSTANTS WHERE CONSTANT_NAME = 'NEMCON_DATABASE'");
    }

    /** Returns null if the constant does not exist and this user may not create it. */
    private static @Nullable Long readOrCreateId(Connection connection) throws SQLException {
        if (!hasIdConstant(connection)) {
            try {
                Queries.execute(
                        connection,
                        "CREATE CONSTANT IF NOT EXISTS " + ID_CONSTANT + " VALUE "
                                + ThreadLocalRandom.current().nextLong(1, RANDOM_ID_BOUND));
            } catch (SQLException notAllowed) {
                return null;
            }
        }
        return Long.valueOf(String.valueOf(Queries.text(connection, "SELECT " + ID_CONSTANT)));
    }
}
