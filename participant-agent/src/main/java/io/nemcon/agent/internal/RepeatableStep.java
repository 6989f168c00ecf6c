package io.nemcon.agent.internal;

import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;
import java.util.List;

/**
 * A step of a commit counter that its writer can make again. A server that has the steps before it, and the commits that it
 * has counted, has lost nothing else of this writer.
 *
 * @param replaced the steps that it stands for: the writer's previous one, or those that a first step has verified
 */
public record RepeatableStep(Counter counter, List<Counter> replaced, CounterWriter.Proof proof) {

    /** Whether these rows have the steps before this one, but not this one. */
    public boolean isNextIn(CounterRows rows) {
        return !rows.hasOtherIdThan(counter)
                && rows.stepsOf(counter) < counter.steps()
                && replaced.stream().allMatch(step -> rows.stepsOf(step) >= step.steps());
    }
}
