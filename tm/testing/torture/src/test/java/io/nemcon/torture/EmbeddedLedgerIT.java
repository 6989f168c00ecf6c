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

/** The torture test and the crash matrix for a single application that restarts on the folder of its ledger. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class EmbeddedLedgerIT {

    private final CommandRun torture =
            new CommandRun(() -> new CommandLine(new TortureCommand()), "--setup", "embedded", "--json");

    @Test
    void allChecksHoldAfterSomeSecondsOfFaults() {
        torture.expect(0, "--seconds", "10", "--seed", "17", "--decided-by", "group");

        assertThat(torture.out()).containsPattern("\"app(Stall)?Kill\":[1-9]");
    }

    @Test
    @Tag("release")
    void aCrashInTheCommitInTheLedgerOrInTheRecoveryIsRecovered() {
        String cells = String.join(
                "|",
                "CLIENT_BEFORE_DECIDE/crash/holder",
                "NODE_APPLIED/crash/leader",
                "AGENT_COMMITTED/crash/app",
                "CLIENT_ONE_PHASE_COMMITTED/crash/decider");

        torture.expect(0, "--matrix", "--cells", cells);

        assertThat(torture.out()).startsWith("{\"cells\":4,\"passed\":4,");
    }

    @ParameterizedTest
    @CsvSource({"two-phase, group", "two-phase, auto", "undo, group", "undo, auto"})
    @Tag("release")
    void allChecksHoldAfterAWholeRoundWithAFreshSeed(String mode, String decidedBy) {
        torture.expect(0, "--seconds", "120", "--mode", mode, "--decided-by", decidedBy);
    }
}
