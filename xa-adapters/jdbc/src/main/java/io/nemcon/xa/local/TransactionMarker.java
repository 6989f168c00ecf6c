package io.nemcon.xa.local;

import io.nemcon.xa.local.CommitRules.Savepoints;
import io.nemcon.xa.spi.DriverCalls;
import io.nemcon.xa.sql.Queries;
import io.nemcon.xa.text.SqlText;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a statement has ended a local transaction, by a savepoint that ends with it. The savepoint is set before
 * the first statement that is not proven harmless, and before the application's first savepoint, so that a rollback to
 * that one does not remove it.
 *
 * <p>It is checked before the commit and the rollback. After a suspect statement it is also checked before the next
 * write, unless its release would take the application's savepoints along. It is not checked directly after the
 * statement, because that would discard results and warnings that the application has not read yet.
 *
 * <p>Used by the thread that works on the connection, and then by the one that ends the branch.
 */
final class TransactionMarker {

    private static final String NAME = "nemcon_local";

    private final Connection connection;
    private final CommitRules rules;
    private final TransactionWatch watch;
    private final Consumer<SqlText> onCommitted;

    private volatile boolean wanted;
    private volatile boolean isSet;
    private volatile boolean applicationHasSavepoints;

    /** Whether the savepoint was given up for one of the application that cannot be nested in it. */
    private volatile boolean yielded;

    /** The savepoint in a database whose SQL is not known. */
    private volatile @Nullable Savepoint ofDriver;

    /** A suspect statement that was accepted and may run next, for example in a batch. */
    private volatile @Nullable SqlText accepted;

    /** The latest suspect statement since the savepoint was set. */
    private volatile @Nullable SqlText suspect;

    /** Whether the database may have rolled back because of an error, which also removes the savepoint. */
    private volatile boolean mayBeRolledBack;

    /** Whether such an error has come after the latest suspect statement began, and so explains a missing savepoint. */
    private volatile boolean explained;

    /** The number of rollbacks before the first suspect statement since the savepoint was set. */
    private volatile long rollbacksBefore = CommitRules.NOT_COUNTED;

    /** The latest statement that is known to have committed the work before it. */
    private volatile @Nullable String committedBy;

    private volatile @Nullable String failedCheck;
    private volatile boolean missing;

    /** @param onCommitted gets a statement that has committed, after which the transaction goes on */
    TransactionMarker(Connection connection, CommitRules rules, TransactionWatch watch, Consumer<SqlText> onCommitted) {
        this.onCommitted = onCommitted;
        this.watch = watch;
        this.connection = connection;
        this.rules = rules;
    }

    /** Notes a statement that is going to run. Throws if it may end the transaction and that could not be detected. */
    void accept(SqlText statement) throws SQLException {
        boolean isSuspect = rules.isSuspect(statement);
        if (rules.savepoints() == Savepoints.NONE || yielded) {
            if (isSuspect) {
                throw undetectable(statement.firstWord());
            }
            return;
        }
        if (isSuspect) {
            accepted = statement;
        }
        if (statement.beginsWith("savepoint")) {
            applicationHasSavepoints = true;
        }
        if (!wanted && (isSuspect || applicationHasSavepoints || needsSavepoint(statement))) {
            wanted = true;
        }
    }

    /** SET TRANSACTION has to come before any savepoint. */
    private boolean needsSavepoint(SqlText statement) {
        return watch.needsSavepointForWrites() && !statement.beginsWith("set") && !statement.isPlainRead();
    }

    private static SQLException undetectable(String firstWord) {
        return new SQLException(
                (firstWord.isEmpty() ? "this statement" : firstWord.toUpperCase(Locale.ROOT))
                        + " is refused inside a transaction: it could commit, and Nemcon cannot set a savepoint in this"
                        + " database to detect that; run it outside a transaction",
                "25001");
    }

    /** Called before each piece of work. Throws if the transaction is known to have ended. */
    void starting(SqlText text) throws SQLException {
        if (!wanted) {
            return;
        }
        SqlText next = !text.isEmpty() && rules.isSuspect(text) ? text : accepted;
        accepted = null;
        boolean due = suspect != null || mayBeRolledBack && next != null;
        if (rules.savepoints() == Savepoints.RELEASE_UNNESTED
                && text.firstWord().equals("savepoint")) {
            yielded = true;
            release();
        } else if (due && !applicationHasSavepoints && (next != null || !text.onlyReads())) {
            release();
        }
        if (failedCheck != null) {
            throw new SQLException(failedCheck, "2D000");
        }
        if (yielded && next != null) {
            throw undetectable(next.firstWord());
        }
        try {
            mark(next);
        } catch (SQLException e) {
            failedCheck = "Nemcon could not set its savepoint (" + e.getMessage() + ")";
            throw e;
        }
    }

