package io.nemcon.agent.internal;

import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the commit counters in a database, over the connection that is being checked. */
public interface CounterReader<X extends Exception> {

    /** Returns null if they can't be compared, because the server may lag behind or this user may not read them. */
    @Nullable
    CounterRows readCounters() throws X;

    /** Describes an uncounted commit of {@link #countedDatabase} that the server lacks; empty if there is none. */
    default String findLostOwnCommit() throws X {
        return "";
    }

    /** Makes the step again, if the server has all that it stands for. */
    void repeat(RepeatableStep step) throws X;

    /** Whether a database with this identity can succeed the previous one only if it has the same stored id. */
    boolean needsStoredId(String previousIdentity, String identity) throws X;

    /** Whether the server itself has yet to reach this transaction number. */
    default boolean isBelow(long number) throws X {
        return false;
    }

    /** Called with the steps that a check has found in the database. */
    default void onVerified(List<Counter> counters) {}

    /** Returns the data source whose commits this process has to count; null if there is none. */
    default @Nullable CountedDatabase countedDatabase() {
        return null;
    }

    /** Returns what writes over the same connection; null if this is not an agent's. */
    default @Nullable CounterWriter writer() {
        return null;
    }

    /** Implemented by the positions and resources of databases that have commit counters. */
    interface Owner<X extends Exception> {
        CounterReader<X> counters();
    }
}
