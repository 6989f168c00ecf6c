package io.nemcon.simulation.run;

import io.nemcon.simulation.fault.FaultSchedule;
import io.nemcon.simulation.machine.Crew;
import io.nemcon.simulation.machine.Trace;
import io.nemcon.simulation.world.Scenario;
import io.nemcon.simulation.world.World;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Result of one world.
 *
 * @param violation null if nothing was violated
 * @param simulatedNs how long the world existed, by its own time
 * @param committed transactions that applications were told are committed
 * @param trace one line for each event, if it was wanted
 */
public record SeedRun(
        Scenario scenario,
        long seed,
        FaultSchedule schedule,
        @Nullable Throwable violation,
        long simulatedNs,
        long events,
        long committed,
        List<String> trace) {

    /** Runs the world of a seed, with its own faults. */
    public static SeedRun of(long seed, Crew crew) {
        return of(seed, null, crew, false);
    }

    /** @param faults replace those of the seed; null to keep them */
    public static SeedRun of(long seed, @Nullable FaultSchedule faults, Crew crew, boolean traced) {
        return of(Scenario.TRANSACTIONS, seed, faults, crew, traced);
    }

    /** Like {@link #of(long, FaultSchedule, Crew, boolean)}, for any scenario. */
    public static SeedRun of(Scenario scenario, long seed, @Nullable FaultSchedule faults, Crew crew, boolean traced) {
        Trace trace = new Trace(traced);
        World world = new World(scenario, seed, faults, crew, trace);
        Throwable violation = world.run();
        return new SeedRun(
                scenario,
                seed,
                world.schedule(),
                violation,
                world.scheduler().nowNs(),
                world.scheduler().count(),
                world.invariants().committedTold(),
                trace.lines());
    }
}
