package io.nemcon.xa.decision;

import io.nemcon.agent.DecisionRecords;
import io.nemcon.agent.NotedDecision;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.decision.DecisionRows.Row;
import io.nemcon.xa.engine.SessionRecord;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A recovery agent's access to the decision table of its database, over the agent's own connection. Not thread-safe.
 */
public final class AgentsDecisions implements DecisionRecords {

    /** A task for a connection in auto-commit mode. */
    public interface Task<T> {
        T run(Connection connection) throws SQLException;
    }

    /** Runs tasks on the agent's connection. */
    public interface Runner {
        <T> T run(Task<T> task) throws ResourceUnreachableException;
    }

    private interface TableTask<T> {
        T run(DecisionTable table, Connection connection) throws SQLException;
    }

    private final Task<DecisionTable> tableResolver;
    private final Runner runner;
    private final Duration timeout;

    /** The last key that {@link #old} has returned, after which its next call continues. */
    private String oldRowsCursor = "";

    /**
     * @param timeout how long a lookup waits for a commit in progress
     */
    public AgentsDecisions(DecisionTable table, Runner runner, Duration timeout) {
        this(connection -> table, runner, timeout);
    }

    /**
     * @param tableResolver returns the table, for a database in which the table's name depends on the connection
     */
    public AgentsDecisions(Task<DecisionTable> tableResolver, Runner runner, Duration timeout) {
        this.tableResolver = tableResolver;
        this.runner = runner;
        this.timeout = timeout;
    }

    @Override
    public Answer ask(Gtrid gtrid, boolean mayRuleOut) throws ResourceUnreachableException {
        return run((table, connection) ->
                JdbcDecisionStore.newLookup(table, connection, timeout).ask(gtrid, mayRuleOut));
    }

    @Override
    public List<NotedDecision> old(GroupId group, int max) throws ResourceUnreachableException {
        long now = System.currentTimeMillis();
        String prefix = group.toString();
        List<Row> rows = run((table, connection) -> select(
                table,
                connection,
                "gtrid > ? AND gtrid < ? AND decided_at <= ?",
                max,
                oldRowsCursor.startsWith(prefix) ? oldRowsCursor : prefix,
                prefix + DecisionRows.KEY_UPPER_BOUND_SUFFIX,
                now - KEPT_MS));
        oldRowsCursor = rows.size() < max ? "" : rows.get(rows.size() - 1).key();
        List<NotedDecision> old = new ArrayList<>();
        for (Row row : rows) {
            Gtrid gtrid = Gtrid.parse(row.key());
            if (gtrid != null) {
                old.add(new NotedDecision(gtrid, DecisionTable.isCommitted(row.outcome()), now - row.writtenAtMs()));
            }
        }
        return old;
    }

    @Override
    public void remove(List<Gtrid> keys) throws ResourceUnreachableException {
        if (!keys.isEmpty()) {
            run((table, connection) -> {
                table.remove(connection, keys);
                return keys;
            });
        }
    }

    @Override
    public List<ActiveSession> activeSessions(GroupId group, int max) throws ResourceUnreachableException {
        return run((table, connection) -> {
            List<Row> rows = select(
                    table,
                    connection,
                    "gtrid > ? AND gtrid < ? AND outcome = '" + DecisionRows.ACTIVE_SESSION_ROW + "'",
                    max,
                    group.toString(),
                    group + DecisionRows.KEY_UPPER_BOUND_SUFFIX);
            if (rows.isEmpty()) {
                return List.of();
            }
            ServerState now = table.queryServerState(connection);
            List<ActiveSession> sessions = new ArrayList<>();
            for (Row row : rows) {
                Gtrid key = Gtrid.parse(row.key());
                if (key != null) {
                    sessions.add(new ActiveSession(
                            key,
                            SessionRecord.parse(row.details())
                                    .suspicion(now.timeline())
                                    .orElse("")));
                }
            }
            return sessions;
        });
    }

    @Override
    public List<Committed> commitsFrom(Gtrid first, int max) throws ResourceUnreachableException {
        return run((table, connection) -> {
            List<Row> rows = new DecisionRows(table, connection).commitsFrom(first, max);
            Witness position = rows.isEmpty() ? Witness.NONE : table.awaitDurability(connection);
            List<Committed> commits = new ArrayList<>();
            for (Row row : rows) {
                Gtrid gtrid = Gtrid.parse(row.key());
                if (gtrid != null) {
                    commits.add(new Committed(gtrid, BranchListCodec.decode(row.details()), position));
                }
            }
            return commits;
        });
    }

    private <T> T run(TableTask<T> task) throws ResourceUnreachableException {
        return runner.run(connection -> task.run(tableResolver.run(connection), connection));
    }

    /** Returns no rows if the table does not exist, or this user lacks the privileges to write it. */
    private List<Row> select(
            DecisionTable table, Connection connection, String condition, int max, Object... parameters)
            throws SQLException {
        return table.exists(connection) && table.hasWritePrivileges(connection)
                ? new DecisionRows(table, connection).select(condition, max, parameters)
                : List.of();
    }
}
