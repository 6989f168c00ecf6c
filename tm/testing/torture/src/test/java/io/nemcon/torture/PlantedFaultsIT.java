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
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/**
 * The torture test finds bugs that are woven into the product. By default only those are planted that it finds soon.
 * The system property {@code torture.plants} selects others: {@code all}, or names of {@link WovenBug}s, separated by
 * commas. {@code torture.seconds}, {@code torture.seeds}, {@code torture.firstSeed} and {@code torture.db} set the runs.
 *
 * <p>Bugs that an agent fixes seconds later, and a session that ends too early, are not seen here: the simulation finds
 * them.
 */
@Timeout(value = 4, unit = TimeUnit.HOURS)
class PlantedFaultsIT {

    private static final Set<WovenBug> FOUND_SOON = EnumSet.of(
            WovenBug.ROLLS_BACK_IN_PHASE_TWO,
            WovenBug.LOCK_PASSES_AT_THE_DECISION,
            WovenBug.LOCKS_ARE_NOT_LOOKED_AT,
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
