package io.nemcon.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.harness.CommandRun;
import io.nemcon.torture.planted.WovenBug;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/**
 * The crash matrix and the torture test find bugs that are woven into the product. A bug that needs a fault at one step
 * of the protocol is planted in that cell of the matrix, and one that needs load in a run with random faults.
 *
 * <p>The remaining {@link WovenBug}s need rare timing. To try them with random faults, set the system property
 * {@code torture.plants} to {@code all}, or to their names, separated by commas. {@code torture.seconds},
 * {@code torture.seeds}, {@code torture.firstSeed} and {@code torture.db} set the runs.
 */
@Timeout(value = 4, unit = TimeUnit.HOURS)
class PlantedFaultsIT {

    private static final Set<WovenBug> FOUND_SOON = EnumSet.of(
            WovenBug.DECIDES_WITHOUT_MAJORITY,
            WovenBug.PHASE_TWO_IS_SKIPPED,
            WovenBug.ROLLS_BACK_IN_PHASE_TWO,
            WovenBug.LOCK_PASSES_AT_THE_DECISION,
            WovenBug.LOCKS_ARE_NOT_LOOKED_AT,
            WovenBug.LOCK_GOES_TO_THE_LAST,
            WovenBug.LOCK_IS_GIVEN_AGAIN_BY_A_NEW_LEADER);

    @TempDir
    private Path folder;

    static Stream<WovenBug> plants() {
        String names = System.getProperty("torture.plants", "");
        return switch (names) {
            case "" -> FOUND_SOON.stream();
            case "all" -> Stream.of(WovenBug.values());
            default -> Stream.of(names.split(",", -1)).map(WovenBug::valueOf);
        };
    }

    /** This bug needs no fault, so the shortest run finds it with any seed. */
    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void aCommitThatRollsBackItsBranchIsFound() throws IOException {
        List<String> bug = List.of(WovenBug.ROLLS_BACK_IN_PHASE_TWO.jvmOption(folder));
        CommandRun torture = new CommandRun(() -> new CommandLine(new TortureCommand(bug)), "--json");

        torture.expect(1, "--setup", "embedded", "--decided-by", "group", "--seconds", "5", "--seed", "1");

        assertThat(torture.out()).as(torture.err()).containsPattern("\"toldVersusThere\":[1-9]");
    }

    /** The same cells pass without the bug in the whole matrix. */
    @ParameterizedTest
    @CsvSource({
        "PRESUMES_ABORT, CLIENT_ONE_PHASE_COMMITTED/crash/decider, all of it or nothing",
        "ENDED_SESSION_COMMITS, CLIENT_BEFORE_DECIDE/pause/app, NOTHING",
        "COMMITS_END_WITH_THEIR_SESSION, CLIENT_DECIDED/crash/app, ALL",
        "LOCK_STAYS_WITH_THE_DEAD, CLIENT_LOCK_CLAIMED/crash/holder, that mate commits",
        "COMMITS_BEFORE_DECIDE, CLIENT_BEFORE_COMMIT/crash/app, ALL",
        "IGNORES_A_NO, CLIENT_BEFORE_ROLLBACK/crash/app, all of it or nothing",
        "SILENCE_IS_A_YES, CLIENT_BEFORE_PREPARE/error/app, all of it or nothing",
        "AGENT_ABORTS_WHAT_IS_PENDING, CLIENT_ONE_PHASE_COMMITTED/crash/decider, all of it or nothing",
        "AGENT_ABORTS_WHEN_OWNER_IS_GONE, CLIENT_DECIDED/crash/app, ALL",
        "AGENT_SEES_NO_BRANCH, CLIENT_PREPARED/crash/app, nothing prepared"
    })
    @Tag("release")
    void aCellOfTheCrashMatrixFindsAPlantedBug(WovenBug plant, String cell, String violated) throws IOException {
        List<String> bug = List.of(plant.jvmOption(folder));
        CommandRun torture = new CommandRun(() -> new CommandLine(new TortureCommand(bug)));

        assertThat(torture.expect(1, "--matrix", "--cells", cell)).contains("expected " + violated);
    }

    @ParameterizedTest
    @MethodSource("plants")
    @Tag("release")
    void aPlantedBugIsFound(WovenBug plant) throws IOException {
        int seconds = Integer.getInteger("torture.seconds", 12);
        int seeds = Integer.getInteger("torture.seeds", 8);
        int firstSeed = Integer.getInteger("torture.firstSeed", 1);
        List<String> bug = List.of(plant.jvmOption(folder));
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
                    plant,
                    seed,
                    found ? "found" : "not found",
                    (System.nanoTime() - beganNs) / 1_000_000_000,
                    torture.said());
        }

        assertThat(found)
                .as("%s (%s) within %d runs of %d s", plant, plant.message(), seeds, seconds)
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
