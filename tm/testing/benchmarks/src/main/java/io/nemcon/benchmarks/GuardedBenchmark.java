package io.nemcon.benchmarks;

import io.nemcon.benchmarks.bank.BankServers;
import io.nemcon.benchmarks.result.BenchResult;
import io.nemcon.benchmarks.system.SystemName;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.DatabaseKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code nemcon bench guarded}. */
@Command(
        name = "guarded",
        mixinStandardHelpOptions = true,
        description = {
            "Measures transactions over two PostgreSQL servers that depend on a lock, beside some that do not.",
            "",
            "Takes about 12 minutes with the defaults. Run nothing else meanwhile."
        })
final class GuardedBenchmark extends TransactionBenchmark {

    /** A group's JVMs get little to do each, so that it takes them longer to compile what they do. */
    private static final int WARMUP = 90;

    GuardedBenchmark() {
        super(SystemName.guardedAndNot(), WARMUP);
    }

    @Override
    Map<String, String> releases() {
        return MachineFacts.GUARDED;
    }

    @Override
    BenchResult measure(Path scratch, Teardown teardown) throws Exception {
        BankServers servers = startServers(DatabaseKind.POSTGRESQL, scratch, Duration.ZERO, false, teardown);
        return result(measure("guarded", servers, scratch), scratch);
    }
}
