package io.nemcon.xa.innodb.undo;

import io.nemcon.xa.spi.DriverCalls;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends votes, and learns by the way which number the undo log has reached. To return it costs a vote more than it
 * should, so under load only some do; the others take the last answer, which is never ahead of what is committed.
 * Thread-safe.
 */
final class VoteNumbers {

    private static final long ASK_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** Ends the transaction that the query has begun, as the vote left it. */
    private static final String TELL = " BEGIN DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN END;"
            + " SELECT (SELECT MAX(place) FROM %snemcon_branches WHERE shipped = 0) AS nemcon_reached FROM %snemcon_redo"
            + " WHERE first_number IS NOT NULL; END;"
            + " COMMIT; SAVEPOINT nemcon;";

    private final String tell;
    private final AtomicLong dueNanos = new AtomicLong(System.nanoTime());
    private volatile long last;

    /** @param place the log's database, followed by a dot */
    VoteNumbers(String place) {
        this.tell = TELL.formatted(place, place);
    }

    /**
     * Runs a vote.
     *
     * @return whether a statement of the branch had to wait for another one; the server says so only then
     */
    boolean run(Connection connection, String vote) throws SQLException {
        long due = dueNanos.get();
        long now = System.nanoTime();
        boolean asks = now - due >= 0 && dueNanos.compareAndSet(due, now + ASK_EVERY_NANOS);
        return send(connection, asks ? "BEGIN NOT ATOMIC " + vote + ";" + tell + " END" : vote);
    }

    /** Runs a vote as it is, for a server that has no such numbers. Returns the same. */
    boolean send(Connection connection, String command) throws SQLException {
        return DriverCalls.answer(() -> {
            boolean waited = false;
            try (Statement statement = connection.createStatement()) {
                boolean rows = statement.execute(command);
                while (rows || statement.getUpdateCount() >= 0) {
                    if (rows) {
                        waited |= note(statement);
                    }
                    rows = statement.getMoreResults(); // an error of a later statement shows here
                }
            }
            return waited;
        });
    }

    private boolean note(Statement statement) throws SQLException {
        try (ResultSet row = statement.getResultSet()) {
            String what = row.getMetaData().getColumnLabel(1);
            if (what.equals("nemcon_reached")) {
                last = row.next() ? row.getLong(1) : 0;
            }
            return what.equals("nemcon_waited");
        }
    }

    /** Returns the number that was told last; 0 if the log tells none. */
    long last() {
        return last;
    }
}
