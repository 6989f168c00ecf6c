package io.nemcon.xa.innodb.undo;

import io.nemcon.xa.innodb.undo.procedure.Restoring;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.undo.ChangedRowException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads what the procedures of the undo log report about a row that they can't restore. */
final class RowProblems {

    /** The table, the key and the description. */
    private static final Pattern REPORT = Pattern.compile("(?s)(?:\\(conn=[0-9]+\\) )?(.*?) \\| (.*?) \\| (.*)");

    private RowProblems() {}

    static boolean isReport(SQLException error) {
        return ChangedRowException.STATE.equals(error.getSQLState());
    }

    /**
     * Converts an error that is such a report. The server cuts messages short, so the procedures also leave the whole
     * text in a variable of the session. Those of earlier releases do not.
     */
    static ChangedRowException read(Connection connection, SQLException error) {
        String report = String.valueOf(error.getMessage());
        try {
            report = Objects.requireNonNullElse(Queries.text(connection, "SELECT @nemcon_problem"), report);
        } catch (SQLException e) {
            error.addSuppressed(e);
        }
        ChangedRowException problem = parse(report);
        problem.initCause(error);
        return problem;
    }

    static ChangedRowException parse(String report) {
        Matcher parts = REPORT.matcher(report);
        if (!parts.matches()) {
            return new ChangedRowException("?", "?", report);
        }
        String description = parts.group(3);
        return description.startsWith(Restoring.NOT_RESTORED)
                ? ChangedRowException.notRestored(
                        parts.group(1), parts.group(2), description.substring(Restoring.NOT_RESTORED.length()))
                : new ChangedRowException(parts.group(1), parts.group(2), description);
    }
}
