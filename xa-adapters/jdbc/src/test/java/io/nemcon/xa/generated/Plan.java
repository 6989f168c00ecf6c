package io.nemcon.xa.generated;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one transaction does.
 *
 * @param otherFirst whether the other database is used before the one under test
 */
record Plan(List<Step> steps, Ending ending, boolean otherFirst, Optional<Cut> cut) {
    static final Plan ORDINARY = of(Ending.WITH_WRITER, Step.INSERT);

    enum Ending {
        ALONE,
        WITH_WRITER,
        WITH_READER,
        /** The other database violates a deferred constraint. */
        VETOED,
        ROLLBACK
    }

    /**
     * A lost connection.
     *
     * @param afterSteps the number of steps after which messages are counted
     * @param message the message at which it is lost, counted from 1
     * @param delivered whether the server still gets that message, so that only the answer is lost
     */
    record Cut(int afterSteps, int message, boolean delivered) {}

    static Plan of(Ending ending, Step... steps) {
        return new Plan(List.of(steps), ending, false, Optional.empty());
    }

    static Plan draw(Choices choose, Setup setup) {
        List<Step> possible = Step.possibleIn(setup);
        List<Step> steps = new ArrayList<>();
        if (choose.oneIn(2)) {
            steps.add(Step.INSERT);
        }
        for (int left = choose.oneIn(2) ? 1 : 1 + choose.below(3); left > 0; left--) {
            steps.add(choose.of(possible));
        }
        if (choose.oneIn(4)) {
            steps.add(Step.INSERT);
        }
        Ending ending =
                choose.of(choose.oneIn(3) ? List.of(Ending.ALONE, Ending.WITH_WRITER) : List.of(Ending.values()));
        Optional<Cut> cut = setup.mayLoseConnections() && choose.oneIn(3)
                ? Optional.of(drawCut(choose, steps.size()))
                : Optional.empty();
        Plan plan = new Plan(steps, ending, choose.oneIn(3), cut);
        return Limits.excludes(setup, plan) ? draw(choose, setup) : plan;
    }

    /** Prefers the messages of the commit, and early ones, because a late one is often never sent. */
    private static Cut drawCut(Choices choose, int steps) {
        return new Cut(
                choose.oneIn(3) ? choose.below(steps) : steps, 1 + choose.below(1 + choose.below(7)), choose.oneIn(2));
    }

    boolean hasAny(Step... wanted) {
        return Stream.of(wanted).anyMatch(steps::contains);
    }

    boolean hasOrdinaryWork(Setup setup) {
        return steps.stream().allMatch(step -> step.isOrdinaryIn(setup));
    }

    @Override
    public String toString() {
        return steps + " " + ending + (otherFirst ? " (other first)" : "")
                + cut.map(at -> " " + at).orElse("");
    }
}
