package io.nemcon.simulation.planted;

import io.nemcon.simulation.check.Rule;
import io.nemcon.simulation.check.Violation;
import io.nemcon.simulation.machine.Crew;
import io.nemcon.simulation.machine.Trace;
import io.nemcon.simulation.world.World;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the scenario of a planted bug. It is loaded with the woven classes, and called from outside by its one static
 * method, which therefore takes only types of the JDK.
 */
public final class PlantedRun {

    private static final Crew CREW = new Crew();

    private PlantedRun() {}

    /**
     * Runs one world. Returns the violation, which starts with the name of its rule; empty if there is none.
     *
     * @param active false for the control, which runs the same world without the bug
     * @param events gets one line for each event; null if they are not wanted
     */
    public static String run(String name, boolean active, long seed, @Nullable Consumer<String> events) {
        Plant plant = Plant.valueOf(name);
        Trace trace = new Trace(events != null);
        Plant.grow(active ? plant : null);
        try {
            Throwable failure = new World(Catalogue.scenarioOf(plant), seed, null, CREW, trace).run();
            if (events != null) {
                trace.lines().forEach(events);
            }
            return failure == null ? "" : describe(failure);
        } finally {
            Plant.grow(null);
        }
    }

    private static String describe(Throwable failure) {
        return failure instanceof Violation
                ? String.valueOf(failure.getMessage())
                : Rule.SOUND + " is violated: " + failure;
    }
}
