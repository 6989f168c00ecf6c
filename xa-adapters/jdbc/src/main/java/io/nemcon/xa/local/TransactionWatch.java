package io.nemcon.xa.local;

import io.nemcon.xa.handle.WorkListener;
import java.sql.SQLException;

/** Follows one local transaction by the means of its own kind of database. The defaults assume nothing about it. */
public interface TransactionWatch extends WorkListener {

    /** What an error has done to the work before it. */
    enum Effect {
        /** The work is still there, or {@link #requireCommittable} will notice that it is not. */
        KEPT,
        ROLLED_BACK,
        UNKNOWN
    }

    TransactionWatch NONE = new TransactionWatch() {};

    @Override
    default void worked(boolean onlyRead) {}

    @Override
    default void failed(SQLException error) {}

    /** Whether even an ordinary write could end the transaction unnoticed, unless a savepoint is set before it. */
    default boolean needsSavepointForWrites() {
        return true;
    }

    /** Finds out what the error has done. Called before any other statement can begin a new transaction. */
    default Effect effectOf(SQLException error) throws SQLException {
        return Effect.UNKNOWN;
    }

    /** Throws if a commit would not commit the work. */
    default void requireCommittable() throws SQLException {}
}
