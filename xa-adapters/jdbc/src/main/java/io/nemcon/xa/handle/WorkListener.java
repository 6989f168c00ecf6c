package io.nemcon.xa.handle;

import io.nemcon.xa.text.SqlDialect;
import io.nemcon.xa.text.SqlText;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Listens to the work that passes a {@link WorkGate}, on the thread that does it. */
public interface WorkListener {

    /** How this database writes quotes and comments. */
    default SqlDialect dialect() {
        return SqlDialect.STANDARD;
    }

    /**
     * Throws if this database can't run the statement in a transaction. Called before it runs, for each of the
     * {@linkplain SqlText#statements statements} of a text.
     */
    default void requireAllowed(SqlText statement) throws SQLException {}

    /** Sets the schema until the transaction ends; returns false if this database can set it for the session only. */
    default boolean setSchemaOfTransaction(String schema) throws SQLException {
        return false;
    }

    /** Called before a piece of work begins, once its text was accepted. */
    default void starting(SqlText text) throws SQLException {}

    /**
     * Called after a statement ran.
     *
     * @param onlyRead whether it was certainly nothing but a read
     */
    void worked(boolean onlyRead);

    /** Called after a statement failed. It may have written all the same. */
    void failed(SQLException error);

    /**
     * Finds out whether the database has ended the transaction unasked. Called after each piece of work, done or
     * failed, so it has to cost nothing if the text is clear.
     *
     * @return for the application: what ended the transaction, and what became of the work before that; null if it goes
     *     on
     */
    default @Nullable String endedBy(SqlText text) {
        return null;
    }

    /** Whether the session may have ended with this error, even if the connection still works. */
    default boolean losesSession(SQLException error) {
        return ConnectionErrors.isConnectionError(error);
    }

    /** Called when the application gets an object of the driver, on which it can work unobserved. */
    default void unwrapped() {}

    /** Returns "commit" or "rollback" if this database takes that first word for one of them; otherwise null. */
    default @Nullable String standardEndFor(String firstWord) {
        return null;
    }

    /** Throws if the driver is no longer connected to the session in which the work began. Must send nothing. */
    default void requireSameSession() throws SQLException {}

    /** Called before Nemcon itself works in the branch, for example to write to an outbox. Throws to refuse that. */
    default void beforeOwnStatements() throws SQLException {}

    /** Called after {@link java.sql.Connection#rollback(java.sql.Savepoint)} has succeeded. */
    default void rolledBackToSavepoint() {}
}
