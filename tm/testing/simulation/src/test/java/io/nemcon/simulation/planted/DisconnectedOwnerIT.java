package io.nemcon.simulation.planted;

import static io.nemcon.simulation.fault.FaultKind.CUT;
import static io.nemcon.simulation.fault.FaultKind.PAUSE_APP;
import static io.nemcon.simulation.fault.Trigger.Point.LAST_RESOURCE_COMMIT;
import static io.nemcon.simulation.planted.DirectedScenario.scenario;
import static io.nemcon.simulation.planted.Injection.fault;
import static io.nemcon.simulation.planted.Workload.seconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.simulation.machine.Crew;
import io.nemcon.simulation.machine.Trace;
import io.nemcon.simulation.world.World;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An application loses its connection and pauses at its last resource commit, and goes on before its session ends.
 */
class DisconnectedOwnerIT {

    private static final int APPS = 3;
    private static final int SEEDS = 3;

    /** The leader notifies an agent, which inquires; after the abort it notifies again, and the database is asked. */
    private static final List<String> EARLY_RECOVERY =
            List.of("owners disconnected", "INQUIRE", "owners disconnected", "Settled[");

    private final Crew crew = new Crew();

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 0", "false, 100", "true, 100"})
    void agentsSettleItsTransactionsWithoutAViolation(boolean commitIsSent, int lockedPercent) {
        int settled = 0;
        for (int seed = 1; seed <= SEEDS; seed++) {
            Injection cut = fault(CUT).on(seed % APPS);
            Injection pause = fault(PAUSE_APP, 600).on(seed % APPS);
            Workload workload =
                    seconds(6).singleNode().apps(APPS).lastResource().locked(lockedPercent);
            DirectedScenario scenario = scenario("disconnected owner", workload)
                    .every(
                            1_500,
                            LAST_RESOURCE_COMMIT,
                            commitIsSent ? cut.onceSent() : cut,
                            commitIsSent ? pause.onceSent() : pause);
            Trace trace = new Trace(true);

            assertThat(new World(scenario, seed, null, crew, trace).run())
                    .as("seed %d", seed)
                    .isNull();
            settled += hasInOrder(trace.lines(), EARLY_RECOVERY) ? 1 : 0;
        }
        assertThat(settled).isPositive();
    }

    private static boolean hasInOrder(List<String> lines, List<String> parts) {
        int found = 0;
        for (String line : lines) {
            if (found < parts.size() && line.contains(parts.get(found))) {
                found++;
            }
        }
        return found == parts.size();
    }
}
