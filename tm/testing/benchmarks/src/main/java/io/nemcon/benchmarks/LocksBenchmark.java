package io.nemcon.benchmarks;

import io.nemcon.benchmarks.coordination.Subject;
import picocli.CommandLine.Command;

/** {@code nemcon bench locks}. */
@Command(
        name = "locks",
        mixinStandardHelpOptions = true,
        description = {
            "Measures distributed locks: Nemcon, ZooKeeper with Curator, and etcd.",
            "",
            "Each system has three servers that force their writes to disk. Measures free locks, one lock that 16"
                    + " threads wait for, and locks whose holder's session ends. Run nothing else meanwhile."
        })
final class LocksBenchmark extends CoordinationBenchmark {

    LocksBenchmark() {
        super(Subject.LOCKS);
    }
}
