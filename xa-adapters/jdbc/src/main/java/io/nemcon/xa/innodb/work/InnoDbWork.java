package io.nemcon.xa.innodb.work;

import io.nemcon.xa.engine.ObservedWork;
import io.nemcon.xa.handle.WorkListener;
import io.nemcon.xa.innodb.connection.DriverSession;
import io.nemcon.xa.innodb.connection.InnoDbErrors;
import io.nemcon.xa.innodb.undo.install.NewTables;
import io.nemcon.xa.text.SqlDialect;
import io.nemcon.xa.text.SqlText;
import io.nemcon.xa.text.Tokens;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tracks the work on a branch's connection. Thread-safe. */
public final class InnoDbWork implements WorkListener, ObservedWork {

    /** SQLSTATE class "transaction rollback", as of a deadlock. */
    private static final String ROLLED_BACK_CLASS = "40";

    /** Statements that are undone as a whole when they fail, and whose error the application gets. */
    private static final Set<String> PLAIN = Set.of("select", "insert", "update", "delete", "replace");

    private static final SqlText.Fact<Boolean> HIDES = new SqlText.Fact<>(text -> hides(text.tokens()));

    /** The name counts anywhere in the text, also in a literal that is run as code. */
    private static final SqlText.Fact<Boolean> WANTS_DECIDED_ROWS =
            new SqlText.Fact<>(text -> text.sql().toLowerCase(Locale.ROOT).contains("nemcon_settled"));

    /** Records the branch in the undo log before a statement that could commit. */
    public interface IntentRecord {
        void send() throws SQLException;
    }

    /** Null where all committed work is seen at once. */
    private final @Nullable Runnable beforeDecidedRows;

    private final boolean readOnly;
    private final boolean readsMayWrite;
    private final NewTables newTables;
    /** Null unless the branch is in undo mode. */
    private final @Nullable UncapturedWrites uncaptured;

    /** Whether a query has named a new table, which an updatable result set could then change without any text. */
    private volatile boolean readsNewTable;

    /** Null if there is none to send: it was sent, or the server refuses a commit by itself. */
    private volatile @Nullable IntentRecord intent;

    /** Null if the driver cannot be asked. Set before another thread knows the branch. */
    private @Nullable DriverSession session;

    private volatile boolean intentDue;

    private volatile boolean plain = true;
    private volatile boolean any;
    private volatile boolean moreThanReads;
    private volatile @Nullable SQLException firstFailure;
    private volatile @Nullable SQLException rolledBackBy;

    /**
     * @param readOnly whether the transaction is READ ONLY, so that the server refuses all writes
     * @param readsMayWrite whether even a plain SELECT may write in this database
     */
    public InnoDbWork(boolean readOnly, boolean readsMayWrite) {
        this(readOnly, readsMayWrite, null, NewTables.NONE, null);
    }

    /** @param beforeDecidedRows called before a statement that reads a view of decided rows */
    public InnoDbWork(
            boolean readOnly,
            boolean readsMayWrite,
            @Nullable Runnable beforeDecidedRows,
            NewTables newTables,
            @Nullable UncapturedWrites uncaptured) {
        this.uncaptured = uncaptured;
        this.readOnly = readOnly;
        this.newTables = newTables;
        this.readsMayWrite = readsMayWrite;
        this.beforeDecidedRows = beforeDecidedRows;
    }

    /** Has further work and the commit refused once the driver has replaced this connection's session. */
    public void bindToSession(Connection connection) throws SQLException {
        session = DriverSession.of(connection);
    }

    @Override
    public void requireSameSession() throws SQLException {
        if (session != null) {
            session.requireSame();
        }
    }

    /** Has it sent once, before the first statement that could commit. */
    public void recordIntentBy(IntentRecord sender) {
        intent = sender;
    }

    /**
     * Refuses statements before which the server would commit, and says why. In an XA branch the server refuses these
     * too, also those that are not recognized here, but only with an error code. XA statements it would carry out,
     * because a branch is ended by its name.
     */
    @Override
    public void requireAllowed(SqlText statement) throws SQLException {
        String firstWord = statement.firstWord();
        String command = InnoDbStatements.endingCommand(statement);
        if (!command.isEmpty()) {
            throw new SQLException(
                    command
                            + " is refused inside a transaction: it would make the server commit implicitly; run it"
                            + " outside a transaction. If a library creates its tables this way, create them beforehand",
                    "2D000");
        }
        if (firstWord.equals("xa")) {
            throw new SQLException(
                    "XA statements are refused inside a transaction: end the transaction with UserTransaction.commit()"
                            + " or UserTransaction.rollback()",
                    "2D000");
        }
        requireNoNewTable(statement);
        // Also before a savepoint, so that no rollback to it removes the intent record.
        if (intent != null && (firstWord.equals("savepoint") || !InnoDbStatements.cannotEnd(statement))) {
            intentDue = true;
        }
        if (!PLAIN.contains(firstWord) || statement.get(HIDES)) {
            plain = false;
        }
        if (!statement.isEmpty() && !statement.isPlainRead()) {
            moreThanReads = true;
            if (uncaptured != null) {
                uncaptured.note(statement);
            }
        }
    }

