package io.nemcon.xa.postgresql;

import io.nemcon.xa.engine.ObservedWork;
import io.nemcon.xa.handle.ConnectionErrors;
import io.nemcon.xa.handle.WorkListener;
import io.nemcon.xa.text.SqlDialect;
import io.nemcon.xa.text.SqlText;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.TransactionState;
import org.postgresql.util.PSQLException;

/**
 * Tracks the work on a branch's connection, and notices if its transaction ends unasked. The driver knows the
 * transaction state for free: a transaction that was open and is not any more has ended. Whether the same string began
 * another one, and what became of the first, only the transaction's id tells; it is read only before a statement that
 * may do so. Thread-safe.
 */
final class PostgresWork implements WorkListener, ObservedWork {

    private final PostgresSession session;

    /** Waits until all is committed that the application has committed. */
    private final Runnable settle;

    private volatile boolean any;
    private volatile boolean mayHaveWritten;
    private volatile boolean opened;
    private volatile boolean mayHaveCalledFunction;

    /** Whether a statement may have changed the transaction's role, or made it read-only. */
    private volatile boolean changed;

    private volatile @Nullable SQLException firstFailure;
    private volatile @Nullable SQLException failedCheck;

    /** Whether the transaction was seen aborted, and the application has not rolled back to a savepoint since. */
    private volatile boolean aborted;

    /** The statement that restores what a running RESET ALL clears; null if there is nothing to restore. */
    private volatile @Nullable String afterReset;

    /** The id of the branch's transaction, once it was needed. */
    private volatile @Nullable String xid;

    /** What ended the transaction unasked, and what became of it; null if nothing did. */
    private volatile @Nullable String endedBy;

    private volatile String partCommitted = "";

    PostgresWork(PostgresSession session) {
        this(session, () -> {});
    }

    /** @param settle called before a statement that has to see all committed work */
    PostgresWork(PostgresSession session, Runnable settle) {
        this.session = session;
        this.settle = settle;
        this.opened = session.state() != TransactionState.IDLE; // Behind a pooler it may have begun already.
    }

    @Override
    public SqlDialect dialect() {
        return SqlDialect.POSTGRESQL;
    }

    @Override
    public @Nullable String standardEndFor(String firstWord) {
        return PostgresCommitRules.SYNONYMS.get(firstWord);
    }

    @Override
    public boolean setSchemaOfTransaction(String schema) throws SQLException {
        session.setSchemaOfTransaction(schema);
        return true;
    }

    @Override
    public void starting(SqlText text) throws SQLException {
        noteRevival();
        StatementHints hints = StatementHints.of(text);
        if (hints.resetsAll() && session.state() == TransactionState.OPEN) {
            afterReset = session.statementToRestoreTriggerNotes();
        }
        if (hints.changesSession()) {
            changed = true;
        }
        if (hints.mayCallFunction()) {
            mayHaveCalledFunction = true;
        }
        if (hints.wantsAllCommitted()) {
            settle.run();
        }
        if (text.mayEnd() && xid == null && session.state() != TransactionState.FAILED) {
            xid = session.xid();
            opened = true;
        }
    }

    @Override
    public void worked(boolean onlyRead) {
        any = true;
        aborted = session.state() == TransactionState.FAILED;
        if (!onlyRead) {
            mayHaveWritten = true;
        }
        if (session.state() != TransactionState.IDLE) {
            opened = true;
        }
    }

    @Override
    public void failed(SQLException error) {
        if (firstFailure == null) {
            firstFailure = error;
        }
        noteRevival();
        worked(false);
    }

    /**
     * With {@code autosave}, the driver answers an error in an aborted transaction by a rollback to the savepoint of an
     * earlier statement. The transaction is then open again, without the work of that statement.
     */
    private void noteRevival() {
        if (aborted && endedBy == null && session.state() == TransactionState.OPEN && session.savesAutomatically()) {
            endedBy = "the driver's autosave has rolled back a statement that had succeeded";
        }
    }

