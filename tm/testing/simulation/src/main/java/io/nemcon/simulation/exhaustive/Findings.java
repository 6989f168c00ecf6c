package io.nemcon.simulation.exhaustive;

import io.nemcon.simulation.check.Rule;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Result of a search.
 *
 * @param states number of states that can be reached, if nothing was violated
 * @param depth number of steps from the first state to the farthest one
 * @param machineStates numbers of states of the ledger, the owners and the agents
 * @param productRuns how often code of the product was run for a step
 * @param rule the violated rule; null if there is none, and then the search is complete
 * @param what the violation, as text
 * @param steps a shortest sequence of steps that leads there
 * @param covers how often the events happened that have to happen somewhere
 */
public record Findings(
        Scope scope,
        long states,
        long transitions,
        int depth,
        double seconds,
        List<Integer> machineStates,
        long productRuns,
        @Nullable Rule rule,
        String what,
        List<String> steps,
        Map<Cover, Long> covers) {

    public Findings {
        machineStates = List.copyOf(machineStates);
        steps = List.copyOf(steps);
        covers = covers.isEmpty() ? Map.of() : Map.copyOf(new EnumMap<>(covers));
    }
}
