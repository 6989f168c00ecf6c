package io.nemcon.xa.handle;

import io.nemcon.client.branch.BranchSettings;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.text.SqlText;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Makes sure that the work of a branch has the isolation level and the snapshot that it needs. Thread-safe. */
final class IsolationCheck {

    private final BranchId id;
    private final Connection connection;
    private final BranchContext context;
    private final SessionGuard session;

    /** Null if any statement may take the snapshot. */
    private final @Nullable SnapshotCheck snapshot;

    /** An isolation level that the branch is known to have at least. */
    private volatile int verifiedIsolation = BranchSettings.DEFAULT_ISOLATION;

    IsolationCheck(
            BranchId id,
            Connection connection,
            BranchContext context,
            SessionGuard session,
            @Nullable SnapshotMarkers markers) {
        this.id = id;
        this.connection = connection;
        this.context = context;
        this.session = session;
        this.snapshot = markers == null ? null : new SnapshotCheck(markers, connection);
    }

    /** Refuses work that would read from a stale snapshot, or that does not fit the isolation level of its method. */
    void beforeWork(SqlText text, @Nullable BranchSettings method) throws SQLException {
        Optional<String> stale = snapshot == null ? Optional.empty() : snapshot.beforeStatement(text);
        if (stale.isPresent()) {
            SQLException refusal = new SQLException(stale.get(), "25000");
            context.setRollbackOnly(stale.get(), refusal);
            throw refusal;
        }
        if (method != null) {
            requireLevel(method.isolation(), text);
        }
    }

    private void requireLevel(int required, SqlText text) throws SQLException {
        if (required <= verifiedIsolation || SqlText.READ.equals(text)) {
            return;
        }
        int actual = level();
        if (actual < required) {
            throw new SQLException(
                    "this method asks for a higher isolation level than that with which transaction " + id.gtrid()
                            + " has already used its database here. Give the earlier work the same level, set it on"
                            + " the data source, or give this method the propagation REQUIRES_NEW",
                    "25001");
        }
        verifiedIsolation = actual;
    }

    /** The callers do not pass an error on to the application, so it has to prevent the commit. */
    int level() throws SQLException {
        try {
            return connection.getTransactionIsolation();
        } catch (SQLException e) {
            session.lose(e);
            throw e;
        }
    }

    /** Whether the database takes a snapshot only at the first read without a row lock. */
    boolean takesSnapshotLate() {
        return snapshot != null;
    }

    /** See {@link WorkGate#allowsLateLock}. */
    boolean allowsLateLock() throws SQLException {
        // At SERIALIZABLE every read of InnoDB locks its rows, and returns their latest version.
        return snapshot != null && (level() == Connection.TRANSACTION_SERIALIZABLE || snapshot.allowsLock());
    }

    /** See {@link WorkGate#staleSnapshot}. */
    Optional<String> staleSnapshot() {
        return snapshot == null ? Optional.empty() : snapshot.verify();
    }
}
