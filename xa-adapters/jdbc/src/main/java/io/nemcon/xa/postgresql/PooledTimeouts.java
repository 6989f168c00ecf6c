package io.nemcon.xa.postgresql;

import io.nemcon.xa.timeouts.TimeoutPolicy;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * The timeouts for lost clients behind a pooler, where they are set for each transaction. A query in that transaction
 * would take its snapshot, so the session's own values are read beforehand. Immutable.
 *
 * @param idleSeconds the session's {@code idle_in_transaction_session_timeout}; 0 if it has none
 * @param statementSeconds the same for {@code statement_timeout}
 */
record PooledTimeouts(double idleSeconds, double statementSeconds) {

    private static final String IDLE = "idle_in_transaction_session_timeout";
    private static final String STATEMENT = "statement_timeout";

    static PooledTimeouts read(Connection pooled) throws SQLException {
        var seconds = PostgresTimelines.ask(pooled, "select " + secondsOf(IDLE) + ", " + secondsOf(STATEMENT), 2);
        return new PooledTimeouts(
                Double.parseDouble(String.valueOf(seconds[0])), Double.parseDouble(String.valueOf(seconds[1])));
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
