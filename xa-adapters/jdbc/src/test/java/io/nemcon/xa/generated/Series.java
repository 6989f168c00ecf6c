package io.nemcon.xa.generated;

import java.util.List;
import java.util.stream.Stream;

/** A set-up, and the seed and number of the transactions that run on it one after the other. */
record Series(Setup setup, long seed, int length) {

    static Series draw(String setups, long seed, int length) {
        return new Series(Setup.draw(seed, setups), seed, length);
    }

    List<Plan> plans() {
        // The complement keeps these choices independent of those that have drawn the set-up.
        Choices choose = new Choices(~seed);
        return Stream.generate(() -> Plan.draw(choose, setup)).limit(length).toList();
    }

    /** Returns the options that repeat it up to a transaction, counted from 1. */
    String options(int transaction) {
        return "-Dnemcon.setups=" + setup + " -Dnemcon.seed=" + seed + " -Dnemcon.transactions=" + transaction;
    }
}