    private void requireNoNewTable(SqlText statement) throws SQLException {
        boolean named = newTables.isReachedByWriting(statement.tokens());
        if (newTables.isReachedByCall(statement.tokens()) || named && !statement.isPlainRead()) {
            throw newTableRefusal();
        }
        if (named) {
            readsNewTable = true;
        }
    }

    private SQLException newTableRefusal() {
        return new SQLException(
                "this statement is refused because its changes could not be undone: it could write to a table that is"
                        + " new and not guarded by the undo log (" + newTables.tables()
                        + "), or to a table that its foreign keys reference; run nemcon undo install, which running applications notice at their next check, usually within 3 s",
                "42000");
    }

    /**
     * Whether a clause hides that something was undone: IGNORE, an error that comes only when the rows are read, or a
     * function of another database, which the undo log may not see.
     */
    private static boolean hides(Tokens tokens) {
        for (int dot = tokens.find(0, "."); dot < tokens.size(); dot = tokens.find(dot + 1, ".")) {
            if (tokens.is(dot + 2, "(") && !tokens.is(dot - 2, "into")) {
                return true;
            }
        }
        return tokens.hasAny("returning", "ignore") || !tokens.isCertain();
    }

    @Override
    public SqlDialect dialect() {
        return SqlDialect.MYSQL;
    }

    @Override
    public void starting(SqlText text) throws SQLException {
        if (readsNewTable && text.sql().isEmpty() && !text.onlyReads()) {
            throw newTableRefusal();
        }
        IntentRecord due = intentDue ? intent : null;
        if (due != null) {
            moreThanReads = true;
            due.send();
            intent = null;
        }
        if (uncaptured != null && !text.onlyReads()) {
            uncaptured.starting(text);
        }
        if (beforeDecidedRows == null) {
            return;
        }
        if (text.isSeveral()) {
            plain = false; // an error of a later one may come when its result is asked for
        }
        if (text.get(WANTS_DECIDED_ROWS)) {
            beforeDecidedRows.run();
        }
    }

    @Override
    public void worked(boolean onlyRead) {
        any = true;
        if (!onlyRead) {
            moreThanReads = true;
        }
    }

    @Override
    public void unwrapped() {
        worked(false);
    }

    @Override
    public void failed(SQLException error) {
        plain = false;
        if (firstFailure == null) {
            firstFailure = error;
        }
        if (rolledBackBy == null && rollsBack(error)) {
            rolledBackBy = error;
        }
        worked(false);
    }

    /**
     * Whether the error rolled back the whole branch. A lock wait that timed out has rolled back its own statement
     * alone, whatever the SQLState says.
     */
    public static boolean rollsBack(SQLException error) {
        if (InnoDbErrors.is(error, InnoDbErrors.WAITED_TOO_LONG)) {
            return false;
        }
        String state = error.getSQLState();
        return InnoDbErrors.is(error, InnoDbErrors.RECORD_CHANGED)
                || (state != null && state.startsWith(ROLLED_BACK_CLASS));
    }

    @Override
    public boolean losesSession(SQLException error) {
        return InnoDbErrors.losesSession(error);
    }

    /** Throws if some of the work is known to be beyond the reach of an undo. */
    public void requireUndoable() throws SQLException {
        if (uncaptured != null) {
            uncaptured.requireNone();
        }
    }

    @Override
    public boolean any() {
        return any;
    }

    /** Whether no statement can have been undone, provided that statements call no routines. */
    public boolean isPlain() {
        return plain;
    }

    @Override
    public boolean isReadOnly() {
        return readOnly;
    }

    @Override
    public boolean mayHaveWritten() {
        return !readOnly && (readsMayWrite || moreThanReads);
    }

    /** Whether a setting of the session may have changed, which no plain read can do unless it runs a function unseen. */
    public boolean mayHaveChangedSession() {
        return readsMayWrite || moreThanReads;
    }

    /** Whether any statement was more than a plain read. */
    public boolean didMoreThanRead() {
        return !readOnly && moreThanReads;
    }

    @Override
    public @Nullable SQLException failure() {
        return rolledBackBy;
    }

    @Override
    public @Nullable String trouble() {
        SQLException by = rolledBackBy;
        return by == null ? null : "the server has already rolled back the branch: " + InnoDbErrors.message(by);
    }

    /** The first error, to explain why the branch could not be ended; empty if there was none. */
    public String firstFailure() {
        SQLException cause = firstFailure;
        return cause == null ? "" : "; the first statement that failed: " + InnoDbErrors.message(cause);
    }
}
