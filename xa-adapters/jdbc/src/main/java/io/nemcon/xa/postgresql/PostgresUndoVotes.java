package io.nemcon.xa.postgresql;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.decision.LastResourceDecision;
import io.nemcon.xa.spi.DriverCalls;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;

/**
 * Sends the vote of a branch in undo mode and its COMMIT in one round trip; if the vote is refused, COMMIT is not run.
 * These are prepared statements, because the server takes longer to parse them than to run them.
 *
 * <p>A read-only transaction cannot write its vote. It commits without one if the server confirms that it has written
 * nothing. Otherwise it became read-only after a write, and the vote fails.
 */
final class PostgresUndoVotes {

    private static final String HAS_NO_ID = "pg_catalog.pg_current_xact_id_if_assigned() is null";

    /** Costs more, but allows for a transaction that has asked for its id, or has written to temporary tables. */
    private static final String HAS_NO_WRITE_LOCK = HAS_NO_ID
            + " or not exists (select from pg_catalog.pg_locks l left join pg_catalog.pg_class c on c.oid = l.relation"
            + " where l.pid = pg_catalog.pg_backend_pid() and (l.locktype = 'object' or l.locktype = 'relation'"
            + " and l.mode <> 'AccessShareLock' and c.relpersistence is distinct from 't'))";

    /**
     * Whether the transaction has written to a foreign table. It names that as an unguarded table, for which the vote is
     * refused, because the vote's commit would make the write final.
     */
    private static final String NOTES_FOREIGN_WRITE = "case when " + ForeignWrites.ARE_POSSIBLE
            + " then (select pg_catalog.count(pg_catalog.set_config('nemcon.left_out', o.identity, true))"
            + ForeignWrites.FROM_TABLES + ") > 0 end";

    private final PostgresSession session;
    private final Connection connection;
    private final boolean piggybacks;

    /** @param piggybacks whether the undo log can commit other branches together with a vote */
    PostgresUndoVotes(PostgresSession session, Connection borrowed, boolean piggybacks) throws SQLException {
        this.session = session;
        this.connection = borrowed.unwrap(BaseConnection.class);
        this.piggybacks = piggybacks;
    }

    /**
     * See {@link io.nemcon.xa.undo.UndoSession#commitPhaseOne(BranchId, boolean, List)}.
     *
     * @param mayBeReadOnly whether the more expensive check for writes is worth its cost
     */
    Voted vote(BranchId branch, boolean decided, List<BranchId> others, boolean mayBeReadOnly) throws SQLException {
        String isReadOnly = "pg_catalog.current_setting('transaction_read_only') = 'on' and ("
                + (mayBeReadOnly ? HAS_NO_WRITE_LOCK : HAS_NO_ID) + ")";
        if (session.seesForeignWrites() && !decided) {
            isReadOnly = "case when " + NOTES_FOREIGN_WRITE + " then false else " + isReadOnly + " end";
        }
        String query =
                "select case when " + isReadOnly + " then '0' else " + call() + " end, " + SynchronousCommit.FORCED;
        Voted answer = send(query, null, branch, decided, others);
        return answer.number() != 0 || decided ? answer : voteInNewTransaction(branch, others);
    }

    /** Writes the row that phase two expects of a branch whose own transaction was read-only. */
    private Voted voteInNewTransaction(BranchId branch, List<BranchId> others) throws SQLException {
        boolean readOnlyBefore = connection.isReadOnly();
        connection.setReadOnly(false);
        try {
            session.beginIfPooled();
            return send("select " + call() + ", " + SynchronousCommit.FORCED, null, branch, false, others);
        } finally {
            if (!connection.isClosed()) {
                session.rollback(); // the driver cannot change the mode within a failed transaction
                connection.setReadOnly(readOnlyBefore);
            }
        }
    }

    /** Votes for a branch whose commit decides its transaction, and inserts the row that says so. */
    Voted decide(LastResourceDecision decision, BranchId branch, List<BranchId> others) throws SQLException {
        String query = "with decided as (" + decision.insertSql() + " returning 1) select " + call() + " from decided";
        return send(query, decision, branch, true, others);
    }

    private String call() {
        return piggybacks ? "nemcon.vote(?, ?, ?, ?)" : "nemcon.vote(?, ?, ?)";
    }

    private Voted send(
            String query,
            @Nullable LastResourceDecision decision,
            BranchId branch,
            boolean decided,
            List<BranchId> others)
            throws SQLException {
        session.limitAnswers();
        String answer = DriverCalls.answer(() -> {
            try (PreparedStatement statement = connection.prepareStatement(query + ";COMMIT")) {
                int first = decision == null ? 1 : decision.bindInsertParameters(statement);
                statement.setBytes(first, branch.gtrid().toBytes());
                statement.setBytes(first + 1, branch.bqual());
                statement.setBoolean(first + 2, decided);
                if (piggybacks) {
                    bindIds(statement, first + 3, others);
                }
                statement.execute();
                return session.answeredAndEnded(statement, "COMMIT");
            }
        });
        return piggybacks ? Voted.of(answer) : new Voted(Long.parseLong(answer), false, 0);
    }

    private void bindIds(PreparedStatement statement, int parameter, List<BranchId> branches) throws SQLException {
        if (branches.isEmpty()) {
            statement.setNull(parameter, Types.ARRAY, "_bytea");
            return;
        }
        byte[][] ids = new byte[2 * branches.size()][];
        int at = 0;
        for (BranchId one : branches) {
            ids[at++] = one.gtrid().toBytes();
            ids[at++] = one.bqual();
        }
        statement.setArray(parameter, connection.createArrayOf("bytea", ids));
    }
}
