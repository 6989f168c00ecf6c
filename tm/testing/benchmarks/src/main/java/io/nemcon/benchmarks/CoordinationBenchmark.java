package io.nemcon.benchmarks;

import io.nemcon.benchmarks.coordination.CoordinationSystem;
import io.nemcon.benchmarks.coordination.ServerGroup;
import io.nemcon.benchmarks.coordination.Subject;
import io.nemcon.benchmarks.coordination.load.CoordinationMain;
import io.nemcon.benchmarks.coordination.load.CoordinationPlan;
import io.nemcon.benchmarks.coordination.load.CoordinationSizes;
import io.nemcon.benchmarks.load.LoadFigures;
import io.nemcon.benchmarks.load.LoadOptions;
import io.nemcon.benchmarks.load.MeasuringProcess;
import io.nemcon.benchmarks.result.BenchResult;
import io.nemcon.benchmarks.result.Figure;
import io.nemcon.benchmarks.result.MemoryRow;
import io.nemcon.benchmarks.result.Row;
import io.nemcon.harness.Teardown;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** Base class of the benchmarks of locks, of the registry, and of the port for ZooKeeper's clients. */
abstract class CoordinationBenchmark extends SpeedBenchmark {

    private static final int USUAL_WARMUP = 45;

    private final Subject subject;

    @Option(
            names = "--systems",
            split = ",",
            paramLabel = "NAME",
            description =
                    "Systems to measure, comma-separated: nemcon, zookeeper, etcd (default: all that can run here).")
    private List<CoordinationSystem> systems = List.of(CoordinationSystem.values());

    CoordinationBenchmark(Subject subject) {
        super(USUAL_WARMUP);
        this.subject = subject;
    }

    @Override
    BenchResult measure(Path scratch, Teardown teardown) throws Exception {
        boolean forZooKeeperClients = subject == Subject.ZOOKEEPER;
        List<CoordinationSystem> wanted = systems.stream()
                .filter(system -> !forZooKeeperClients || system != CoordinationSystem.ETCD)
                .toList();
        wanted.forEach(system -> system.missing().ifPresent(this::say));
        List<CoordinationSystem> here =
                wanted.stream().filter(system -> system.missing().isEmpty()).toList();
        if (here.isEmpty()) {
            throw new IOException("there is no system to measure");
        }
        LoadOptions options = options();
        CoordinationSizes sizes = isShort() ? CoordinationSizes.SHORT : CoordinationSizes.USUAL;
        List<Row> rows = new ArrayList<>();
        List<MemoryRow> memory = new ArrayList<>();
        for (int i = 1; i <= options.rounds(); i++) {
            String round = "Round " + i + " of " + options.rounds() + ": ";
            CoordinationSizes ofRound = i == 1 ? sizes : sizes.withoutHeld();
            round(i, here, scratch, (system, own) -> {
                say(round + system);
                try (ServerGroup group =
                        forZooKeeperClients ? system.startForZooKeeperClients(own, jvm()) : system.start(own, jvm())) {
                    CoordinationPlan plan = new CoordinationPlan(
                            subject, system, group.endpoints(), group.observer(), group.jvms(), own, options, ofRound);
                    Listener listener = new Listener(system, rows, memory);
                    MeasuringProcess.run(system, own, jvm(), CoordinationMain.class, plan, listener);
                }
            });
        }
        Map<String, String> settings = options.inWords();
        settings.put("sessionTtlSeconds", Long.toString(sizes.ttl().toSeconds()));
        return BenchResult.ofRounds(rows, memory, MachineFacts.of(scratch, MachineFacts.COORDINATION), settings);
    }

    /** Keeps what one system gives, and tells of it. */
    private final class Listener implements MeasuringProcess.Listener {

        private final CoordinationSystem system;
        private final List<Row> rows;
        private final List<MemoryRow> memory;

        Listener(CoordinationSystem system, List<Row> rows, List<MemoryRow> memory) {
            this.system = system;
            this.rows = rows;
            this.memory = memory;
        }

        @Override
        public void measured(LoadFigures figures) {
            Row row = figures.row(system, Figure.opsPerSec);
            rows.add(row);
            say("  " + row);
        }

        @Override
        public void held(MemoryRow row) {
            memory.add(row);
            say("  " + row);
        }
    }
}
