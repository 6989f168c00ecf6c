package io.nemcon.torture.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * A part of a run, with processes and databases of its own. Immutable. A run of one round with these values repeats it.
 *
 * @param groupDecides whether the group decides all transactions, unless the command line says who does
 */
public record Round(long seed, int seconds, Setup setup, boolean groupDecides) {

    /** Limit for the length of a round. It bounds the history that is checked at once. */
    public static final int SECONDS_MAX = 120;

    private static final int SEEDS = 1_000_000;

    /** In one of this many rounds with PgBouncer, apps may reach it through a pool of their own. */
    private static final int OWN_POOL_ONE_IN = 2;

    /**
     * Divides a run into rounds of equal length. The set-ups take turns in an order that the seed determines, and each
     * has the other way of deciding when its turn comes again. A database that cannot prepare always decides. The first
     * round has the seed of the run.
     */
    public static List<Round> draw(long seed, int seconds, int secondsMax, List<Setup> setups) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        List<Setup> order = new ArrayList<>(setups);
        Collections.shuffle(order, random);
        int firstWay = random.nextInt(2);
        int count = (seconds + secondsMax - 1) / secondsMax;
        List<Round> rounds = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int place = i % order.size();
            rounds.add(new Round(
                    i == 0 ? seed : random.nextInt(SEEDS),
                    seconds / count + (i < seconds % count ? 1 : 0),
                    order.get(place),
                    order.get(place) != Setup.OWN_DATA_SOURCE && (firstWay + place + i / order.size()) % 2 == 0));
        }
        return rounds;
    }

    public ProcessNames cast() {
        return switch (setup) {
            case THREE_DATABASES -> ProcessNames.withThreeDatabases();
            case EMBEDDED -> ProcessNames.embedded();
            default -> ProcessNames.usual();
        };
    }

    /** Returns the name of the database that the set-up concerns, which is one of the first {@code candidates}. */
    public String subject(int candidates) {
        return cast().databases().get(new SplittableRandom(~seed).nextInt(candidates));
    }

    /** Whether apps give Nemcon a pool of their own for the subject. */
    public boolean hasOwnDataSource() {
        return setup == Setup.OWN_DATA_SOURCE || (setup.hasPooler() && seed % OWN_POOL_ONE_IN == 0);
    }

    public FaultPlan plan(String subject) {
        return FaultPlan.draw(seed, seconds * 1_000L, cast(), setup, subject);
    }
}
