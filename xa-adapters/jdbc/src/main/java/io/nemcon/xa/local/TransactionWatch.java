package io.nemcon.xa.local;

import io.nemcon.xa.handle.WorkListener;
import java.sql.SQLException;

/** Follows one local transaction by the means of its own kind of database. The defaults assume nothing about it. */
public interface TransactionWatch extends WorkListener {

    TransactionWatch NONE = new TransactionWatch() {};

    @Override
    default void worked(boolean onlyRead) {}

    @Override
    default void failed(SQLException error) {}

    /** Whether even an ordinary write could end the transaction unnoticed, unless a savepoint is set before it. */
    default boolean needsSavepointForWrites() {
        return true;
    }

    /** Throws if a commit would not commit the work. */
    default void requireCommittable() throws SQLException {}
}
