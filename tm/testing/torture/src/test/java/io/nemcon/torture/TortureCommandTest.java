package io.nemcon.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.harness.CommandRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** What the command says before it starts anything. */
class TortureCommandTest {

    private final CommandRun torture = new CommandRun(() -> new CommandLine(new TortureCommand()));

    @Test
    void setupUnsupportedByDatabaseIsRefusedIfRequestedAndOtherwiseSkipped() {
        assertThat(torture.run("--plan", "--db", "mariadb", "--setup", "sync-standby"))
                .isEqualTo(2);
        assertThat(torture.run("--plan", "--db", "mariadb")).isZero();
        assertThat(torture.err()).contains("The set-up sync-standby is left out: it needs PostgreSQL.");
    }

    @Test
    void planIncludesFaultsOfEveryRequestedSetup() {
        String plan = torture.expect(
                0, "--plan", "--db", "mysql", "--setup", "switchover,async-standby,restore", "--seconds", "360");

        assertThat(plan).contains("switchover       bank-a", "switchover       bank-b");
        assertThat(plan).contains("laggingStandbyPromoted", "backupRestored");
    }

    @Test
    void sameSeedPrintsSamePlan() {
        assertThat(torture.run("--plan", "--seed", "5")).isZero();
        String first = torture.out();
        assertThat(torture.run("--plan", "--seed", "5")).isZero();

        assertThat(torture.out()).isEqualTo(first);
        assertThat(first.lines()).hasSizeGreaterThan(10).allMatch(line -> line.startsWith("at "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"4", "86401"})
    void secondsOutOfRangeAreUsageError(String seconds) {
        assertThat(torture.run("--seconds", seconds)).isEqualTo(2);

        assertThat(torture.err()).contains("--seconds takes 5 to 86400, not " + seconds);
    }

    @Test
    void helpExplainsSeedAndExitCodes() {
        assertThat(torture.run("--help")).isZero();

        assertThat(torture.out()).contains("same plan of faults").contains("Exit codes:");
    }

    @Test
    void listShowsMatrixCellsForExtraParticipant() {
        assertThat(torture.expect(0, "--matrix", "--beside", "messages", "--list")
                        .lines())
                .contains("CLIENT_PREPARED/crash/broker/auto", "39 cells");
    }

    @Test
    void invalidExtraParticipantOptionsAreUsageErrors() {
        assertThat(torture.expect(2, "--matrix", "--beside", "xa", "--cells", "NOWHERE"))
                .contains("no cell name matches NOWHERE");
        assertThat(torture.expect(2, "--matrix", "--beside", "pigeons")).contains("'pigeons'");
        assertThat(torture.expect(2, "--beside", "xa")).contains("--beside takes --matrix, too");
        assertThat(torture.expect(2, "--matrix", "--beside", "xa", "--db", "mysql"))
                .contains("PostgreSQL only");
    }

    @Test
    void listShowsMatrixCellsAndReasonsForOmittedOnes() {
        assertThat(torture.run("--matrix", "--list")).isZero();

        assertThat(torture.out().lines())
                .contains("CLIENT_PREPARED/crash/app")
                .anyMatch(line -> line.startsWith("no cell: NODE_BEFORE_PROPOSE/follower: "));
    }

    @Test
    void patternThatMatchesNoCellIsUsageError() {
        assertThat(torture.run("--matrix", "--cells", "NOWHERE")).isEqualTo(2);

        assertThat(torture.err()).contains("NOWHERE");
    }

    @Test
    void anEmbeddedLedgerHasOnlyTheCellsOfOneProcess() {
        assertThat(torture.expect(0, "--matrix", "--setup", "embedded", "--list")
                        .lines())
                .contains("CLIENT_DECIDED/crash/app", "NODE_APPLIED/crash/leader", "AGENT_COMMITTED/crash/decider")
                .noneMatch(line -> line.matches(".*(RAFT|/pause/|/follower|/joined).*"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--matrix --list --setup restore",
                "--matrix --list --setup embedded --beside xa",
                "--plan --setup switchover",
                "--plan --fault-percent 101",
                "--plan --setup plain,restore --seconds 60",
                "--plan --setup embedded --http-port 7670"
            })
    void aSetupThatDoesNotFitTheOtherOptionsIsAUsageError(String arguments) {
        torture.expect(2, arguments.split(" ", -1));
    }
}
