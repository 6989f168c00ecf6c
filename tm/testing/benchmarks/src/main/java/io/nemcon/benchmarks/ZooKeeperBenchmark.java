package io.nemcon.benchmarks;

import io.nemcon.benchmarks.coordination.Subject;
import picocli.CommandLine.Command;

/** {@code nemcon bench zookeeper}. */
@Command(
        name = "zookeeper",
        mixinStandardHelpOptions = true,
        description = {
            "Measures the same Curator clients against three ZooKeeper servers and three Nemcon nodes.",
            "",
            "Both force their writes to disk. Measures create, setData, getData and getChildren with a session for each"
                    + " thread, the hand-over of a lock, 1,000 watchers, and the memory of 100,000 nodes. Run nothing else"
                    + " meanwhile."
        })
final class ZooKeeperBenchmark extends CoordinationBenchmark {

    ZooKeeperBenchmark() {
        super(Subject.ZOOKEEPER);
    }
}
