package io.nemcon.benchmarks;

import io.nemcon.benchmarks.bank.BankServers;
import io.nemcon.benchmarks.result.BenchResult;
import io.nemcon.benchmarks.system.SystemName;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.DatabaseKind;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;

/** {@code nemcon bench mysql}. */
@Command(
        name = "mysql",
        mixinStandardHelpOptions = true,
        description = {
            "Measures transactions over two MySQL servers: one UPDATE in each, with the binary log forced to disk.",
            "",
            "Set NEMCON_MYSQL to the folder of an installed server, and NEMCON_CLASSPATH to the jar of Connector/J."
                    + " Takes about 12 minutes with the defaults. Run nothing else meanwhile."
        })
final class MySqlBenchmark extends TransactionBenchmark {

    MySqlBenchmark() {
        super(SystemName.managers());
    }

    @Override
    BenchResult measure(Path scratch, Teardown teardown) throws Exception {
        BankServers servers = startServers(DatabaseKind.MYSQL, scratch, Duration.ZERO, false, teardown);
        return result(measure("mysql", servers, scratch), scratch);
    }
}
