package io.nemcon.xa.h2;

import io.nemcon.agent.Position;
import io.nemcon.xa.redo.ReachedNumber;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.h2.api.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * Reads the identity and the current position of the undo log in an H2 file, which reveal a restore from a backup. Both
 * are unknown if the log was installed without an id, or this user may not read it. An in-memory database has neither,
 * because it cannot be restored to an earlier state.
 */
record H2UndoLogPosition(Connection connection, ReachedNumber positionTracker) implements Position<SQLException> {

    private static final Pattern IDENTITY_PATTERN =
            Pattern.compile("H2 database '(.*)', undo log ([0-9a-f-]+)", Pattern.DOTALL);

    /**
     * Adds the log's id and position offset. Sequence numbers restart with each installation, so the installation time
     * is used as an offset to keep the reported positions increasing.
     */
    static final List<Step> INSTALL_STEPS = List.of(
            new Step(
                    "the undo log's id and first number, which reveal a restore of the database to an earlier state",
                    "ALTER TABLE NEMCON.REDO ADD COLUMN LOG_ID VARCHAR(36)"),
            new Step("", "ALTER TABLE NEMCON.REDO ADD COLUMN FIRST_NUMBER BIGINT"),
            new Step(
                    "",
                    "UPDATE NEMCON.REDO SET LOG_ID = CAST(RANDOM_UUID() AS VARCHAR),"
                            + " FIRST_NUMBER = CAST(EXTRACT(EPOCH FROM CURRENT_TIMESTAMP(6)) * 1000000 AS BIGINT)"));

    private static final String HIGHEST_SEQUENCE_SUBQUERIES = IntStream.rangeClosed(-1, 2)
            .mapToObj(shipped -> "COALESCE((SELECT PLACE FROM NEMCON.BRANCH WHERE SHIPPED = " + shipped
                    + " ORDER BY SHIPPED DESC, PLACE DESC LIMIT 1), 0)")
            .collect(Collectors.joining(", "));

    private static final String SELECT_POSITION = "SELECT FIRST_NUMBER + GREATEST(FLOOR, " + HIGHEST_SEQUENCE_SUBQUERIES
            + ") FROM NEMCON.REDO WHERE DATABASE_PATH() IS NOT NULL";

    private static final List<Integer> UNREADABLE_ERROR_CODES = List.of(
            ErrorCode.SCHEMA_NOT_FOUND_1,
            ErrorCode.TABLE_OR_VIEW_NOT_FOUND_1,
            ErrorCode.TABLE_OR_VIEW_NOT_FOUND_DATABASE_EMPTY_1,
            ErrorCode.COLUMN_NOT_FOUND_1,
            ErrorCode.NOT_ENOUGH_RIGHTS_FOR_1);

    /** Returns the log position of the latest local commit, or null if it is unknown. */
    static @Nullable Long readPosition(Connection connection) throws SQLException {
        return queryLong(connection, SELECT_POSITION);
    }

    /**
     * Returns the offset that turns a commit's sequence number into a log position, or 0 if this database reports no
     * positions.
     */
    static long readOffset(Connection connection) throws SQLException {
        Long offset = queryLong(connection, "SELECT FIRST_NUMBER FROM NEMCON.REDO WHERE DATABASE_PATH() IS NOT NULL");
        return offset == null ? 0 : offset;
    }

    private static @Nullable Long queryLong(Connection connection, String query) throws SQLException {
        String number = queryString(connection, query);
        return number == null ? null : Long.valueOf(number);
    }

    private static @Nullable String queryString(Connection connection, String query) throws SQLException {
        try {
            return Queries.text(connection, query);
        } catch (SQLException e) {
            if (UNREADABLE_ERROR_CODES.contains(e.getErrorCode())) {
                return null;
            }
            throw e;
        }
    }

    @Override
    public long take() throws SQLException {
        return positionTracker.nextPosition(readPosition(connection));
    }

    @Override
    public String database() throws SQLException {
        String identity = queryString(
                connection,
                "SELECT 'H2 database ''' || RIGHT(DATABASE_PATH(), 130) || ''', undo log ' || LOG_ID FROM NEMCON.REDO");
        return identity == null ? "" : identity;
    }

    /**
     * Whether this database is the successor of the previous identity. It is if the undo log was newly installed in the
     * same file, which may have been in two-phase mode before, or if the file was moved. If the old file still exists,
     * this is a copy and counts as another database.
     */
    @Override
    public boolean succeeds(String previousIdentity) throws SQLException {
        Matcher current = IDENTITY_PATTERN.matcher(database());
        if (current.matches() && previousIdentity.startsWith(H2Identity.describePath(current.group(1)) + ", number ")) {
            return true;
        }
        Matcher previous = IDENTITY_PATTERN.matcher(previousIdentity);
        if (!previous.matches() || !current.matches()) {
            return false;
        }
        return previous.group(1).equals(current.group(1))
                || previous.group(2).equals(current.group(2))
                        && !isRemote(connection)
                        && Files.notExists(Path.of(previous.group(1) + ".mv.db"));
    }

    private static boolean isRemote(Connection connection) throws SQLException {
        return connection.getMetaData().getURL().matches("jdbc:h2:(tcp|ssl):.*");
    }
}
