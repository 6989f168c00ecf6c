package io.nemcon.xa.generated;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The simplest plans, listed in full, so that a small sample does not depend on luck to contain them. */
final class Sweep {
    private static final int MESSAGES = 4;
    private static final List<Plan.Ending> COMMITS = List.of(Plan.Ending.WITH_WRITER, Plan.Ending.ALONE);

    private Sweep() {}

    static Stream<Plan> plans(Setup setup) {
        return Stream.concat(eachCut(setup).stream(), eachStep(setup).stream())
                .filter(plan -> !Limits.excludes(setup, plan));
    }

    private static List<Plan> eachCut(Setup setup) {
        List<Plan> plans = new ArrayList<>();
        for (int message = 1; message <= MESSAGES && setup.mayLoseConnections(); message++) {
            for (Plan.Ending ending : COMMITS) {
                for (boolean delivered : List.of(false, true)) {
                    plans.add(new Plan(
                            List.of(Step.INSERT), ending, false, Optional.of(new Plan.Cut(1, message, delivered))));
                }
            }
        }
        return plans;
    }

    /** No step may survive a veto, change what becomes of an earlier write, or stay in the session. */
    private static List<Plan> eachStep(Setup setup) {
        List<Plan> plans = new ArrayList<>();
        for (Step step : Step.possibleIn(setup)) {
            COMMITS.forEach(ending -> plans.add(Plan.of(ending, Step.INSERT, step)));
            plans.add(Plan.of(Plan.Ending.VETOED, Step.INSERT, step));
            plans.add(Plan.of(Plan.Ending.ALONE, step, Step.READ));
            plans.add(
                    step.isOrdinaryIn(setup)
                            ? Plan.of(Plan.Ending.VETOED, step)
                            : Plan.of(Plan.Ending.WITH_WRITER, Step.INSERT, step, Step.INSERT));
        }
        return plans;
    }
}
