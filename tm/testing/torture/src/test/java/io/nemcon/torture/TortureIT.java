package io.nemcon.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.harness.CommandRun;
import io.nemcon.torture.plan.Setup;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The torture test of a group. A failure prints the command that runs the same plan of faults again. */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
class TortureIT {

    private final CommandRun torture = new CommandRun(() -> new CommandLine(new TortureCommand()));

    @Test
    void allChecksHoldAfterSomeSecondsOfFaults() {
        List<ProcessHandle> before = ProcessHandle.current().descendants().toList();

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
                .isSubsetOf(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"async-standby", "restore"})
    @Tag("release")
    void plannedLossOfCommitsIsReportedAndAllOtherChecksHold(String setup) {
        int exit = torture.run("--seconds", "8", "--seed", "17", "--setup", setup);

        assertThat(exit).as("exit code; it said: %s", torture.err()).isZero();
        assertThat(torture.err()).contains(" lost commits as planned");
    }

    @Test
    @Tag("release")
    void switchoversOfMySqlLoseNothingAndNeedNoOperator() {
        int exit = torture.run(
                "--seconds=20", "--seed=17", "--setup=switchover", "--db=mysql", "--fault-percent=30", "--json");

        assertThat(exit).as("exit code; it said: %s", torture.err()).isZero();
        assertThat(torture.out()).containsPattern("\"switchovers\":[1-9]");
    }

    @ParameterizedTest
    @EnumSource(
            value = Setup.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = {"EMBEDDED", "SWITCHOVER"})
    @Tag("release")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void allChecksHoldAfterAMinuteWithAFreshSeed(Setup setup) {
        torture.expect(0, "--seconds", "60", "--setup", setup.toString());
    }
}
