package io.nemcon.simulation.run;

import io.nemcon.simulation.world.Scenario;
import org.junit.jupiter.api.Test;

/** The short simulation of every build. {@link SimulationIT} runs more worlds. */
class SimulationTest {

    @Test
    void noRuleIsViolatedUnderRandomFaults() {
        Seeds.assertNoViolation(Scenario.TRANSACTIONS, Seeds.FIXED, 3);
    }
}
