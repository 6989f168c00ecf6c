package io.nemcon.xa.local;

import io.nemcon.xa.engine.ObservedWork;
import io.nemcon.xa.handle.WorkListener;
import io.nemcon.xa.text.SqlDialect;
import io.nemcon.xa.text.SqlText;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the work on a branch's connection by its SQL and its errors. That a branch has only read is a hint, which the
 * database has to confirm. Thread-safe.
 */
public sealed class LocalWork implements WorkListener, ObservedWork permits WatchedLocalWork {

    private static final Set<String> DEFINITIONS =
            Set.of("create", "alter", "drop", "truncate", "rename", "grant", "revoke", "comment");

    private final SqlDialect dialect;
    private final boolean definitionsCommit;
    private volatile String firstFailure = "";
    private volatile boolean any;
    private volatile boolean mayHaveWritten;
    private volatile @Nullable SQLException rolledBackBy;

    /** @param definitionsCommit whether schema changes commit what was done before them */
    public LocalWork(SqlDialect dialect, boolean definitionsCommit) {
        this.dialect = dialect;
        this.definitionsCommit = definitionsCommit;
    }

    @Override
    public SqlDialect dialect() {
        return dialect;
    }

    @Override
    public void requireAllowed(SqlText statement) throws SQLException {
        if (definitionsCommit && isDefinition(statement)) {
            throw refusal(statement.firstWord().toUpperCase(Locale.ROOT));
        }
    }

    /** Whether it is among the statements of which a driver says whether they commit. */
    static boolean isDefinition(SqlText statement) {
        return DEFINITIONS.contains(statement.firstWord()) && !statement.changesOnlySession();
    }

    static SQLException refusal(String command) {
        return new SQLException(
                command + " is refused inside a transaction: it would make this database commit implicitly; run it"
                        + " outside a transaction",
                "25001");
    }

    @Override
    public void starting(SqlText text) throws SQLException {
        any = true;
        boolean reads = text.onlyReads() && (text.isEmpty() || text.isPlainRead());
        if (!reads) {
            mayHaveWritten = true;
        }
    }

    @Override
    public void worked(boolean onlyRead) {
        any = true;
    }

    @Override
    public void unwrapped() {
        any = true;
        mayHaveWritten = true;
    }

    @Override
    public void failed(SQLException error) {
        noteFailure(error, rollsBack(error));
    }

    final void noteFailure(SQLException error, boolean rolledBack) {
        any = true;
        if (firstFailure.isEmpty()) {
            firstFailure = "; a statement had failed before: " + error.getMessage();
        }
        if (rolledBack) {
            rolledBackBy = error;
        }
    }

    /** Whether the error, or a later one of the same batch, says that the transaction was rolled back. */
    public static boolean rollsBack(SQLException error) {
        for (SQLException next = error; next != null; next = next.getNextException()) {
            if (String.valueOf(next.getSQLState()).startsWith("40")) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean any() {
        return any;
    }

    /** The first error, to append to a message; empty if no statement failed. */
    public String firstFailure() {
        return firstFailure;
    }

    @Override
    public boolean mayHaveWritten() {
        return mayHaveWritten;
    }

    @Override
    public @Nullable SQLException failure() {
        return rolledBackBy;
    }

    @Override
    public @Nullable String trouble() {
        SQLException cause = rolledBackBy;
        return cause == null
                ? null
                : "the database rolled back the branch's earlier work because of this error: " + cause.getMessage();
    }
}