    @Override
    public void unwrapped() {
        session.validateIfUnused();
    }

    @Override
    public @Nullable String endedBy(SqlText text) {
        restoreAfterReset();
        if (endedBy == null && (isGone() || text.mayEnd() && isAnother())) {
            noteEnd(text.beginning());
        }
        return endedBy;
    }

    /** A connection error that the server itself reports may be about another server, as with a foreign table. */
    @Override
    public boolean losesSession(SQLException error) {
        return ConnectionErrors.isConnectionError(error)
                && !(error instanceof PSQLException known && known.getServerErrorMessage() != null);
    }

    private void restoreAfterReset() {
        String restoring = afterReset;
        if (restoring != null) {
            afterReset = null;
            try {
                if (session.state() == TransactionState.OPEN) {
                    session.execute(restoring);
                }
            } catch (SQLException broken) {
                failedCheck = broken;
            }
        }
    }

    private boolean isGone() {
        return opened && session.state() == TransactionState.IDLE;
    }

    /**
     * Whether another transaction is open than before. A failed one is not asked; it is looked at when it is rolled
     * back.
     */
    private boolean isAnother() {
        try {
            return session.state() == TransactionState.OPEN
                    && xid != null
                    && !session.xid().equals(xid);
        } catch (SQLException broken) {
            failedCheck = broken;
            return false;
        }
    }

    private void noteEnd(String what) {
        String fate = fate();
        switch (fate) {
            case "committed" -> partCommitted = what + " committed what was done before it";
            case "aborted" -> partCommitted = "";
            default -> partCommitted = what + " ended its transaction, and what was done before may be committed";
        }
        endedBy = fate.equals("aborted") ? what + " rolled back what was done before it" : partCommitted;
    }

    /** The server's word for what became of the transaction; empty if it does not answer. */
    private String fate() {
        String known = xid;
        try {
            return known == null ? "" : session.fateOf(known);
        } catch (SQLException unanswered) {
            return "";
        }
    }

    /** Called after the branch was rolled back: notes whether some of it had been committed before, unseen. */
    void rolledBack() {
        if (endedBy == null && xid != null && fate().equals("committed")) {
            noteEnd("a statement");
        }
    }

    @Override
    public String partCommitted() {
        return partCommitted;
    }

    /** Whether anything was done at all, through handles or on the driver's own connection, as COPY is. */
    @Override
    public boolean any() {
        return any || session.state() != TransactionState.IDLE;
    }

    /** Whether a statement may have called a function that is not known to be harmless. */
    boolean mayHaveCalledFunction() {
        return mayHaveCalledFunction;
    }

    /** Whether its transaction can also write rows of Nemcon's own tables, as far as is known. */
    boolean isPlain() {
        return !changed && !session.isReadOnly();
    }

    @Override
    public boolean mayHaveWritten() {
        return mayHaveWritten;
    }

    /** The error after which the server only accepts a rollback; null if it accepts a commit. */
    @Override
    public @Nullable SQLException failure() {
        return session.state() == TransactionState.FAILED ? firstFailure : failedCheck;
    }

    @Override
    public @Nullable String trouble() {
        if (!any()) {
            return null;
        }
        noteRevival();
        if (endedBy == null && isGone()) {
            noteEnd("a statement on the unwrapped driver connection");
        }
        if (endedBy != null) {
            return endedBy;
        }
        SQLException unchecked = failedCheck;
        if (unchecked != null) {
            return "the state of the transaction could not be checked: " + PostgresErrors.message(unchecked);
        }
        if (session.state() == TransactionState.FAILED) {
            SQLException cause = firstFailure;
            return "a statement failed earlier, so the server accepts only a rollback"
                    + (cause == null ? "" : ": " + PostgresErrors.message(cause));
        }
        return null;
    }
}
