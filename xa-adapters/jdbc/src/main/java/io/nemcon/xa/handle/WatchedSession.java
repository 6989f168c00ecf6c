package io.nemcon.xa.handle;

import io.nemcon.client.branch.Enlister;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.xa.handle.WatchedConnections.Guard;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs the statements of one {@linkplain WatchedConnections watched connection}. As thread-safe as that is. */
final class WatchedSession {

    /** SQL that begins a transaction although JDBC's auto-commit mode is on. */
    private static final Pattern BEGINS = caseless("(?:^|;)\\s*+(?:begin(?:\\s++(?:work|transaction|isolation|read)\\b"
            + "|\\s*+(?:;|$))|start\\s++transaction\\b|xa\\s++(?:start|begin)\\b|lock\\s++tables?\\b)");

    private static final Pattern ENDS =
            caseless("(?:^|;)\\s*+(?:(?:commit|rollback|end|abort)(?:\\s++(?:work|transaction))?|unlock\\s++tables?"
                    + "|(?:xa\\s++(?:commit|rollback)|prepare\\s++transaction)\\s[^;]*+)[\\s;]*+$");

    private static final Pattern SETS_AUTO_COMMIT =
            caseless("\\s*+set\\s[^;]{0,20}autocommit\\W++(?:(0|off|false)\\b)?");

    private final Connection connection;
    private final String resource;
    private final Enlister enlister;
    private final Guard guard;
    private final Consumer<String> schemaChanges;

    private boolean begunBySql;
    private boolean autoCommitOffBySql;

    WatchedSession(
            Connection connection, String resource, Enlister enlister, Guard guard, Consumer<String> schemaChanges) {
        this.connection = connection;
        this.resource = resource;
        this.enlister = enlister;
        this.guard = guard;
        this.schemaChanges = schemaChanges;
    }

    /**
     * Runs a statement, a batch, or a change of an updatable result set.
     *
     * @param texts the SQL that the call runs; an empty text for a result set
     */
    @Nullable
    Object run(Statement statement, List<String> texts, WorkGate.Work call) throws SQLException {
        String change = firstChangeIn(texts);
        Object result = change == null ? call.run() : write(statement, texts, change, call);
        for (String sql : texts) {
            afterStatement(sql);
        }
        return result;
    }

    private static @Nullable String firstChangeIn(List<String> texts) {
        for (String sql : texts) {
            if (sql.isEmpty() || RowChanges.in(sql)) {
                return sql;
            }
        }
        return null;
    }

    private @Nullable Object write(Statement statement, List<String> texts, String change, WorkGate.Work call)
            throws SQLException {
        enlister.beforeUnenlistedWrite(resource);
        String lock = enlister.lockThatNeedsGuard();
        if (lock == null || texts.stream().allMatch(WatchedSession::changesSchema)) {
            return call.run();
        }
        if (isInOwnTransaction() || BEGINS.matcher(change).find()) {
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
    private static boolean changesSchema(String sql) {
        return RowChanges.isDefinition(sql) || SqlText.firstWord(sql, 0).equals("truncate");
    }

    private boolean isInOwnTransaction() throws SQLException {
        return begunBySql || autoCommitOffBySql || !connection.getAutoCommit();
    }

    private @Nullable Object runGuarded(Statement statement, List<String> texts, String change, WorkGate.Work call)
            throws SQLException {
        try {
            return guard.run(connection, handle -> {
                WorkGate gate = ((EnlistedConnection) handle).gate();
                for (String sql : texts) {
                    if (!sql.isEmpty()) {
                        gate.requireAllowed(sql);
                        gate.risks().beforeChange(SqlText.of(sql));
                    }
                }
                return gate.execute(statement, SqlText.of(change).thatWrites(), call);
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

    private void afterStatement(String sql) {
        if (RowChanges.isDefinition(sql)) {
            schemaChanges.accept(sql);
        } else if (mayControlTransaction(sql)) {
            begunBySql = (begunBySql || BEGINS.matcher(sql).find())
                    && !ENDS.matcher(sql).find();
            Matcher setting = SETS_AUTO_COMMIT.matcher(sql);
            if (setting.lookingAt()) {
                autoCommitOffBySql = setting.group(1) != null;
            }
        }
    }

    /** Spares ordinary statements the patterns. */
    private static boolean mayControlTransaction(String sql) {
        return switch (SqlText.firstWord(sql, 0)) {
            case "select", "insert", "update", "delete", "with", "" -> false;
            default -> true;
        };
    }

    private static Pattern caseless(String regex) {
        return Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
    }
}
