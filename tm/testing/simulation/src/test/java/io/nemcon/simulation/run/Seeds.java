package io.nemcon.simulation.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.simulation.world.Scenario;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;

/** The seeds of the tests. {@code -Dnemcon.seed=N} sets the first seed, whether it is otherwise fixed or fresh. */
public final class Seeds {

    /** The first seed of the tests that give the same result in every run. */
    public static final long FIXED = Long.getLong("nemcon.seed", 1);

    /** The first seed of the release tests, which is different in every run. */
    public static final long FRESH =
            Long.getLong("nemcon.seed", ThreadLocalRandom.current().nextLong(1_000_000_000_000L));

    /** {@code -Dnemcon.seeds=N} runs N times as many random worlds. */
    private static final long FACTOR = Long.getLong("nemcon.seeds", 1);

    private Seeds() {}

    /** Asserts that these random worlds commit transactions and violate no rule. */
    static void assertNoViolation(Scenario scenario, long firstSeed, int count) {
        String option =
                scenario == Scenario.TRANSACTIONS ? "" : " --" + scenario.name().toLowerCase(Locale.ROOT);
        System.out.printf("./nemcon simulate%s --first-seed %d --seeds %d%n", option, firstSeed, count * FACTOR);
        Campaign campaign = new Campaign(scenario);
        for (long seed = firstSeed; seed < firstSeed + count * FACTOR; seed++) {
            assertThat(campaign.run(seed).violation())
                    .as("./nemcon simulate%s --seed %d --trace", option, seed)
                    .isNull();
        }
        assertThat(campaign.committed()).as("committed transactions").isGreaterThan(campaign.seeds());
    }
}
