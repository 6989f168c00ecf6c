package io.nemcon.xa.h2;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.OffsetDateTime;
import org.jspecify.annotations.Nullable;

/**
 * Tells the times apart in which an H2 database was open without a break: its file can't have been replaced meanwhile.
 * H2 has no time of its start. But a session that is older than the last look shows that the database was not closed
 * since. A user who is no administrator sees only his own session, so each connection looks like a new time.
 * Thread-safe.
 */
final class H2Incarnation {

    private static final String OLDEST =
            "SELECT MIN(SESSION_START), CURRENT_TIMESTAMP(9) FROM INFORMATION_SCHEMA.SESSIONS";

    private String incarnation = "";

    /** The last look, by the database's clock. */
    private @Nullable OffsetDateTime seen;

    /** Identifies the time in which this connection was opened. */
    synchronized String of(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(OLDEST)) {
            row.next();
            OffsetDateTime oldest = row.getObject(1, OffsetDateTime.class);
            OffsetDateTime now = row.getObject(2, OffsetDateTime.class);
            if (seen == null || oldest.isAfter(seen)) {
                incarnation = oldest.toString();
            }
            seen = now;
            return incarnation;
        }
    }
}
