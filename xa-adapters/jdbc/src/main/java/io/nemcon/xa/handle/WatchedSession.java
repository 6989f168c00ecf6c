package io.nemcon.xa.handle;

import io.nemcon.client.branch.Enlister;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.xa.text.SqlText;
import io.nemcon.xa.text.Tokens;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Runs the statements of one {@linkplain WatchedConnections watched connection}. As thread-safe as that is. */
final class WatchedSession {

    private final WatchedConnections source;
    private final Connection connection;
    private final KeptTimeouts timeouts;

    private boolean begunBySql;
    private boolean autoCommitOffBySql;

    WatchedSession(WatchedConnections source, Connection connection, KeptTimeouts timeouts) {
        this.source = source;
        this.connection = connection;
        this.timeouts = timeouts;
    }

    /** See {@link KeptTimeouts#remove}. A connection that was closed may be another thread's by now. */
    void beforeUnseenWork() throws SQLException {
        if (!connection.isClosed() && !isInOwnTransaction()) {
            timeouts.remove();
        }
    }

    /**
     * Runs a statement, a batch, or a change of an updatable result set.
     *
     * @param sqls the SQL that the call runs; an empty text for a result set
     */
    @Nullable
    Object run(Statement statement, List<String> sqls, WorkGate.Work call) throws SQLException {
        List<SqlText> texts = new ArrayList<>(sqls.size());
        SqlText change = null;
        for (String sql : sqls) {
            SqlText text = sql.isEmpty() ? SqlText.NONE : source.read(sql, connection);
            change = change == null && text.changesRows() ? text : change;
            texts.add(text);
            for (SqlText part : text.statements()) {
                if (beginsTransaction(part) || mayChangeTimeoutsOrCommitMode(part)) {
                    beforeUnseenWork();
                }
            }
        }
        Object result;
        timeouts.beforeStatement(statement);
        try {
            result = change == null ? call.run() : write(statement, texts, change, call);
        } finally {
            timeouts.afterStatement();
        }
        for (SqlText text : texts) {
            text.statements().forEach(this::afterStatement);
        }
        return result;
    }

    private @Nullable Object write(Statement statement, List<SqlText> texts, SqlText change, WorkGate.Work call)
            throws SQLException {
        Enlister enlister = source.enlister;
        String resource = source.resource.value();
        enlister.beforeUnenlistedWrite(resource);
        String lock = enlister.lockThatNeedsGuard();
        if (lock == null || texts.stream().allMatch(WatchedSession::changesSchema)) {
            return call.run();
        }
        if (isInOwnTransaction() || change.statements().stream().anyMatch(WatchedSession::beginsTransaction)) {
            RiskRegistry.of(enlister.risks())
                    .checkStatement(
                            RiskKind.CONNECTION_OUTSIDE_TRANSACTION,
                            resource,
                            "A thread that holds " + lock + " writes to " + resource + " in the connection's own"
                                    + " transaction, which would commit even if the lock had been lost. Use Nemcon's"
                                    + " transaction, or check the lock's fencing token");
            return call.run();
        }
        return runGuarded(statement, texts, change, call);
    }

    /** TRUNCATE commits by itself in most databases. */
    private static boolean changesSchema(SqlText text) {
        return text.isDefinition() || text.beginsWith("truncate");
    }

    private boolean isInOwnTransaction() throws SQLException {
        return begunBySql || autoCommitOffBySql || !connection.getAutoCommit();
    }

    private @Nullable Object runGuarded(Statement statement, List<SqlText> texts, SqlText change, WorkGate.Work call)
            throws SQLException {
        try {
            return source.guard.run(connection, handle -> {
                WorkGate gate = ((EnlistedConnection) handle).gate();
                for (SqlText text : texts) {
                    if (!text.isEmpty()) {
                        gate.risks().beforeChange(gate.accept(text.sql()));
                    }
                }
                return gate.execute(statement, change, call);
            });
        } catch (BatchUpdateException failed) {
            throw withNothingDone(failed);
        }
    }

    /** The driver's counts tell of rows that the rollback has undone. */
    private static BatchUpdateException withNothingDone(BatchUpdateException failed) {
        int[] counts = failed.getUpdateCounts() == null ? new int[0] : failed.getUpdateCounts();
        Arrays.fill(counts, Statement.EXECUTE_FAILED);
        BatchUpdateException undone = new BatchUpdateException(
                failed.getMessage(), failed.getSQLState(), failed.getErrorCode(), counts, failed);
        undone.setNextException(failed.getNextException());
        return undone;
    }

    private void afterStatement(SqlText statement) {
        if (statement.isDefinition()) {
            source.schemaChanges.accept(statement);
        } else if (statement.beginsWith("set")) {
            noteAutoCommit(statement.tokens());
        } else {
            begunBySql = begunBySql ? !endsTransaction(statement) : beginsTransaction(statement);
        }
    }

    private void noteAutoCommit(Tokens setting) {
        int name = setting.find(0, "autocommit", "@@autocommit");
        if (name < setting.size()) {
            autoCommitOffBySql = setting.isAny(setting.skip(name + 1, "=", ":=", "to"), "0", "off", "false");
        }
    }

    private static boolean mayChangeTimeoutsOrCommitMode(SqlText statement) {
        if (!statement.beginsWith("set")) {
            return statement.beginsWith("reset") || statement.beginsWith("discard");
        }
        String sql = statement.sql().toLowerCase(Locale.ROOT);
        return sql.contains("timeout") || sql.contains("autocommit");
    }

    /** Whether the statement begins a transaction although JDBC's auto-commit mode is on. */
    private static boolean beginsTransaction(SqlText statement) {
        Tokens tokens = statement.tokens();
        int second = statement.start() + 1;
        return switch (statement.firstWord()) {
            case "begin" ->
                second == tokens.size()
                        || tokens.isAny(second, ";", "work", "transaction", "tran", "isolation", "read");
            case "start" -> tokens.is(second, "transaction");
            case "xa" -> tokens.isAny(second, "start", "begin");
            case "lock" -> tokens.isAny(second, "table", "tables");
            default -> false;
        };
    }

    private static boolean endsTransaction(SqlText statement) {
        Tokens tokens = statement.tokens();
        int second = statement.start() + 1;
        return switch (statement.firstWord()) {
            case "commit", "rollback", "end", "abort" ->
                tokens.skip(second, "work", "transaction", "tran", ";") == tokens.size();
            case "unlock" -> tokens.isAny(second, "table", "tables");
            case "xa" -> tokens.isAny(second, "commit", "rollback");
            case "prepare" -> tokens.is(second, "transaction");
            default -> false;
        };
    }
}
