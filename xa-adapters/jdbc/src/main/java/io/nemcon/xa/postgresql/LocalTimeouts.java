package io.nemcon.xa.postgresql;

import io.nemcon.xa.timeouts.TimeoutPolicy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;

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
    private static final String UNREACHABLE = "tcp_user_timeout";

    private static final Pattern UNIT = Pattern.compile("[a-z]+$");

    static LocalTimeouts read(Connection pooled) throws SQLException {
        var seconds = PostgresTimelines.ask(pooled, "select " + secondsOf(IDLE) + ", " + secondsOf(STATEMENT), 2);
        return new LocalTimeouts(
                Double.parseDouble(String.valueOf(seconds[0])), Double.parseDouble(String.valueOf(seconds[1])));
    }

    /**
     * Takes one round trip, and a second one only to restore a value that turns out to have been stricter.
     *
     * @param unreachableMs the {@code tcp_user_timeout}; 0 leaves it alone
     * @param readOnly whether the transaction gets the default {@code tcp_user_timeout} instead
     */
    static void setInOpenTransaction(Connection connection, int limitSeconds, long unreachableMs, boolean readOnly)
            throws SQLException {
        String unreachable =
                unreachableMs == 0 ? "" : ";SET LOCAL " + UNREACHABLE + " = " + (readOnly ? "DEFAULT" : unreachableMs);
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            statement.execute("SHOW " + IDLE + ";SHOW " + STATEMENT + (unreachableMs == 0 ? "" : ";SHOW " + UNREACHABLE)
                    + lower(IDLE, 0, limitSeconds) + lower(STATEMENT, 0, limitSeconds) + unreachable);
            String restoring = restore(IDLE, statement.getResultSet(), limitSeconds * 1000L);
            statement.getMoreResults();
            restoring += restore(STATEMENT, statement.getResultSet(), limitSeconds * 1000L);
            if (statement.getMoreResults()) {
                restoring += restore(UNREACHABLE, statement.getResultSet(), unreachableMs);
            }
            if (!restoring.isEmpty()) {
                statement.execute(restoring.substring(1));
            }
        }
    }

    private static String restore(String setting, ResultSet shown, long limitMs) throws SQLException {
        long beforeMs = shownMillis(shown);
        return beforeMs > 0 && beforeMs < limitMs ? ";SET LOCAL " + setting + " = " + beforeMs : "";
    }

    /** The server shows a whole number with the largest unit that fits, and 0 without one. */
    private static long shownMillis(ResultSet row) throws SQLException {
        row.next();
        String shown = row.getString(1);
        String number = UNIT.matcher(shown).replaceFirst("");
        ChronoUnit unit = switch (shown.substring(number.length())) {
            case "d" -> ChronoUnit.DAYS;
            case "h" -> ChronoUnit.HOURS;
            case "min" -> ChronoUnit.MINUTES;
            case "s" -> ChronoUnit.SECONDS;
            default -> ChronoUnit.MILLIS;
        };
        return Duration.of(Long.parseLong(number), unit).toMillis();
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
