package io.nemcon.xa.decision;

import io.nemcon.agent.DecisionRecords;
import io.nemcon.agent.NotedDecision;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Witness;
import io.nemcon.xa.decision.DecisionRows.Row;
import io.nemcon.xa.engine.SessionRecord;
import io.nemcon.xa.ledgers.LedgerRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The table of decisions as the agent of its database reads it, over the agent's own connection. Not thread-safe. */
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

    private final Task<DecisionTable> findTable;
    private final Runner runner;
    private final Duration timeout;

    /** The key up to which old rows were listed. */
    private String listedUpTo = "";

    /** @param timeout how long a question waits for a commit in progress */
    public AgentsDecisions(DecisionTable table, Runner runner, Duration timeout) {
        this(connection -> table, runner, timeout);
    }

    /** @param findTable returns the table, for a database in which its name depends on the connection */
    public AgentsDecisions(Task<DecisionTable> findTable, Runner runner, Duration timeout) {
        this.findTable = findTable;
        this.runner = runner;
        this.timeout = timeout;
    }

    @Override
    public Answer ask(Gtrid gtrid, boolean mayRuleOut) throws ResourceUnreachableException {
        return run((table, connection) ->
                JdbcDecisionStore.lookup(table, connection, timeout).ask(gtrid, mayRuleOut));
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
                listedUpTo.startsWith(prefix) ? listedUpTo : prefix,
                prefix + DecisionRows.BEHIND_DIGITS,
                now - KEPT_MS));
        listedUpTo = rows.size() < max ? "" : rows.get(rows.size() - 1).key();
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
                    "gtrid > ? AND gtrid < ? AND outcome = '" + DecisionRows.ACTIVE + "'",
                    max,
                    group.toString(),
                    group + DecisionRows.BEHIND_DIGITS);
            if (rows.isEmpty()) {
                return List.of();
            }
            ServerState now = table.state(connection);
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
                    commits.add(new Committed(gtrid, BranchesText.read(row.details()), position));
                }
            }
            return commits;
        });
    }

    /** Describes a recent row of another ledger; empty if there is none. */
    public String signOfOtherLedger(GroupId own) throws ResourceUnreachableException {
        return run((table, connection) -> table.isThere(connection) && table.mayWrite(connection)
                ? new LedgerRows(table.name(), "gtrid", false, "decided_at").signOfOther(connection, own)
                : "");
    }

    private <T> T run(TableTask<T> task) throws ResourceUnreachableException {
        return runner.run(connection -> task.run(findTable.run(connection), connection));
    }

    /** Returns no rows if there is no table, or this user could not remove them. */
    private List<Row> select(
            DecisionTable table, Connection connection, String condition, int max, Object... parameters)
            throws SQLException {
        return table.isThere(connection) && table.mayWrite(connection)
                ? new DecisionRows(table, connection).select(condition, max, parameters)
                : List.of();
    }
}
