package io.nemcon.xa.postgresql;

import io.nemcon.xa.timeouts.TimeoutPolicy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * The timeouts for lost clients where they are set for one transaction: behind a pooler, and on a pool of the
 * application. A query in that transaction would take its snapshot, so the session's own values are read beforehand, or
 * with SHOW. Immutable.
 *
 * @param idleSeconds the session's {@code idle_in_transaction_session_timeout}; 0 if it has none
 * @param statementSeconds the same for {@code statement_timeout}
 */
record LocalTimeouts(double idleSeconds, double statementSeconds) {

    private static final String IDLE = "idle_in_transaction_session_timeout";
    private static final String STATEMENT = "statement_timeout";

    static LocalTimeouts read(Connection pooled) throws SQLException {
        var seconds = PostgresTimelines.ask(pooled, "select " + secondsOf(IDLE) + ", " + secondsOf(STATEMENT), 2);
        return new LocalTimeouts(
                Double.parseDouble(String.valueOf(seconds[0])), Double.parseDouble(String.valueOf(seconds[1])));
    }

    /** Reads the values inside an open transaction. */
    static LocalTimeouts show(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SHOW " + IDLE + ";SHOW " + STATEMENT);
            double idleSeconds = shownSeconds(statement.getResultSet());
            statement.getMoreResults();
            return new LocalTimeouts(idleSeconds, shownSeconds(statement.getResultSet()));
        }
    }

    /** The server shows a whole number with the largest unit that fits, and 0 without one. */
    private static double shownSeconds(ResultSet row) throws SQLException {
        row.next();
        String shown = row.getString(1);
        String number = shown.replaceFirst("[a-z]+$", "");
        ChronoUnit unit =
                switch (shown.substring(number.length())) {
                    case "d" -> ChronoUnit.DAYS;
                    case "h" -> ChronoUnit.HOURS;
                    case "min" -> ChronoUnit.MINUTES;
                    case "s" -> ChronoUnit.SECONDS;
                    default -> ChronoUnit.MILLIS;
                };
        return Duration.of(Long.parseLong(number), unit).toMillis() / 1000.0;
    }

    private static String secondsOf(String setting) {
        return "extract(epoch from pg_catalog.current_setting('" + setting + "')::interval)";
    }

    /** Returns the statements for a transaction with this much time left, each after a semicolon. */
    String forTransaction(long millisLeft) {
        int limitSeconds = TimeoutPolicy.limitSeconds(millisLeft);
        return limitSeconds == TimeoutPolicy.UNLIMITED
                ? ""
                : lower(IDLE, idleSeconds, limitSeconds) + lower(STATEMENT, statementSeconds, limitSeconds);
    }

    private static String lower(String setting, double currentSeconds, int limitSeconds) {
        boolean stricter = currentSeconds > 0 && currentSeconds <= limitSeconds;
        return stricter ? "" : ";SET LOCAL " + setting + " = '" + limitSeconds + "s'";
    }
}
