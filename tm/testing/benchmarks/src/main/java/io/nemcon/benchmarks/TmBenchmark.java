package io.nemcon.benchmarks;

import io.nemcon.benchmarks.result.BenchResult;
import io.nemcon.benchmarks.system.SystemName;
import io.nemcon.harness.Teardown;
import java.nio.file.Path;
import picocli.CommandLine.Command;

/** {@code nemcon bench tm}. */
@Command(
        name = "tm",
        mixinStandardHelpOptions = true,
        description = {
            "Measures transactions without databases: begin, enlist two resources that do nothing, commit.",
            "",
            "Takes about 12 minutes with the defaults. Run nothing else meanwhile."
        })
final class TmBenchmark extends TransactionBenchmark {

    TmBenchmark() {
        super(SystemName.managers());
    }

    @Override
    BenchResult measure(Path scratch, Teardown teardown) throws Exception {
        return result(measure("tm", null, scratch), scratch);
    }
}
