package io.nemcon.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.harness.CommandRun;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** One cell of each kind beside the databases, and what the command says before it starts anything. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
@Tag("long")
@Tag("torture")
class BesideShortTest {

    private final CommandRun torture = new CommandRun(() -> new CommandLine(new TortureCommand()));

    @ParameterizedTest
    @CsvSource({
        "messages, CLIENT_ONE_PHASE_COMMITTED/crash/sender/auto",
        "outbox, DELIVERY_SENT/crash/deliverer/auto",
        "xa, CLIENT_PREPARED/crash/app/auto",
        "services, CLIENT_VOTED/crash/called/group"
    })
    void whatAKilledProcessLeavesIsFinishedAndBothSidesHaveTheSame(String beside, String cell) {
        assertThat(torture.expect(0, "--matrix", "--beside", beside, "--json", "--cells", cell))
                .contains("{\"cells\":1,\"passed\":1,");
    }

    @Test
    void theCellsAreListed() {
        assertThat(torture.expect(0, "--matrix", "--beside", "messages", "--list")
                        .lines())
                .contains("CLIENT_PREPARED/crash/broker/auto", "39 cells");
    }

    @Test
    void whatIsNotThereIsNamedAndExitsWithTwo() {
        assertThat(torture.expect(2, "--matrix", "--beside", "xa", "--cells", "NOWHERE"))
                .contains("no cell is called like NOWHERE");
        assertThat(torture.expect(2, "--matrix", "--beside", "pigeons")).contains("'pigeons'");
        assertThat(torture.expect(2, "--beside", "xa")).contains("--beside takes --matrix, too");
    }
}
