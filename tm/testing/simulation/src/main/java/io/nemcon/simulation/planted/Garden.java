package io.nemcon.simulation.planted;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Plants bugs, and tests whether they are found. Used by one thread at a time. */
public final class Garden {

    /** Number of seeds within which a scenario has to find its bug, whichever seed is the first. */
    public static final long SEEDS_MAX = 10;

    /**
     * Result for one planted bug.
     *
     * @param scenario name of the directed scenario
     * @param seeds number of seeds that were run
     * @param how the violation that found the bug; empty if none did
     * @param controlViolation what the last seed violated without the bug; empty if the control has passed
     */
    public record Harvest(Plant plant, String scenario, long seeds, String how, String controlViolation) {

        /** Whether a world violates a rule with the bug, and none without it. */
        public boolean found() {
            return !how.isEmpty();
        }

        public boolean controlPassed() {
            return controlViolation.isEmpty();
        }
    }

    private record Control(DirectedScenario scenario, long seed) {}

    /** Bugs that share a scenario also share the results of its controls. */
    private final Map<Control, String> controls = new HashMap<>();

    private final MethodHandle run;
    private final MethodHandle search;

    public Garden() {
        try {
            Weaver weaver = new Weaver();
            weaver.plantAll();
            Class<?> runner = weaver.loadClass(PlantedRun.class.getName());
            Class<?> searched = weaver.loadClass(PlantedSearch.class.getName());
            this.search = MethodHandles.publicLookup()
                    .findStatic(searched, "find", MethodType.methodType(String.class, String.class));
            MethodType ofRun =
                    MethodType.methodType(String.class, String.class, boolean.class, long.class, Consumer.class);
            this.run = MethodHandles.publicLookup().findStatic(runner, "run", ofRun);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException("the woven classes can't be loaded", impossible);
        }
    }

    /** Runs the bug's scenario, each seed first without the bug and then with it, until a rule is violated. */
    public Harvest harvest(Plant plant, long firstSeed, long seedsMax) {
        String scenario = Catalogue.scenarioOf(plant).name();
        for (long i = 0; i < seedsMax; i++) {
            String control = control(plant, firstSeed + i);
            if (!control.isEmpty()) {
                return new Harvest(plant, scenario, i + 1, "", control);
            }
            String how = run(plant, true, firstSeed + i, null);
            if (!how.isEmpty()) {
                return new Harvest(plant, scenario, i + 1, how, "");
            }
        }
        return new Harvest(plant, scenario, seedsMax, "", "");
    }

    /** Runs the bug's scenario without the bug. Returns the violation, which is a real one; empty if there is none. */
    String control(Plant plant, long seed) {
        return controls.computeIfAbsent(
                new Control(Catalogue.scenarioOf(plant), seed), absent -> run(plant, false, seed, null));
    }

    /** Reports each event of one world of the bug's scenario: with the bug, unless the control fails. */
    public void trace(Plant plant, long seed, Consumer<String> events) {
        run(plant, control(plant, seed).isEmpty(), seed, events);
    }

    /**
     * Searches small scopes with that bug. Returns the violation, and a line for each step that leads there; empty if
     * there is none.
     */
    public List<String> search(Plant plant) {
        try {
            return ((String) search.invokeExact(plant.name())).lines().toList();
        } catch (Throwable unexpected) { // invokeExact declares it
            throw new IllegalStateException("a planted search failed", unexpected);
        }
    }

    private String run(Plant plant, boolean active, long seed, @Nullable Consumer<String> events) {
        try {
            return (String) run.invokeExact(plant.name(), active, seed, events);
        } catch (Throwable unexpected) { // invokeExact declares it
            throw new IllegalStateException("a planted run failed", unexpected);
        }
    }
}
