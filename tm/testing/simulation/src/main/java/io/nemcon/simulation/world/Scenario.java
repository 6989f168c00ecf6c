package io.nemcon.simulation.world;

import io.nemcon.simulation.fault.FaultSchedule;
import java.util.SplittableRandom;

/** The kinds of worlds. Each has its own series of seeds. */
public enum Scenario {
    /** Applications use everything but the tree. */
    TRANSACTIONS,

    /** Nodes also run the tree of ZooKeeper's clients. Applications write to it, and its locks guard their commits. */
    TREE;

    Plan plan(SplittableRandom random) {
        return this == TREE ? Plan.withTree(random) : Plan.of(random);
    }

    FaultSchedule faults(SplittableRandom random, long untilNs) {
        return this == TREE ? FaultSchedule.withTree(random, untilNs) : FaultSchedule.of(random, untilNs);
    }
}
