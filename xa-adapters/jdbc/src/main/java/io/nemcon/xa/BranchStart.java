package io.nemcon.xa;

import io.nemcon.client.branch.BranchSettings;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.handle.ConnectionErrors;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.BorrowedConnection;
import io.nemcon.xa.spi.WorkBranch;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;

/** Begins a branch with the isolation level and access mode that its transaction asks for. */
final class BranchStart {

    private BranchStart() {}

    /** See {@link AdaptedDatabase#begin}. */
    static WorkBranch begin(AdaptedDatabase database, BranchId id, BranchContext context, BorrowedConnection borrowed)
            throws SQLException {
        BranchSettings settings = context.settings();
        int isolation = context.isolationOf(id);
        boolean isolated = isolation != BranchSettings.DEFAULT_ISOLATION;
        boolean inTransaction = isolated && database.setsIsolationInTransaction();
        try {
            if (isolated && !inTransaction) {
                borrowed.connection().setTransactionIsolation(isolation);
            }
            if (settings.readOnly()) {
                setReadOnly(database, borrowed);
            }
        } catch (SQLException e) {
            borrowed.discard();
            throw e;
        }
        WorkBranch branch = database.begin(id, context, borrowed);
        if (inTransaction) {
            setIsolation(branch, borrowed.connection(), isolation);
        }
        return branch;
    }

    /** The mode is only a hint, which some drivers refuse once a connection is open. */
    private static void setReadOnly(AdaptedDatabase database, BorrowedConnection borrowed) throws SQLException {
        try {
            database.setReadOnly(borrowed);
        } catch (SQLException refused) {
            if (borrowed.connection().isClosed() || ConnectionErrors.isConnectionError(refused)) {
                throw refused;
            }
        }
    }

    /** Bypasses the filters of an application's pool, because Druid's firewall refuses this statement. */
    private static void setIsolation(WorkBranch branch, Connection connection, int level) throws SQLException {
        try {
            Queries.execute(connection, "set transaction isolation level " + nameOf(level));
        } catch (SQLException e) {
            branch.rollback();
            branch.release();
            throw e;
        }
    }

    private static String nameOf(int level) throws SQLException {
        return switch (level) {
            case Connection.TRANSACTION_READ_UNCOMMITTED -> "read uncommitted";
            case Connection.TRANSACTION_READ_COMMITTED -> "read committed";
            case Connection.TRANSACTION_REPEATABLE_READ -> "repeatable read";
            case Connection.TRANSACTION_SERIALIZABLE -> "serializable";
            default -> throw new SQLException(level + " is not an isolation level of java.sql.Connection", "22023");
        };
    }
}
