package io.nemcon.agent.internal;

/**
 * A data source, as the agent that keeps its commit counter sees it. If a step finds that commits may be lost, the
 * database is checked again before its next use. Thread-safe.
 */
public interface CountedDatabase extends CounterWriter {

    /** Begins to remember commits. The listener is called at the first one after each step, and must not block. */
    void start(Runnable listener);

    boolean hasUncountedCommits();

    /** Gives up the uncounted commits, because their loss is known or they can't be counted. */
    void forgetCommits();
}
