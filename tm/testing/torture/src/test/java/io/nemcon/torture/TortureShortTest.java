package io.nemcon.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.harness.CommandRun;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * The short form of the torture, and what the command says before it starts anything. How long anything took is not
 * checked. What fails here is told with the command that runs the same plan of faults again.
 */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
@Tag("long")
@Tag("torture")
class TortureShortTest {

    private final CommandRun torture = new CommandRun(() -> new CommandLine(new TortureCommand()));

    @Test
    void allChecksHoldAfterSomeSecondsOfFaults() {
        int exit = torture.run("--seconds", "12", "--seed", "17", "--setup", "plain", "--json");

        assertThat(exit).as("exit code; it said: %s", torture.err()).isZero();
        assertThat(torture.out().lines())
                .singleElement()
                .asString()
                .startsWith("{\"seed\":17,\"seconds\":12,\"committed\":")
                .contains("\"checks\":{\"bankSum\":0,\"toldVersusThere\":0,\"cycles\":0,\"locks\":0,\"preparedLeft\":0")
                .endsWith("\"ok\":true}");
        assertThat(ProcessHandle.current().descendants())
                .as("nothing is left running")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"async-standby", "restore"})
    void aLossOfCommitsIsReportedAndEverythingElseIsRight(String setup) {
        int exit = torture.run("--seconds", "8", "--seed", "17", "--setup", setup);

        assertThat(exit).as("exit code; it said: %s", torture.err()).isZero();
        assertThat(torture.err()).contains(" lost commits as planned");
    }

    @Test
    void aSetupThatTheDatabasesCannotHaveIsRefusedOrLeftOut() {
        assertThat(torture.run("--plan", "--db", "mariadb", "--setup", "restore"))
                .isEqualTo(2);
        assertThat(torture.run("--plan", "--db", "mariadb")).isZero();
        assertThat(torture.err()).contains("The set-up restore is left out: it needs PostgreSQL.");
    }

    @Test
    void onePlanIsPrintedForOneSeed() {
        assertThat(torture.run("--plan", "--seed", "5")).isZero();
        String first = torture.out();
        assertThat(torture.run("--plan", "--seed", "5")).isZero();

        assertThat(torture.out()).isEqualTo(first);
        assertThat(first.lines()).hasSizeGreaterThan(10).allMatch(line -> line.startsWith("at "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"4", "86401"})
    void secondsThatItDoesNotTakeAreNamedAndExitWithTwo(String seconds) {
        assertThat(torture.run("--seconds", seconds)).isEqualTo(2);

        assertThat(torture.err()).contains("--seconds takes 5 to 86400, not " + seconds);
    }

    @Test
    void theHelpSaysWhatASeedPromisesAndTheExitCodes() {
        assertThat(torture.run("--help")).isZero();

        assertThat(torture.out()).contains("same plan of faults").contains("Exit codes:");
    }
}
