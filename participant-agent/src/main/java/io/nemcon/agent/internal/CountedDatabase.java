package io.nemcon.agent.internal;

import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A data source, as the agent that keeps its commit counter sees it. Thread-safe. */
public interface CountedDatabase {

    /** @param durable false if the database may still hold the step in memory for up to a second */
    record Step(Counter counter, boolean durable) {}

    /** Begins to remember commits. The listener is called at the first one after each step, and must not block. */
    void start(Runnable listener);

    boolean hasUncountedCommits();

    /**
     * Sets a row of the counter table, in a transaction that first looks for the markers of the uncounted commits.
     *
     * @param first whether the row is new
     * @param guard says whether the earlier steps are there. It gets all rows if this one is new, and otherwise only this
     * @return null if nothing was written. If commits may be lost, the database is checked again before its next use
     */
    @Nullable
    Step step(SessionId session, long writer, long steps, boolean first, Predicate<CounterRows> guard)
            throws SQLException;

    /** Deletes rows that the coordinator has forgotten. */
    void delete(List<Long> writers) throws SQLException;

    /** Gives up the uncounted commits, because their loss is known or they can't be counted. */
    void forgetCommits();
}
