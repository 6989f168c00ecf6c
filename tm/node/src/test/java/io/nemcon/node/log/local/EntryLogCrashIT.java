package io.nemcon.node.log.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Crashes and power cuts at any point of a node's log: it is as before the last change, or as after it. */
class EntryLogCrashIT {

    private static final int SEEDS = Integer.getInteger("nemcon.seeds", 1) * 300;

    private static final int FIRST_SEED = Integer.getInteger("nemcon.seed", 0);

    @Test
    void powerLossAtAnyDiskOperationLosesNoEntry() {
        RestartedEntryLog counted = new RestartedEntryLog(new Random(1));
        counted.live(25);
        int before = counted.disk.steps();
        counted.live(25);
        int steps = counted.disk.steps() - before;
        for (int step = 1; step <= steps; step++) {
            for (int seed = 0; seed < 3; seed++) {
                RestartedEntryLog lives = new RestartedEntryLog(new Random(seed));
                lives.live(25);
                lives.liveUntilStep(step, 25);
                lives.cutPower();
                lives.live(5);
                lives.live(0);
                assertThat(lives.opened()).as("step %s seed %s", step, seed).isGreaterThanOrEqualTo(3);
            }
        }
    }

    @Test
    void logOpensAfterPowerLossAtAnyStepOfItsCreation() {
        for (int step = 1; step <= 30; step++) {
            RestartedEntryLog lives = new RestartedEntryLog(new Random(step));
            lives.liveUntilStep(step, 1);
            lives.cutPower();
            lives.live(2);
            lives.live(0);
            assertThat(lives.opened()).as("step %s", step).isGreaterThanOrEqualTo(2);
        }
    }

    @Test
    void noEntryIsLostOverManyRestartsWithRandomFaults() {
        for (int seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            runSeed(seed, lives -> {});
        }
    }

    /** The bug is planted in the disk, which is the same for whoever is above it. */
    @Test
    void crashTestDetectsLogThatSkipsFsync() {
        for (int seed = 0; seed < SEEDS; seed++) {
            int now = seed;
            AssertionError caught = catchThrowableOfType(
                    AssertionError.class,
                    () -> runSeed(now, lives -> lives.disk.lieAboutForcesOf(name -> name.endsWith(".segment"))));
            if (caught != null) {
                return;
            }
        }
        throw new AssertionError("no seed saw that entries were lost");
    }

    private static void runSeed(int seed, Consumer<RestartedEntryLog> plant) {
        Random random = new Random(seed);
        RestartedEntryLog lives = new RestartedEntryLog(random);
        plant.accept(lives);
        try {
            for (int incarnation = 0; incarnation < 8; incarnation++) {
                if (random.nextBoolean()) {
                    lives.live(random.nextInt(40));
                } else {
                    lives.liveUntilStep(1 + random.nextInt(60), 40);
                }
                if (random.nextInt(3) > 0) {
                    lives.cutPower();
                }
            }
            lives.live(0);
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("repeat it with -Dnemcon.seed=" + seed + ": " + e.getMessage(), e);
        }
    }
}
