package io.nemcon.xa.innodb.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/**
 * Limits how long commands of a branch may go unanswered on its own connection, and restores the limit that the
 * application set for its statements. Not thread-safe.
 */
public final class AnswerLimit {

    private final Connection connection;
    private final int limitMs;
    private int before = -1;

    public AnswerLimit(Connection connection, Duration limit) {
        this.connection = connection;
        this.limitMs = (int) Math.min(limit.toMillis(), Integer.MAX_VALUE);
    }

    public void set() throws SQLException {
        if (before < 0) {
            int found = connection.getNetworkTimeout();
            connection.setNetworkTimeout(Runnable::run, limitMs);
            before = found;
        }
    }

    public void lift() throws SQLException {
        if (before >= 0) {
            connection.setNetworkTimeout(Runnable::run, before);
            before = -1;
        }
    }
}
