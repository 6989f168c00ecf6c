package io.nemcon.agent.internal;

import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Writes the commit counters in a database. */
public interface CounterWriter {

    /** Looks for the commits that one step has counted, on a server that lacks the step. */
    interface Proof {
        /** @param connection in auto-commit mode */
        boolean holds(Connection connection) throws SQLException;
    }

    /**
     * @param durable false if the database may still hold the step in memory for up to a second
     * @param proof null if not all of its commits can be looked for
     */
    record Step(Counter counter, boolean durable, @Nullable Proof proof) {}

    /**
     * Sets a row of the counter table, in a transaction that first looks for the commits that the step is to count.
     *
     * @param first whether the row is new
     * @param guard says whether the earlier steps are there. It gets all rows if this one is new, and otherwise only this
     * @return null if nothing was written
     */
    @Nullable
    Step step(SessionId session, long writer, long steps, boolean first, Predicate<CounterRows> guard)
            throws SQLException;

    /** Returns false if the last step has found no table, or one that this user may not write. */
    default boolean isWritable() {
        return true;
    }

    /** Deletes rows that the coordinator has forgotten. */
    void delete(List<Long> writers) throws SQLException;
}
