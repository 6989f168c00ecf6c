package io.nemcon.benchmarks;

import io.nemcon.benchmarks.coordination.Subject;
import io.nemcon.benchmarks.flood.FloodRun;
import io.nemcon.benchmarks.result.BenchResult;
import io.nemcon.benchmarks.result.Row;
import io.nemcon.harness.Teardown;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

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

    @Option(
            names = "--flood",
            description =
                    "Instead, measure transfers between two PostgreSQL databases beside clients that flood the tree,"
                            + " and without them, in turns of one second. Uses 8 threads, and takes about three minutes.")
    private boolean flood;

    ZooKeeperBenchmark() {
        super(Subject.ZOOKEEPER);
    }

    @Override
    BenchResult measure(Path scratch, Teardown teardown) throws Exception {
        if (!flood) {
            return super.measure(scratch, teardown);
        }
        List<Row> turns = new FloodRun(options(), jvm(), this::say).measure(scratch, teardown);
        return BenchResult.ofRounds(
                turns,
                null,
                MachineFacts.of(scratch, MachineFacts.GUARDED),
                options().inWords());
    }
}
