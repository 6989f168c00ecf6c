package io.nemcon.xa.h2;

import io.nemcon.xa.engine.ObservedWork;
import io.nemcon.xa.local.LocalWork;
import io.nemcon.xa.local.TransactionWatch;
import io.nemcon.xa.text.SqlDialect;
import io.nemcon.xa.text.SqlText;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Set;
import org.h2.jdbc.JdbcConnection;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the statements on a branch's connection, and refuses those that would make H2 commit implicitly. A commit that
 * is not evident from the SQL text is detected afterwards, because the session is then in a different transaction.
 * Thread-safe.
 */
final class H2WorkTracker implements TransactionWatch, ObservedWork {

    /** The first keywords of statements that implicitly commit the open transaction. */
    private static final Set<String> IMPLICIT_COMMIT_KEYWORDS = Set.of(
            "alter",
            "analyze",
            "backup",
            "comment",
            "create",
            "drop",
            "grant",
            "refresh",
            "revoke",
            "runscript",
            "script",
            "shutdown",
            "truncate");

    /** The database-wide and transaction settings whose SET statement implicitly commits the open transaction. */
    private static final Set<String> IMPLICIT_COMMIT_SETTINGS = Set.of("""
            allow_literals authenticator autocommit builtin_alias_override cache_size collation create_build database
            database_event_listener db_close_delay default_lock_timeout default_null_ordering default_table_type
            exclusive foreign_key_checks ignore_catalogs ignorecase java_object_serializer lock_mode
            max_length_inplace_lob max_log_size max_memory_rows max_memory_undo max_operation_memory mode
            optimize_reuse_results password query_statistics query_statistics_max_entries redo_log_binary
            referential_integrity salt trace_max_file_size""".split("\\s"));

    /**
     * The first keywords of statements that do not end a transaction. For these, a server's transaction id is not
     * queried before and after.
     */
    private static final Set<String> NON_COMMITTING_KEYWORDS = Set.of(
            "call",
            "delete",
            "explain",
            "insert",
            "merge",
            "release",
            "rollback",
            "savepoint",
            "select",
            "show",
            "table",
            "update",
            "values",
            "with");

    private final H2Transaction transaction;
    private volatile @Nullable Object initialTransactionId;
    private volatile boolean anyStatementRan;
    private volatile boolean mayHaveWritten;
    private volatile @Nullable SQLException rollbackCause;
    private volatile @Nullable String implicitEndReason;
    private volatile @Nullable SQLException failedCheck;

    H2WorkTracker(H2Transaction transaction) {
        this.transaction = transaction;
    }

    /** Returns null if a wrapper hides H2's own connection, or H2's classes are too old or not visible from here. */
    static @Nullable TransactionWatch of(Connection connection) throws SQLException {
        try {
            return connection.isWrapperFor(JdbcConnection.class) && !H2Database.isTooOld(connection)
                    ? new H2WorkTracker(new H2Transaction(connection.unwrap(JdbcConnection.class)))
                    : null;
        } catch (NoClassDefFoundError inAnotherClassLoader) {
            return null;
        }
    }

    @Override
    public SqlDialect dialect() {
        return SqlDialect.H2;
    }

    @Override
    public void requireAllowed(SqlText statement) throws SQLException {
        String committing = committingCommand(statement);
        if (!committing.isEmpty()) {
            throw new SQLException(
                    committing.toUpperCase(Locale.ROOT)
                            + " is refused inside a transaction: H2 commits what was"
                            + " done before it; run it outside of transactions",
                    "25001");
        }
    }

    /** Returns the command by which the statement commits the open transaction; empty if there is none. */
    static String committingCommand(SqlText statement) {
        if (!statement.beginsWith("set")) {
            return IMPLICIT_COMMIT_KEYWORDS.contains(statement.firstWord()) ? statement.firstWord() : "";
        }
        if (statement.beginsWith("set", "session", "characteristics")) {
            return "set session characteristics";
        }
        String setting = statement.tokens().word(statement.start() + 1);
        return IMPLICIT_COMMIT_SETTINGS.contains(setting) ? "set " + setting : "";
    }

    @Override
    public void starting(SqlText text) throws SQLException {
        if (needsTransactionIdCheck(text) && initialTransactionId == null) {
            try {
                initialTransactionId = transaction.currentId();
            } catch (SQLException e) {
                failedCheck = e;
                throw e;
            }
        }
    }

    private boolean needsTransactionIdCheck(SqlText text) {
        return transaction.isEmbedded()
                || !text.sql().isEmpty() && (text.isSeveral() || !NON_COMMITTING_KEYWORDS.contains(text.firstWord()));
    }

    @Override
    public void worked(boolean onlyRead) {
        anyStatementRan = true;
        if (!onlyRead) {
            mayHaveWritten = true;
        }
    }

    @Override
    public void failed(SQLException error) {
        anyStatementRan = true;
        mayHaveWritten = true;
        if (LocalWork.rollsBack(error)) {
            rollbackCause = error;
        }
    }

    @Override
    public @Nullable String endedBy(SqlText text) {
        if (implicitEndReason == null
                && rollbackCause == null
                && needsTransactionIdCheck(text)
                && hasTransactionChanged()) {
            implicitEndReason = text.beginning()
                    + (text.mayEnd()
                            ? " ended the transaction in H2, and what was done before may be committed"
                            : " committed what was done before it");
        }
        return implicitEndReason;
    }

    private boolean hasTransactionChanged() {
        Object initial = initialTransactionId;
        try {
            return initial != null && !initial.equals(transaction.currentId());
        } catch (SQLException broken) {
            failedCheck = broken;
            return false;
        }
    }

    /** Except in a deadlock, H2 undoes only the statement that failed. */
    @Override
    public Effect effectOf(SQLException error) {
        return rollbackCause == null ? Effect.KEPT : Effect.ROLLED_BACK;
    }

    @Override
    public void requireCommittable() throws SQLException {
        SQLException failure = failure();
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public String partCommitted() {
        String reason = implicitEndReason;
        return reason == null ? "" : reason;
    }

    @Override
    public boolean any() {
        return anyStatementRan;
    }

    @Override
    public boolean mayHaveWritten() {
        return mayHaveWritten;
    }

    @Override
    public @Nullable SQLException failure() {
        return rollbackCause != null ? rollbackCause : failedCheck;
    }

    @Override
    public @Nullable String trouble() {
        SQLException unchecked = failedCheck;
        if (unchecked != null) {
            return "H2 did not say whether the transaction is still open: " + unchecked.getMessage();
        }
        SQLException cause = rollbackCause;
        return cause == null
                ? implicitEndReason
                : "H2 rolled back all that was done before this error: " + cause.getMessage();
    }
}
