package io.nemcon.xa.h2;

import io.nemcon.agent.Position;
import io.nemcon.xa.redo.ReachedNumber;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.h2.api.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the undo log of an H2 file, and reads the number that it has reached. Unknown where the log was installed
 * by an earlier release, or this user may not read it. A database in memory has no earlier state.
 */
final class H2Whereabouts implements Position<SQLException> {

    private static final Pattern WORDS = Pattern.compile("H2 database '(.*)', undo log ([0-9a-f-]+)", Pattern.DOTALL);

    /** Votes are numbered anew with each undo log. What the group is told goes on by the time of installation. */
    static final List<Step> INSTALL = List.of(
            new Step(
                    "the undo log's id and first number, which reveal a restore of the database to an earlier state",
                    "ALTER TABLE NEMCON.REDO ADD COLUMN LOG_ID VARCHAR(36)"),
            new Step("", "ALTER TABLE NEMCON.REDO ADD COLUMN FIRST_NUMBER BIGINT"),
            new Step(
                    "",
                    "UPDATE NEMCON.REDO SET LOG_ID = CAST(RANDOM_UUID() AS VARCHAR),"
                            + " FIRST_NUMBER = CAST(EXTRACT(EPOCH FROM CURRENT_TIMESTAMP(6)) * 1000000 AS BIGINT)"));

    private static final String HIGHEST = IntStream.rangeClosed(-1, 2)
            .mapToObj(shipped -> "COALESCE((SELECT PLACE FROM NEMCON.BRANCH WHERE SHIPPED = " + shipped
                    + " ORDER BY SHIPPED DESC, PLACE DESC LIMIT 1), 0)")
            .collect(Collectors.joining(", "));

    private static final String REACHED =
            "SELECT FIRST_NUMBER + GREATEST(FLOOR, " + HIGHEST + ") FROM NEMCON.REDO WHERE DATABASE_PATH() IS NOT NULL";

    private static final List<Integer> NOT_THERE = List.of(
            ErrorCode.SCHEMA_NOT_FOUND_1,
            ErrorCode.TABLE_OR_VIEW_NOT_FOUND_1,
            ErrorCode.TABLE_OR_VIEW_NOT_FOUND_DATABASE_EMPTY_1,
            ErrorCode.COLUMN_NOT_FOUND_1,
            ErrorCode.NOT_ENOUGH_RIGHTS_FOR_1);

    private final Connection connection;
    private final ReachedNumber reached;

    H2Whereabouts(Connection connection, ReachedNumber reached) {
        this.connection = connection;
        this.reached = reached;
    }

    /** Returns the highest number of a committed vote; null if that is unknown. */
    static @Nullable Long reached(Connection connection) throws SQLException {
        return number(connection, REACHED);
    }

    /** Returns what is added to the number of a vote; 0 if the group is not told any. */
    static long first(Connection connection) throws SQLException {
        Long first = number(connection, "SELECT FIRST_NUMBER FROM NEMCON.REDO WHERE DATABASE_PATH() IS NOT NULL");
        return first == null ? 0 : first;
    }

    private static @Nullable Long number(Connection connection, String question) throws SQLException {
        String number = text(connection, question);
        return number == null ? null : Long.valueOf(number);
    }

    private static @Nullable String text(Connection connection, String question) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(question)) {
            return row.next() ? row.getString(1) : null;
        } catch (SQLException e) {
            if (NOT_THERE.contains(e.getErrorCode())) {
                return null;
            }
            throw e;
        }
    }

    @Override
    public long take() throws SQLException {
        return reached.next(reached(connection));
    }

    @Override
    public String database() throws SQLException {
        String message = text(
                connection,
                "SELECT 'H2 database ''' || RIGHT(DATABASE_PATH(), 130) || ''', undo log ' || LOG_ID FROM NEMCON.REDO");
        return message == null ? "" : message;
    }

    /**
     * Whether the undo log was installed anew in the same file, where the database may have been in two-phase mode
     * before, or the database was moved. One whose file is still there was copied, and is another one.
     */
    @Override
    public boolean succeeds(String before) throws SQLException {
        Matcher now = WORDS.matcher(database());
        if (now.matches() && before.startsWith(H2Place.at(now.group(1)) + ", number ")) {
            return true;
        }
        Matcher known = WORDS.matcher(before);
        if (!known.matches() || !now.matches()) {
            return false;
        }
        return known.group(1).equals(now.group(1))
                || known.group(2).equals(now.group(2))
                        && !isRemote(connection)
                        && Files.notExists(Path.of(known.group(1) + ".mv.db"));
    }

    private static boolean isRemote(Connection connection) throws SQLException {
        return connection.getMetaData().getURL().matches("jdbc:h2:(tcp|ssl):.*");
    }
}
