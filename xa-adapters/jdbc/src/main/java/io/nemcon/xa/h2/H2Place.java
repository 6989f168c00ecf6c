package io.nemcon.xa.h2;

import io.nemcon.agent.NumberedPlace;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Identifies an H2 database on disk in two-phase mode, by its path and a random number. That is a constant in the
 * database: migration tools take a schema with a table for one that is in use, and do not mind a constant.
 */
final class H2Place {

    private static final String NUMBER = "PUBLIC.NEMCON_DATABASE";
    private static final long NUMBER_MAX = 1_000_000_000_000_000L;

    private H2Place() {}

    static String at(String path) {
        return "H2 database '" + path + "'";
    }

    /** Returns null for a database in memory, which no other process can mean. */
    static @Nullable NumberedPlace of(Connection connection) throws SQLException {
        String path = text(connection, "SELECT RIGHT(DATABASE_PATH(), 130)");
        return path == null ? null : new NumberedPlace(at(path), number(connection));
    }

    /** Whether the constant exists. */
    static boolean isNumbered(Connection connection) throws SQLException {
        return text(connection, "SELECT 1 FROM INFORMATION_SCHEMA.CONSTANTS WHERE CONSTANT_NAME = 'NEMCON_DATABASE'")
                != null;
    }

    /** Returns null where this user may not create the constant, and nobody else has. */
    private static @Nullable Long number(Connection connection) throws SQLException {
        if (!isNumbered(connection)) {
            try (Statement statement = connection.createStatement()) {
                statement.execute("CREATE CONSTANT IF NOT EXISTS " + NUMBER + " VALUE "
                        + ThreadLocalRandom.current().nextLong(1, NUMBER_MAX));
            } catch (SQLException notAllowed) {
                return null;
            }
        }
        return Long.valueOf(String.valueOf(text(connection, "SELECT " + NUMBER)));
    }

    static @Nullable String text(Connection connection, String question) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(question)) {
            return row.next() ? row.getString(1) : null;
        }
    }
}
