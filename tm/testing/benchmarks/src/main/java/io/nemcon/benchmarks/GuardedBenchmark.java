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
            "Takes about 15 minutes with the defaults. Run nothing else meanwhile."
        })
final class GuardedBenchmark extends TransactionBenchmark {

    GuardedBenchmark() {
        super(SystemName.guardedAndNot());
    }

    @Override
    boolean databasesCanDecide() {
        return true;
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
