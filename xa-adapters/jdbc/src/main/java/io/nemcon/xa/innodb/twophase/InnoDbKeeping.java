package io.nemcon.xa.innodb.twophase;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.innodb.connection.AnswerLimit;
import io.nemcon.xa.innodb.undo.InnoDbUndoLog;
import io.nemcon.xa.innodb.xid.InnoDbXid;
import io.nemcon.xa.redo.LeftReports;
import io.nemcon.xa.redo.internal.CaptureStatus;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Trials;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Knows whether changes of prepared branches are kept for a redo log here, as set up by
 * {@code nemcon undo install --capture redo}, and which SQL a branch needs for that. On MariaDB it is sent with other
 * statements, so it costs no message of its own. Thread-safe.
 */
public final class InnoDbKeeping {

    private static final int CLEANED_AT_ONCE = 1_000;

    private final String place;
    private final String question;
    private final LeftReports reports;

    /** Connections that were asked already. */
    private final Map<Connection, Boolean> asked = Collections.synchronizedMap(new WeakHashMap<>());

    private final CaptureStatus status = new CaptureStatus();
    private final Duration answerTimeout;

    public InnoDbKeeping(AdapterSettings settings) {
        this.place = InnoDbUndoLog.placeOf(settings);
        this.question = "SELECT EXISTS (SELECT 1 FROM information_schema.ROUTINES WHERE ROUTINE_NAME = 'nemcon_keep'"
                + " AND ROUTINE_SCHEMA = " + (place.isEmpty() ? "DATABASE()" : literal(place)) + ")";
        this.answerTimeout = settings.answerTimeout();
        this.reports = new LeftReports(settings.url());
    }

    private static String literal(String place) {
        String name = place.substring(1, place.length() - 2).replace("``", "`");
        return "'" + name.replace("\\", "\\\\").replace("'", "''") + "'";
    }

    /** Whether the capture is installed. Each new connection is asked, and others every few seconds while it is not. */
    boolean isInstalled(Connection connection) throws SQLException {
        return asked.putIfAbsent(connection, true) == null
                ? status.refresh(() -> ask(connection))
                : status.isInstalled(() -> ask(connection));
    }

    /** After an exception the caller gives the connection up, so its timeout is not restored then. */
    private boolean ask(Connection connection) throws SQLException {
        AnswerLimit limit = new AnswerLimit(connection, answerTimeout);
        if (connection.getNetworkTimeout() == 0) { // an agent's connection has a limit of its own
            limit.set();
        }
        boolean installed = Queries.isTrue(connection, question);
        limit.lift();
        return installed;
    }

    /**
     * The SQL that this branch needs; null if nothing is kept of it. Nothing is kept of an examination, which leaves no
     * rows.
     */
    public @Nullable Words wordsOf(BranchId branch, Connection connection) throws SQLException {
        return !Trials.isTrial(branch) && isInstalled(connection)
                ? new Words(" " + callBegin() + ";", "; " + callEnd(branch))
                : null;
    }

    /**
     * SQL by which the changes of one branch are kept.
     *
     * @param begin follows its start
     * @param end precedes its end
     */
    public record Words(String begin, String end) {}

    private String callBegin() {
        return "CALL " + place + "nemcon_keep_begin()";
    }

    private String callEnd(BranchId branch) {
        return "CALL " + place + "nemcon_keep(" + InnoDbXid.pair(branch) + ")";
    }

    /** Begins the capture with a statement of its own, as MySQL needs. Called in a branch before its work. */
    public void begin(Connection connection) throws SQLException {
        Queries.execute(connection, callBegin());
    }

    /** Records whose the captured changes are. Called in the branch, before it is prepared or committed. */
    public void end(BranchId branch, Connection connection) throws SQLException {
        Queries.execute(connection, callEnd(branch));
    }

    /** Called instead of {@link #end} once the branch is rolled back. */
    public void discard(Connection connection) throws SQLException {
        Queries.execute(connection, "SET @nemcon_keeps = NULL");
    }

    public LeftReports reports() {
        return reports;
    }

    /** Removes some of the changes that are not needed any more. Returns whether there may be more. */
    boolean tidy(Connection connection) throws SQLException {
        if (!isInstalled(connection)) {
            return false;
        }
        return Queries.matches(
                connection,
                "CALL " + place + "nemcon_clean(" + CLEANED_AT_ONCE + ")",
                row -> row.getInt(1) >= CLEANED_AT_ONCE);
    }
}
