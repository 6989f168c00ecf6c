package io.nemcon.agent.outbox;

import io.nemcon.agent.internal.DriverConnections;
import io.nemcon.client.internal.OwnStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;

/**
 * A connection that breaks if the database does not answer for a minute. Else one whose machine is gone would hold up
 * the delivery for ever, and no other process would get its turn.
 */
final class LimitedConnection implements AutoCloseable {

    static final int ANSWER_MS = (int) TimeUnit.MINUTES.toMillis(1);

    private static final Executor HERE = Runnable::run;
    private static final int UNCHANGED = -1;

    private final Connection connection;
    private final int before;

    LimitedConnection(DataSource database) throws SQLException {
        connection = OwnStatements.connect(database);
        before = limited(connection);
    }

    private static int limited(Connection connection) {
        try {
            int before = DriverConnections.behind(connection).getNetworkTimeout();
            if (before == 0 || before > ANSWER_MS) {
                DriverConnections.behind(connection).setNetworkTimeout(HERE, ANSWER_MS);
                return before;
            }
        } catch (SQLException | AbstractMethodError notKnown) {
            // the driver has no such timeout
        }
        return UNCHANGED;
    }

    Connection get() {
        return connection;
    }

    /** Gives it back as it was: not every pool takes care of that. */
    @Override
    public void close() throws SQLException {
        try (Connection closed = connection) {
            if (before != UNCHANGED) {
                DriverConnections.behind(closed).setNetworkTimeout(HERE, before);
            }
        }
    }
}
