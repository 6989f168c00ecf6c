package io.nemcon.simulation.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.simulation.fault.FaultSchedule;
import io.nemcon.simulation.machine.Crew;
import io.nemcon.simulation.world.Scenario;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random worlds: fixed seeds in continuous integration, and fresh ones before a release. */
class SimulationIT {

    private final Crew crew = new Crew();

    @Test
    void noRuleIsViolatedUnderRandomFaults() {
        Seeds.assertNoViolation(Scenario.TRANSACTIONS, Seeds.FIXED, 50);
    }

    @Test
    @Tag("release")
    void noRuleIsViolatedWithFreshSeeds() {
        Seeds.assertNoViolation(Scenario.TRANSACTIONS, Seeds.FRESH, 800);
    }

    @Test
    @Tag("release")
    void noRuleIsViolatedUnderContentionWithFreshSeeds() {
        Seeds.assertNoViolation(Scenario.CONTENDED, Seeds.FRESH, 40);
    }

    @Test
    void runsWithoutFaultsCommitAndViolateNoRule() {
        for (long seed = 1; seed <= 5; seed++) {
            SeedRun run = SeedRun.of(seed, FaultSchedule.none(), crew, false);

            assertThat(run.violation()).as("seed %d", seed).isNull();
            assertThat(run.committed()).isPositive();
        }
    }

    @Test
    void deadlocksAcrossDatabasesAreBrokenWithoutAViolation() {
        int withVictims = 0;
        for (long seed = 1; seed <= 8; seed++) {
            SeedRun run = SeedRun.of(Scenario.CONTENDED, seed, null, crew, true);

            assertThat(run.violation())
                    .as("./nemcon simulate --contended --seed %d", seed)
                    .isNull();
            withVictims += run.trace().stream().anyMatch(line -> line.contains("victim of a deadlock")) ? 1 : 0;
        }
        assertThat(withVictims).isPositive();
    }

    /** Whichever kind of threads the JVM has to live it. */
    @Test
    void aSeedGivesTheSameTraceAlways() {
        for (long seed = 3; seed <= 6; seed++) {
            List<String> first = SeedRun.of(seed, null, crew, true).trace();
            List<String> again =
                    SeedRun.of(seed, null, Crew.ofPlatformThreads(), true).trace();

            assertThat(first).isNotEmpty();
            assertThat(String.join("\n", again)).as("seed %d", seed).isEqualTo(String.join("\n", first));
        }
    }

    @Test
    void tracingDoesNotChangeRun() {
        SeedRun seen = SeedRun.of(8, null, crew, true);
        SeedRun unseen = SeedRun.of(8, null, crew, false);

        assertThat(unseen.events()).isEqualTo(seen.events());
        assertThat(unseen.committed()).isEqualTo(seen.committed());
    }
}
