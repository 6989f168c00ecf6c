package io.nemcon.agent.internal;

import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;

/**
 * A step of a commit counter that its writer can make again. A server that has the step before it, and the commits between
 * the two, has lost nothing else of this writer.
 *
 * @param previous the value of the step before it
 */
public record RepeatableStep(Counter counter, long previous, CounterWriter.Proof proof) {

    /** Whether these rows have the step before this one, but not this one. */
    public boolean isNextIn(CounterRows rows) {
        long found = rows.stepsOf(counter);
        return found >= previous && found < counter.steps();
    }
}
