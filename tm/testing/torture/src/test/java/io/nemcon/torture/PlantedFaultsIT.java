package io.nemcon.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.harness.CommandRun;
import io.nemcon.torture.planted.WovenBug;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/**
 * The crash matrix and the torture test find bugs that are woven into the product. A bug that needs a fault at one step
 * of the protocol is planted in that cell of the matrix, and one that needs load in a run with random faults.
 *
 * <p>Every {@link WovenBug} runs in one of the two ways. Bugs that need timing which real processes cannot be made to
 * show are planted in the simulation instead. The system properties {@code torture.seconds}, {@code torture.seeds},
 * {@code torture.firstSeed} and {@code torture.db} set the runs with random faults.
 */
@Timeout(value = 4, unit = TimeUnit.HOURS)
class PlantedFaultsIT {

    /** The cell of the crash matrix that finds a bug, and the expectation that the bug violates there. */
    record Scenario(WovenBug bug, String cell, String violated) {}

    /**
     * The application dies after the decision, and then the active agent. Otherwise that agent would finish the commit
     * before the application's session has ended.
     */
    private static final String RECOVERY_AFTER_SESSION_END = "AGENT_BEFORE_COMMIT/crash/agent";

    @TempDir
    private Path folder;

    static Stream<Scenario> matrixScenarios() {
        return Stream.of(
                new Scenario(
                        WovenBug.UNDECIDED_REPORTED_AS_ABORTED,
                        "CLIENT_ONE_PHASE_COMMITTED/crash/decider",
                        "all of it or nothing"),
                new Scenario(WovenBug.ENDED_SESSION_MAY_STILL_COMMIT, "CLIENT_BEFORE_DECIDE/pause/app", "NOTHING"),
                new Scenario(WovenBug.COMMITS_FORGOTTEN_AT_SESSION_END, RECOVERY_AFTER_SESSION_END, "ALL"),
                new Scenario(
                        WovenBug.ENDED_SESSION_KEEPS_LOCKS, "CLIENT_LOCK_CLAIMED/crash/holder", "that mate commits"),
                new Scenario(WovenBug.COMMITS_BEFORE_DECISION_IS_LOGGED, "CLIENT_BEFORE_COMMIT/crash/app", "ALL"),
                new Scenario(
                        WovenBug.REFUSED_PREPARE_IGNORED, "CLIENT_BEFORE_ROLLBACK/crash/app", "all of it or nothing"),
                new Scenario(
                        WovenBug.UNANSWERED_PREPARE_COUNTS_AS_YES,
                        "CLIENT_BEFORE_PREPARE/error/app",
                        "all of it or nothing"),
                new Scenario(
                        WovenBug.AGENT_ROLLS_BACK_UNDECIDED_BRANCHES,
                        "CLIENT_ONE_PHASE_COMMITTED/crash/decider",
                        "all of it or nothing"),
                new Scenario(WovenBug.AGENT_ROLLS_BACK_ALL_BRANCHES_OF_DEAD_APP, RECOVERY_AFTER_SESSION_END, "ALL"),
                new Scenario(
                        WovenBug.RECOVERY_SCAN_FINDS_NO_BRANCHES, "CLIENT_PREPARED/crash/app", "nothing prepared"));
    }

    static Stream<WovenBug> bugsWithoutACell() {
        return Stream.of(WovenBug.values())
                .filter(bug -> matrixScenarios().noneMatch(scenario -> scenario.bug() == bug));
    }

    /** This bug needs no fault, so the shortest run finds it with any seed. */
    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    @Tag("release")
    void aCommitThatRollsBackItsBranchIsFound() throws IOException {
        List<String> bug = List.of(WovenBug.ROLLS_BACK_IN_PHASE_TWO.jvmOption(folder));
        CommandRun torture = new CommandRun(() -> new CommandLine(new TortureCommand(bug)), "--json");

        torture.expect(1, "--setup", "embedded", "--decided-by", "group", "--seconds", "5", "--seed", "1");

        assertThat(torture.out()).as(torture.err()).containsPattern("\"toldVersusThere\":[1-9]");
    }

    /** The same cells pass without the bug in the whole matrix. */
    @ParameterizedTest
    @MethodSource("matrixScenarios")
    @Tag("release")
    void aCellOfTheCrashMatrixFindsAPlantedBug(Scenario scenario) throws IOException {
        List<String> bug = List.of(scenario.bug().jvmOption(folder));
        CommandRun torture = new CommandRun(() -> new CommandLine(new TortureCommand(bug)));

        assertThat(torture.expect(1, "--matrix", "--cells", scenario.cell()))
                .contains("expected " + scenario.violated());
    }

    @ParameterizedTest
    @MethodSource("bugsWithoutACell")
    @Tag("release")
    void aPlantedBugIsFound(WovenBug plantedBug) throws IOException {
        int seconds = Integer.getInteger("torture.seconds", 12);
        int seeds = Integer.getInteger("torture.seeds", 8);
        int firstSeed = Integer.getInteger("torture.firstSeed", 1);
        List<String> bug = List.of(plantedBug.jvmOption(folder));
        CommandRun torture = new CommandRun(
                () -> new CommandLine(new TortureCommand(bug)),
                "--json",
                "--setup",
                "plain",
                "--decided-by",
                "group",
                "--db",
                System.getProperty("torture.db", "postgres"));
        boolean found = false;
        for (int seed = firstSeed; seed < firstSeed + seeds && !found; seed++) {
            long beganNs = System.nanoTime();
            int exit = torture.run("--seconds", Integer.toString(seconds), "--seed", Integer.toString(seed));
            found = sees(exit, torture);
            System.out.printf(
                    "%s with seed %d: %s after %d s%n%s%n",
                    plantedBug,
                    seed,
                    found ? "found" : "not found",
                    (System.nanoTime() - beganNs) / 1_000_000_000,
                    torture.said());
        }

        assertThat(found)
                .as("%s (%s) within %d runs of %d s", plantedBug, plantedBug.description(), seeds, seconds)
                .isTrue();
    }

    /**
     * A run that could not commit anything, or broke off for any reason but a process that gave up, has seen nothing.
     */
    private static boolean sees(int exit, CommandRun torture) {
        boolean judged =
                torture.out().contains("\"ok\":false") && !torture.out().contains("\"committed\":0,");
        boolean gaveUp = torture.err().contains(Torture.ENDED_BY_ITSELF);
        return exit != 0 && (judged || gaveUp);
    }
}
