package io.nemcon.xa.generated;

import java.util.List;
import java.util.stream.Stream;

/**
 * A set-up, and the seed and number of the transactions that run on it one after the other.
 *
 * @param sweeps whether the {@link Sweep} comes before the random transactions
 */
record Series(Setup setup, long seed, int length, boolean sweeps) {

    static Series draw(String setups, long seed, int length, boolean sweeps) {
        return new Series(Setup.draw(seed, setups), seed, length, sweeps);
    }

    List<Plan> plans() {
        // The complement keeps these choices independent of those that have drawn the set-up.
        Choices choose = new Choices(~seed);
        return Stream.concat(
                        sweeps ? Sweep.plans(setup) : Stream.empty(), Stream.generate(() -> Plan.draw(choose, setup)))
                .limit(length)
                .toList();
    }

    /** Returns the options that repeat it up to a transaction, counted from 1. */
    String options(int transaction) {
        return "-Dnemcon.setups=" + setup + " -Dnemcon.seed=" + seed + " -Dnemcon.transactions=" + transaction
                + (sweeps ? " -Dnemcon.sweep=true" : "");
    }
}
