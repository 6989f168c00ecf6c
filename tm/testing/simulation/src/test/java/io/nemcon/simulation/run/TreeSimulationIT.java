package io.nemcon.simulation.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.simulation.fault.Fault;
import io.nemcon.simulation.fault.FaultKind;
import io.nemcon.simulation.fault.FaultSchedule;
import io.nemcon.simulation.machine.Crew;
import io.nemcon.simulation.world.Scenario;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Worlds in which applications use the tree of ZooKeeper's clients. {@code ./nemcon simulate --tree} runs more. */
class TreeSimulationIT {

    private static final long SECOND = 1_000_000_000L;

    private final Crew crew = new Crew();

    @Test
    void noRuleIsViolatedUnderRandomFaults() {
        Seeds.assertNoViolation(Scenario.TREE, Seeds.FIXED, 10);
    }

    @Test
    @Tag("release")
    void noRuleIsViolatedWithFreshSeeds() {
        Seeds.assertNoViolation(Scenario.TREE, Seeds.FRESH, 200);
    }

    @Test
    void clientsForwardWritesPinNodesAndLoseSessions() {
        SeedRun run = SeedRun.of(Scenario.TREE, 1, FaultSchedule.none(), crew, true);

        assertThat(run.violation()).isNull();
        assertThat(String.join("\n", run.trace()))
                .contains("of service 1000 done", " guards ", "pins are gone", "AttachSession", "ExpireSession");
    }

    @Test
    void transactionsCommitWhileTheTreesOfAllNodesHaveFailed() {
        List<Fault> faults = IntStream.range(0, 5) // odd targets name the nodes one by one
                .mapToObj(node -> new Fault(FaultKind.TREE_FAILS, 3 * SECOND, SECOND, 2 * node + 1, 0, 1))
                .toList();

        SeedRun run = SeedRun.of(Scenario.TREE, 2, new FaultSchedule(faults), crew, true);

        assertThat(run.violation()).isNull();
        int lastFailure = IntStream.range(0, run.trace().size())
                .filter(line -> run.trace().get(line).endsWith("has a tree that fails"))
                .max()
                .orElseThrow();
        assertThat(run.trace().subList(lastFailure, run.trace().size()))
                .anyMatch(line -> line.endsWith("ended: COMMITTED"));
    }

    @Test
    void aSeedAlwaysGivesTheSameTrace() {
        List<String> first = SeedRun.of(Scenario.TREE, 3, null, crew, true).trace();
        List<String> again = SeedRun.of(Scenario.TREE, 3, null, Crew.ofPlatformThreads(), true)
                .trace();

        assertThat(first).isNotEmpty();
        assertThat(String.join("\n", again)).isEqualTo(String.join("\n", first));
    }
}
