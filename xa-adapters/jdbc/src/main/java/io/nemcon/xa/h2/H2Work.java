package io.nemcon.xa.h2;

import io.nemcon.xa.engine.ObservedWork;
import io.nemcon.xa.handle.SqlText;
import io.nemcon.xa.handle.WorkListener;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.h2.api.ErrorCode;
import org.h2.jdbc.JdbcConnection;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the work on a branch's connection, and refuses statements at which H2 would commit. A commit that the text did
 * not show is noticed by the session's transaction, which is another one then. Thread-safe.
 */
final class H2Work implements WorkListener, ObservedWork {

    /** First words of statements that commit what was done before them. */
    private static final Set<String> COMMITTING_WORDS = Set.of(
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

    /** Settings of the whole database or of a transaction. Changing one also commits what was done before. */
    private static final Pattern COMMITTING_SET = Pattern.compile(
            "(allow_literals|authenticator|autocommit|builtin_alias_override|cache_size|collation|create_build|database|"
                    + "database_event_listener|db_close_delay|default_lock_timeout|default_null_ordering|default_table_type|exclusive|"
                    + "foreign_key_checks|ignore_catalogs|ignorecase|java_object_serializer|lock_mode|max_length_inplace_lob|"
                    + "max_log_size|max_memory_rows|max_memory_undo|max_operation_memory|mode|optimize_reuse_results|password|"
                    + "query_statistics|query_statistics_max_entries|redo_log_binary|referential_integrity|salt|"
                    + "session\\s+characteristics|trace_max_file_size)\\b",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern SET = Pattern.compile("\\bset\\s+", Pattern.CASE_INSENSITIVE);

    /** First words of statements that end no transaction. A server is not asked for its transaction around these. */
    private static final Set<String> HARMLESS_WORDS = Set.of(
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
    private volatile @Nullable Object begun;
    private volatile boolean any;
    private volatile boolean mayHaveWritten;
    private volatile @Nullable SQLException rolledBackBy;
    private volatile @Nullable String endedBy;

    H2Work(H2Transaction transaction) {
        this.transaction = transaction;
    }

    /** Returns null if a wrapper hides H2's own connection, or H2's classes are not visible from here. */
    static @Nullable WorkListener of(Connection connection) throws SQLException {
        try {
            return connection.isWrapperFor(JdbcConnection.class)
                    ? new H2Work(new H2Transaction(connection.unwrap(JdbcConnection.class)))
                    : null;
        } catch (NoClassDefFoundError inAnotherClassLoader) {
            return null;
        }
    }

    @Override
    public void requireAllowed(String firstWord, String sql) throws SQLException {
        String committing = COMMITTING_WORDS.contains(firstWord) ? firstWord : committingSet(firstWord, sql);
        if (!committing.isEmpty()) {
            throw new SQLException(
                    committing.toUpperCase(Locale.ROOT)
                            + " is refused inside a transaction: H2 commits what was"
                            + " done before it; run it outside of transactions",
                    "25001");
        }
    }

    private static String committingSet(String firstWord, String sql) {
        if (!firstWord.equals("set")) {
            return "";
        }
        Matcher set = SET.matcher(sql);
        Matcher what = COMMITTING_SET.matcher(sql);
        return set.find() && what.region(set.end(), sql.length()).lookingAt() ? "set " + what.group() : "";
    }

    @Override
    public void starting(SqlText text) throws SQLException {
        if (isWatched(text) && begun == null) {
            begun = transaction.current();
        }
    }

    private boolean isWatched(SqlText text) {
        return transaction.isFree()
                || !text.sql().isEmpty() && (text.isSeveral() || !HARMLESS_WORDS.contains(text.firstWord()));
    }

    @Override
    public void worked(boolean onlyRead) {
        any = true;
        if (!onlyRead) {
            mayHaveWritten = true;
        }
    }

    @Override
    public void failed(SQLException error) {
        any = true;
        mayHaveWritten = true;
        if (error.getErrorCode() == ErrorCode.DEADLOCK_1) {
            rolledBackBy = error;
        }
    }

    @Override
    public @Nullable String endedBy(SqlText text) {
        if (endedBy == null && rolledBackBy == null && isWatched(text) && isAnother()) {
            endedBy = text.beginning()
                    + (text.mayEnd()
                            ? " ended the transaction in H2, and what was done before may be committed"
                            : " committed what was done before it");
        }
        return endedBy;
    }

    private boolean isAnother() {
        Object mine = begun;
        try {
            return mine != null && !mine.equals(transaction.current());
        } catch (SQLException broken) {
            return false; // a broken connection commits nothing
        }
    }

    @Override
    public String partCommitted() {
        String by = endedBy;
        return by == null ? "" : by;
    }

    @Override
    public boolean any() {
        return any;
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
        return cause == null ? endedBy : "H2 rolled back all that was done before this error: " + cause.getMessage();
    }
}