    private void mark(@Nullable SqlText next) throws SQLException {
        if (!isSet && !yielded) {
            set();
        }
        if (next != null) {
            if (suspect == null) {
                rollbacksBefore = countRollbacks();
            }
            suspect = next;
            explained = false;
        }
    }

    /** @param rollsBack whether the error says that the database has rolled back */
    void failed(boolean rollsBack) {
        if (failedCheck == null && (rollsBack || suspect == null)) {
            mayBeRolledBack = true;
            explained = true;
        }
    }

    private void set() throws SQLException {
        if (!rules.savepointsInSql()) {
            ofDriver = DriverCalls.answer(connection::setSavepoint);
        } else {
            execute("SAVEPOINT " + NAME);
        }
        isSet = true;
        suspect = null;
        mayBeRolledBack = false;
        explained = false;
    }

    /** Whether {@link #release} will notice if the transaction ends now. */
    boolean noticesEnd() {
        return isSet && rules.savepoints() != Savepoints.ROLLBACK;
    }

    /** Releases the savepoint if that proves that it exists. After a failure, {@link #failedCheck} says why. */
    void release() {
        if (!noticesEnd() || failedCheck != null) {
            return;
        }
        try {
            Savepoint savepoint = ofDriver;
            if (savepoint == null) {
                execute("RELEASE SAVEPOINT " + NAME);
            } else {
                DriverCalls.run(() -> connection.releaseSavepoint(savepoint));
            }
            isSet = false;
        } catch (SQLException e) {
            if (watch.losesSession(e)) {
                failed(false);
            } else if (wasCommitted(e)) {
                committedBy = describeSuspect();
                onCommitted.accept(Objects.requireNonNull(suspect));
                isSet = false;
                return;
            }
            failedCheck = "the database's transaction has ended or failed during or after " + describeSuspect() + " ("
                    + e.getMessage() + ")";
        }
    }

    /**
     * Whether the savepoint is gone because of a commit, and no work can have been rolled back. The transaction then
     * goes on, because committing the rest is the only way to make it whole.
     */
    private boolean wasCommitted(SQLException ofRelease) {
        if (suspect == null || rollbacksBefore == CommitRules.NOT_COUNTED) {
            return false;
        }
        try {
            return !mayBeRolledBack
                    && rules.saysSavepointIsMissing(connection, ofRelease)
                    && countRollbacks() == rollbacksBefore;
        } catch (SQLException unknown) {
            ofRelease.addSuppressed(unknown);
            return false;
        }
    }

    private long countRollbacks() throws SQLException {
        return DriverCalls.answer(() -> rules.countRollbacks(connection));
    }

    /** Finds out whether the transaction has ended before. Called directly before its rollback. */
    void rollBackTo() throws SQLException {
        if (!isSet) {
            return;
        }
        try {
            Savepoint savepoint = ofDriver;
            if (savepoint == null) {
                execute("ROLLBACK TO SAVEPOINT " + NAME);
            } else {
                DriverCalls.run(() -> connection.rollback(savepoint));
            }
        } catch (SQLException e) {
            if (!rules.saysSavepointIsMissing(connection, e)) {
                throw e;
            }
            missing = true;
        }
        isSet = false;
    }

    /** Called before the commit, which may remove the savepoint even if it fails. */
    void forget() {
        isSet = false;
    }

    /** Returns why the transaction cannot go on; null if no check has failed. */
    @Nullable
    String failedCheck() {
        return failedCheck;
    }

    /** Whether the rollback did not find the savepoint. The session may then be in auto-commit mode, or hold locks. */
    boolean wasMissing() {
        return missing;
    }

    /** See {@link io.nemcon.client.branch.Branch#partCommitted}. */
    String partCommitted() {
        if (committedBy != null) {
            return committedBy + " committed what was done before it";
        }
        if (isSet && suspect != null && !explained) {
            return describeSuspect() + " may have committed what was done before it, and the connection was lost"
                    + " before that could be checked";
        }
        return missing && !explained
                ? describeSuspect()
                        + " ended the transaction in the database, and what was done before may be committed"
                : "";
    }

    private String describeSuspect() {
        SqlText text = suspect;
        return text == null ? "a statement" : text.beginning();
    }

    private void execute(String sql) throws SQLException {
        DriverCalls.run(() -> Queries.execute(connection, sql));
    }
}
