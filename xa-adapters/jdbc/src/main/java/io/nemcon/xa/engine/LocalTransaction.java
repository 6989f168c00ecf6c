package io.nemcon.xa.engine;

import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The transaction in one database that does the work of a branch. Commands use the branch's own connection. After any
 * exception but a refusal ({@link #refused}) it is unknown what they did. Threads: see
 * {@link io.nemcon.client.branch.Branch}.
 */
public interface LocalTransaction {

    /** Returns null if it can't be prepared by two-phase commit. */
    default @Nullable TwoPhasePort twoPhase() {
        return null;
    }

    /** Returns null if it is not in undo mode. */
    default @Nullable UndoLogPort undoLog() {
        return null;
    }

    /** Returns null if this database is never the last resource. */
    default @Nullable LastResourcePort lastResource() {
        return null;
    }

    /** Returns what asks the database about this branch over other connections. Called once at most. */
    Inspector inspector();

    ObservedWork work();

    /** Whether there is a transaction in the database that has to be ended. */
    default boolean worked() {
        return work().any();
    }

    /** Returns why the work can't be committed, if it can't. */
    default Optional<String> obstacle() {
        return Optional.ofNullable(work().trouble());
    }

    // ---- commands

    /** Ends the transaction if it wrote nothing. Returns false if it did write; then it is open as before. */
    boolean endIfReadOnly() throws SQLException;

    /** Whether it may have written. Asks the server, if that can tell more than the text of the statements. */
    default boolean hasWritten() throws SQLException {
        return work().mayHaveWritten();
    }

    /** Whether {@link #endIfReadOnly} may be tried before the commit, because more work can follow its refusal. */
    default boolean canEndEarly() {
        return false;
    }

    /** Gets the evidence that will prove a one-phase commit, if that is wanted and takes a command of its own. */
    default void beforeOnePhaseCommit() throws SQLException {}

    void commitOnePhase() throws SQLException;

    /**
     * Rolls back a transaction that has not voted, in whatever state it is.
     *
     * @throws SQLException also if an earlier command that failed has prepared or committed it, or may have
     */
    void rollback() throws SQLException;

    // ---- errors

    /** Whether the server refused the command and is still there, so that nothing of the command was done. */
    boolean refused(SQLException error);

    /** Returns the error as one line of text. */
    String message(SQLException error);

    /** Returns text to append to the error of a failed vote or commit. */
    default String details() {
        return "";
    }

    /** Names the resource, and what a DBA needs to find the branch. */
    String describe();
}
