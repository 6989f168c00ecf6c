package io.nemcon.xa.innodb.local;

import io.nemcon.xa.innodb.connection.DriverSession;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.local.TransactionWatch;
import io.nemcon.xa.text.SqlText;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Follows a local transaction of MariaDB or MySQL by what the server has told the driver. Thread-safe. */
final class InnoDbTransactionWatch implements TransactionWatch {

    /** Null if the driver cannot be asked. */
    private final @Nullable DriverSession session;

    private final Connection connection;
    private volatile boolean wasOpen;

    InnoDbTransactionWatch(Connection connection) throws SQLException {
        this.connection = connection;
        this.session = DriverSession.of(connection);
    }

    @Override
    public void requireSameSession() throws SQLException {
        if (session != null) {
            session.requireSame();
        }
    }

    @Override
    public boolean needsSavepointForWrites() {
        return session == null;
    }

    @Override
    public boolean losesSession(SQLException error) {
        return InnoDbErrors.losesSession(error);
    }

    @Override
    public void starting(SqlText text) throws SQLException {
        if (!wasOpen && session != null) {
            wasOpen = session.requireSame().inTransaction();
        }
    }

    /** An error carries no status, so the driver's flag is stale until another statement has succeeded. */
    @Override
    public Effect effectOf(SQLException error) throws SQLException {
        if (session == null) {
            return Effect.UNKNOWN;
        }
        DriverSession.refreshStatus(connection);
        boolean open = session.requireSame().inTransaction();
        if (error instanceof BatchUpdateException batch) {
            return effectOfBatch(batch, open);
        }
        return wasOpen && !open ? Effect.ROLLED_BACK : Effect.KEPT;
    }

    /** A driver goes on with a batch after an error, so the open transaction may be a new one. */
    private Effect effectOfBatch(BatchUpdateException batch, boolean open) {
        if (open) {
            return Effect.UNKNOWN;
        }
        int[] counts = batch.getUpdateCounts();
        boolean ranAny = counts == null || Arrays.stream(counts).anyMatch(count -> count != Statement.EXECUTE_FAILED);
        return wasOpen || ranAny ? Effect.ROLLED_BACK : Effect.KEPT;
    }
}
