package io.nemcon.benchmarks;

import io.nemcon.benchmarks.bank.BankServers;
import io.nemcon.benchmarks.failover.FailoverRun;
import io.nemcon.benchmarks.result.BenchResult;
import io.nemcon.benchmarks.result.FailoverRow;
import io.nemcon.benchmarks.system.SystemName;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.group.GroupLaunch;
import io.nemcon.harness.group.TmGroup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code nemcon bench failover}. */
@Command(
        name = "failover",
        mixinStandardHelpOptions = true,
        description = {
            "Measures how long commits wait when the leader is killed with SIGKILL.",
            "",
            "An application moves money between two PostgreSQL servers: first the group decides its transactions, then"
                    + " one of the databases. The group has three nodes with the default timeouts. Takes five to ten"
                    + " minutes with the defaults."
        })
final class FailoverBenchmark extends Benchmark {

    private static final int NODES = 3;
    private static final int THREADS = 2;
    private static final int CONNECTIONS = 20;
    private static final Duration CALM = Duration.ofSeconds(1);

    @Option(
            names = "--kills",
            paramLabel = "N",
            defaultValue = "30",
            description = "How often a leader is killed in each of the two cases (default ${DEFAULT-VALUE}).")
    private int kills;

    @Override
    void check() {
        require(kills >= 1, "--kills is at least 1");
    }

    @Override
    BenchResult measure(Path scratch, Teardown teardown) throws Exception {
        say("Starting two PostgreSQL servers and " + NODES + " nodes, in " + scratch + " ...");
        BankServers servers =
                BankServers.start(DatabaseKind.POSTGRESQL, scratch, CONNECTIONS, Duration.ZERO, false, teardown);
        GroupLaunch launch = GroupLaunch.of(NODES).with(isShort() ? JvmLaunch.SMALL : JvmLaunch.NODE);
        TmGroup group = teardown.add(TmGroup.start(scratch, launch));
        FailoverRun run = new FailoverRun(servers, group, THREADS, CALM, scratch, this::say);
        List<FailoverRow> rows = new ArrayList<>();
        for (SystemName system : List.of(SystemName.NEMCON_3NODES_GROUP, SystemName.NEMCON_3NODES)) {
            rows.add(run.run(system, isShort() ? 1 : kills));
        }
        return BenchResult.ofFailovers(rows, MachineFacts.of(scratch, MachineFacts.TRANSACTIONS));
    }
}
