package io.nemcon.benchmarks;

import io.nemcon.benchmarks.bank.BankServers;
import io.nemcon.benchmarks.load.ContendedMain;
import io.nemcon.benchmarks.load.LoadConfig;
import io.nemcon.benchmarks.load.LoadOptions;
import io.nemcon.benchmarks.load.MeasuringProcess;
import io.nemcon.benchmarks.result.BenchResult;
import io.nemcon.benchmarks.result.Figure;
import io.nemcon.benchmarks.result.Row;
import io.nemcon.benchmarks.system.SystemName;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.group.TmGroup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code nemcon bench contended}. */
@Command(
        name = "contended",
        mixinStandardHelpOptions = true,
        description = {
            "Counts the commits of transfers in both directions between a few accounts in two PostgreSQL servers.",
            "",
            "Such transfers deadlock across the databases. Failed ones are retried, and every system has its default"
                    + " timeouts. Takes about 10 minutes with the defaults."
        })
final class ContendedBenchmark extends Benchmark {

    private static final String WORKLOAD = "contended";
    private static final int NODES = 3;
    private static final int SPARE_CONNECTIONS = 8;
    private static final int SHORT_SECONDS = 3;

    @Option(
            names = "--systems",
            split = ",",
            paramLabel = "NAME",
            description =
                    "Systems to measure, comma-separated (default: Nemcon with and without a group, Narayana and Atomikos).")
    private List<SystemName> systems = List.of(
            SystemName.NEMCON_EMBEDDED, SystemName.NEMCON_3NODES, SystemName.NARAYANA_ARTEMIS, SystemName.ATOMIKOS);

    @Option(
            names = "--threads",
            paramLabel = "N",
            defaultValue = "16",
            description = "Threads (default ${DEFAULT-VALUE}).")
    private int threads;

    @Option(
            names = "--accounts",
            paramLabel = "N",
            defaultValue = "20",
            description = "Accounts, half of them in each database (default ${DEFAULT-VALUE}).")
    private int accounts;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "130",
            description = "Seconds for each system; a transaction's timeout is up to 60 (default ${DEFAULT-VALUE}).")
    private int seconds;

    @Override
    void check() {
        requireThreads(List.of(threads));
        require(seconds >= 1, "--seconds is at least 1");
        require(
                accounts >= 2 && accounts <= BankServers.ACCOUNTS && accounts % 2 == 0,
                "--accounts is an even number from 2 to " + BankServers.ACCOUNTS);
        systems.forEach(system ->
                require(SystemName.managers().contains(system), system + " has nothing to measure in this workload"));
    }

    @Override
    BenchResult measure(Path scratch, Teardown teardown) throws Exception {
        LoadOptions options = new LoadOptions(List.of(threads), 1, 0, isShort() ? SHORT_SECONDS : seconds);
        List<Row> rows = new ArrayList<>();
        SpeedBenchmark.round(1, systems, scratch, (system, own) -> {
            say("Running " + system + " for " + options.seconds() + " s ...");
            long commits = count(system, options, own);
            say(system + " committed " + commits + " transfers.");
            rows.add(new Row(
                    WORKLOAD,
                    system.toString(),
                    threads,
                    Map.of(Figure.opsPerSec, (double) commits / options.seconds())));
        });
        return BenchResult.ofRounds(rows, null, MachineFacts.of(scratch, MachineFacts.TRANSACTIONS), options.inWords());
    }

    /** Each system gets new servers, because it is stopped in the middle of its transactions. */
    private long count(SystemName system, LoadOptions options, Path own) throws Exception {
        try (Teardown teardown = new Teardown()) {
            BankServers servers = BankServers.start(
                    DatabaseKind.POSTGRESQL, own, threads + SPARE_CONNECTIONS, Duration.ZERO, false, teardown);
            TmGroup group = system.needsGroup() ? teardown.add(TmGroup.start(own, NODES, JvmLaunch.SMALL)) : null;
            LoadConfig config = new LoadConfig(
                    WORKLOAD,
                    system,
                    options,
                    own.resolve("log"),
                    group == null ? null : group.endpoints(),
                    List.of(),
                    servers.hot(accounts / 2).bank().withoutLockTimeout());
            return ContendedMain.count(config, own, MeasuringProcess.QUICK_JVM);
        }
    }
}
