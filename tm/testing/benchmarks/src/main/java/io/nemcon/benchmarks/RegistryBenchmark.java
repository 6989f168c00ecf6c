package io.nemcon.benchmarks;

import io.nemcon.benchmarks.coordination.Subject;
import picocli.CommandLine.Command;

/** {@code nemcon bench registry}. */
@Command(
        name = "registry",
        mixinStandardHelpOptions = true,
        description = {
            "Measures service registries: Nemcon, ZooKeeper with Curator, and etcd.",
            "",
            "Each system has three servers that force their writes to disk. Measures registration, reading 10,000"
                    + " instances from an observer, and 1,000 watchers of one service. Run nothing else meanwhile."
        })
final class RegistryBenchmark extends CoordinationBenchmark {

    RegistryBenchmark() {
        super(Subject.REGISTRY);
    }
}
