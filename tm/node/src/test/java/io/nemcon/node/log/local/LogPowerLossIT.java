package io.nemcon.node.log.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Crashes and power cuts at any point: nothing acknowledged is lost, nothing comes back twice or out of order.
 */
class LogPowerLossIT {

    private static final int SEEDS = 400;

    @Test
    void powerLossAtAnyDiskOperationLosesNoAcknowledgedEntry() {
        int steps = stepsOfTwoLives();
        for (int step = 1; step <= steps; step++) {
            for (int seed = 0; seed < 4; seed++) {
                RestartedLog lives = new RestartedLog(new Random(seed));
                lives.live(12);
                lives.liveUntilStep(step, 12);
                lives.cutPower();
                lives.live(3);
                lives.live(0);
                assertThat(lives.opened()).as("step %s seed %s", step, seed).isGreaterThanOrEqualTo(3);
            }
        }
    }

    @Test
    void logOpensAfterPowerLossAtAnyStepOfItsCreation() {
        for (int step = 1; step <= 30; step++) {
            RestartedLog lives = new RestartedLog(new Random(step));
            lives.liveUntilStep(step, 1);
            lives.cutPower();
            lives.live(2);
            lives.live(0);
            assertThat(lives.opened()).as("step %s", step).isGreaterThanOrEqualTo(2);
        }
    }

    @Test
    void noAcknowledgedEntryIsLostOverManyRestartsWithRandomFaults() {
        for (int seed = 0; seed < SEEDS; seed++) {
            runSeed(seed, lives -> {});
        }
    }

    /** The bug is planted in the disk, which is the same for whoever is above it. */
    @Test
    void crashTestDetectsLogThatAcknowledgesBeforeFsync() {
        for (int seed = 0; seed < SEEDS; seed++) {
            int now = seed;
            AssertionError caught = catchThrowableOfType(
                    AssertionError.class,
                    () -> runSeed(now, lives -> lives.disk.lieAboutForcesOf(name -> name.endsWith(".segment"))));
            if (caught != null && String.valueOf(caught.getMessage()).contains("nothing acknowledged is lost")) {
                return;
            }
        }
        throw new AssertionError("no seed saw that acknowledged entries were lost");
    }

    private static void runSeed(int seed, Consumer<RestartedLog> plant) {
        Random random = new Random(seed);
        RestartedLog lives = new RestartedLog(random);
        plant.accept(lives);
        try {
            for (int incarnation = 0; incarnation < 8; incarnation++) {
                liveSomehow(lives, random);
            }
            lives.disk.usable(Long.MAX_VALUE);
            lives.disk.failForcesOf(name -> false);
            int opened = lives.opened();
            lives.live(1);
            assertThat(lives.opened()).as("a healthy disk opens").isEqualTo(opened + 1);
        } catch (AssertionError e) {
            throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
        }
    }

    private static void liveSomehow(RestartedLog lives, Random random) {
        lives.disk.usable(random.nextInt(4) == 0 ? random.nextInt(20_000) : Long.MAX_VALUE);
        int sparing = 1 + random.nextInt(20);
        boolean failing = random.nextInt(4) == 0;
        int[] forces = {0};
        lives.disk.failForcesOf(name -> failing && ++forces[0] >= sparing);
        if (random.nextInt(3) > 0) {
            lives.liveUntilStep(1 + random.nextInt(60), 10);
        } else {
            lives.live(random.nextInt(10));
        }
        if (random.nextBoolean()) {
            lives.cutPower();
        }
    }

    private static int stepsOfTwoLives() {
        RestartedLog lives = new RestartedLog(new Random(0));
        lives.live(12);
        int before = lives.disk.steps();
        lives.live(12);
        return lives.disk.steps() - before + 5;
    }
}
