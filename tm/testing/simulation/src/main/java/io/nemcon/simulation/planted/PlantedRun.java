package io.nemcon.simulation.planted;

import io.nemcon.simulation.machine.Crew;
import io.nemcon.simulation.run.SeedRun;
import io.nemcon.simulation.world.Scenario;

/**
 * Runs worlds with one planted bug. It is loaded with the woven classes, and called from outside by its one static
 * method.
 */
public final class PlantedRun {

    private static final Crew CREW = new Crew();

    private PlantedRun() {}

    /**
     * Returns the number of seeds, a blank, and the violation of the first seed that finds the bug; empty if none does.
     */
    public static String find(String plant, long firstSeed, long seedsMax) {
        Plant.grow(plant.isEmpty() ? null : Plant.valueOf(plant));
        Scenario scenario =
                plant.isEmpty() ? Scenario.TRANSACTIONS : Plant.valueOf(plant).scenario();
        try {
            for (long seed = firstSeed; seed < firstSeed + seedsMax; seed++) {
                Throwable violation =
                        SeedRun.of(scenario, seed, null, CREW, false).violation();
                if (violation != null) {
                    return seed - firstSeed + 1 + " " + violation.getMessage();
                }
            }
            return "";
        } finally {
            Plant.grow(null);
        }
    }
}
