package io.nemcon.benchmarks;

import io.nemcon.benchmarks.bank.BankServers;
import io.nemcon.benchmarks.load.LoadFigures;
import io.nemcon.benchmarks.load.LoadOptions;
import io.nemcon.benchmarks.result.BenchResult;
import io.nemcon.benchmarks.result.Figure;
import io.nemcon.benchmarks.result.Row;
import io.nemcon.benchmarks.system.SystemName;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.DatabaseKind;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Base class of the benchmarks of transactions. */
abstract class TransactionBenchmark extends SpeedBenchmark {

    private static final int USUAL_WARMUP = 45;

    /** The application and three servers share the cores while they compile, so they warm up that many times as long. */
    private static final int JVMS_WITH_SERVERS = 4;

    private static final int COUNTING_SECONDS = 2;
    private static final int COUNTING_WARMUP_MAX = 5;

    /** For recovery and agents, beside a pool's spare ones. */
    private static final int SPARE_CONNECTIONS = 8;

    private final List<SystemName> all;

    @Option(
            names = "--systems",
            split = ",",
            paramLabel = "NAME",
            description = "Systems to measure, comma-separated (default: all).")
    private @Nullable List<SystemName> systems;

    @Option(
            names = "--no-forces",
            description = "Do not count forced writes. Counting them takes one more run of each system, under strace.")
    private boolean noForces;

    /** @param all systems that have something to measure here */
    TransactionBenchmark(List<SystemName> all) {
        this(all, USUAL_WARMUP);
    }

    /** @param warmup seconds, if no others are asked for */
    TransactionBenchmark(List<SystemName> all, int warmup) {
        super(warmup);
        this.all = all;
    }

    @Override
    void check() {
        super.check();
        systems().forEach(system -> require(all.contains(system), system + " has nothing to measure in this workload"));
    }

    private List<SystemName> systems() {
        return systems == null ? all : systems;
    }

    /** The system that is measured in place of one that was chosen. */
    SystemName variant(SystemName chosen) {
        return chosen;
    }

    /** Whether this workload's databases can be a last resource, so that the nodes of a group have next to no work. */
    boolean databasesCanDecide() {
        return false;
    }

    private boolean usesServers(SystemName system) {
        return system == SystemName.NEMCON_3NODES
                ? !databasesCanDecide()
                : system.needsGroup() || system.needsZooKeeper();
    }

    /** The releases that its result names, see {@link MachineFacts}. */
    Map<String, String> releases() {
        return MachineFacts.TRANSACTIONS;
    }

    /** Starts two databases with enough connections. */
    final BankServers startServers(
            DatabaseKind kind, Path scratch, Duration delay, boolean secondOnlyReads, Teardown teardown)
            throws IOException, SQLException, InterruptedException {
        say("Starting " + DatabaseKind.describe(kind, kind) + ", in " + scratch + " ...");
        int clients = systems().size() * (options().threadsMax() + SPARE_CONNECTIONS);
        BankServers servers = BankServers.start(kind, scratch, clients, delay, secondOnlyReads, teardown);
        servers.tidyUp();
        return servers;
    }

    final BenchResult result(List<Row> rounds, Path scratch) throws IOException {
        return BenchResult.ofRounds(
                rounds, null, MachineFacts.of(scratch, releases()), options().inWords());
    }

    /**
     * Measures all rounds, and then the forced writes, which are counted apart.
     *
     * @param workload its name in the result
     * @param servers null for transactions without databases
     */
    final List<Row> measure(String workload, @Nullable BankServers servers, Path scratch) throws Exception {
        LoadOptions options = options();
        List<SystemName> measured =
                systems().stream().map(this::variant).distinct().toList();
        List<Row> rows = servers != null && measured.stream().anyMatch(SystemName::needsUndoLogs)
                ? oneAtATime(workload, measured, servers, scratch)
                : sideBySide(workload, measured, servers, scratch);
        if (noForces || isShort()) {
            return rows;
        }
        if (!ForceTrace.isPossible()) {
            say("Forced writes are not counted: there is no strace, or it may not trace.");
            return rows;
        }
        say("Counting forced writes ...");
        LoadOptions counting = new LoadOptions(
                options.threads(), 1, Math.min(options.warmupSeconds(), COUNTING_WARMUP_MAX), COUNTING_SECONDS);
        round(1, measured, scratch, (system, own) -> {
            ForceTrace trace = new ForceTrace(own.resolve("forces"));
            for (LoadFigures figures : alone(workload, system, servers, counting, own, trace.launch())) {
                rows.add(new Row(
                        workload,
                        system.toString(),
                        figures.threads(),
                        Map.of(Figure.forcesPerTx, trace.forcesPerTransaction(figures))));
            }
        });
        return rows;
    }

    /** Starts all systems, which then take turns with each number of threads. */
    private List<Row> sideBySide(
            String workload, List<SystemName> measured, @Nullable BankServers servers, Path scratch) throws Exception {
        LoadOptions options = options();
        List<Row> rows = new ArrayList<>();
        try (Contestants running = new Contestants(workload, servers, scratch, jvm())) {
            for (SystemName system : measured) {
                LoadOptions own =
                        usesServers(system) && !isShort() ? options.withWarmupTimes(JVMS_WITH_SERVERS) : options;
                say("Warming up " + system + " for " + own.warmupSeconds() + " s ...");
                running.add(system, own);
            }
            for (int round = 1; round <= options.rounds(); round++) {
                for (int threads : options.threads()) {
                    for (SystemName system : inOrder(round, measured)) {
                        rows.add(told(round, system, running.measure(system, threads)));
                    }
                }
            }
            running.finish();
        }
        return rows;
    }

    /** Starts each system anew in each round. That is for undo logs, whose triggers look at what others write too. */
    private List<Row> oneAtATime(String workload, List<SystemName> measured, BankServers servers, Path scratch)
            throws Exception {
        List<Row> rows = new ArrayList<>();
        for (int i = 1; i <= options().rounds(); i++) {
            int round = i;
            round(round, measured, scratch, (system, own) -> {
                for (LoadFigures figures : alone(workload, system, servers, options(), own, jvm())) {
                    rows.add(told(round, system, figures));
                }
            });
        }
        return rows;
    }

    private Row told(int round, SystemName system, LoadFigures figures) {
        Row row = figures.row(system, Figure.tps);
        say("Round " + round + " of " + options().rounds() + ": " + row);
        return row;
    }

    /** Measures a system with each number of threads, while no other one runs. */
    private static List<LoadFigures> alone(
            String workload,
            SystemName system,
            @Nullable BankServers servers,
            LoadOptions options,
            Path own,
            JvmLaunch launch)
            throws Exception {
        if (servers != null && system.needsUndoLogs()) {
            servers.installUndoLog();
        }
        List<LoadFigures> measures = new ArrayList<>();
        try (Contestants running = new Contestants(workload, servers, own, launch)) {
            running.add(system, options);
            for (int threads : options.threads()) {
                measures.add(running.measure(system, threads));
            }
            running.finish();
        }
        if (servers != null && system.needsUndoLogs()) {
            servers.removeUndoLog();
        }
        return measures;
    }
}
