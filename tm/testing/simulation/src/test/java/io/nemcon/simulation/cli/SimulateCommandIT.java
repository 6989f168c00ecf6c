package io.nemcon.simulation.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.simulation.exhaustive.Cover;
import io.nemcon.simulation.machine.Crew;
import io.nemcon.simulation.run.SeedRun;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The command line of the simulation, run in this process. */
class SimulateCommandIT {

    private final StringWriter out = new StringWriter();

    private int run(String... arguments) {
        CommandLine command = SimulateCommand.commandLine();
        command.setOut(new PrintWriter(out, true));
        command.setErr(new PrintWriter(new StringWriter(), true));
        return command.execute(arguments);
    }

    @Test
    void jsonOptionPrintsSummaryAsLastLine() {
        assertThat(run("--seeds", "3", "--first-seed", "7", "--json")).isZero();

        String[] lines = out.toString().strip().split("\\R");
        assertThat(lines[lines.length - 1])
                .startsWith("{\"seeds\":3,\"violations\":0,\"speedup\":")
                .contains("\"faults\":{\"KILL_NODE\":")
                .endsWith("\"failingSeeds\":[]}");
    }

    @Test
    void traceOptionPrintsEveryEventOfSeed() {
        assertThat(run("--seed", "7", "--trace")).isZero();

        List<String> events = SeedRun.of(7, null, new Crew(), true).trace();
        assertThat(events).isNotEmpty();
        assertThat(out.toString()).startsWith(String.join(System.lineSeparator(), events));
    }

    @Test
    void rarelyTriggeredPlantedBugIsFoundWithDefaultSeeds() {
        assertThat(run("--planted", "--only", "LOCK_RELEASED_WHILE_BRANCH_IS_PREPARED", "--json"))
                .isZero();

        assertThat(out.toString())
                .contains(
                        "{\"planted\":[{\"name\":\"LOCK_RELEASED_WHILE_BRANCH_IS_PREPARED\",\"found\":true,\"seeds\":")
                .contains("\"controlPassed\":true");
    }

    @Test
    void exhaustiveSearchOfSmallScopeCompletesWithoutViolations() {
        assertThat(run("--exhaustive", "--scope", "one transaction", "--json")).isZero();

        assertThat(out.toString())
                .contains(Cover.ANSWERED_AGAIN.message())
                .contains("{\"scopes\":[{\"name\":\"one transaction\",\"states\":")
                .contains("\"violations\":0,\"steps\":[]}]}");
    }
}
