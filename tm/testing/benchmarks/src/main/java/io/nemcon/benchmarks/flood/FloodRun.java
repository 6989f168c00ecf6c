package io.nemcon.benchmarks.flood;

import io.nemcon.benchmarks.bank.BankServers;
import io.nemcon.benchmarks.coordination.Curator;
import io.nemcon.benchmarks.load.LoadCrew;
import io.nemcon.benchmarks.load.LoadFigures;
import io.nemcon.benchmarks.load.LoadOptions;
import io.nemcon.benchmarks.load.TimedTransactions;
import io.nemcon.benchmarks.result.Figure;
import io.nemcon.benchmarks.result.Row;
import io.nemcon.benchmarks.system.SystemName;
import io.nemcon.benchmarks.system.SystemUnderTest;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.group.GroupLaunch;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.harness.group.TmNodeProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Measures transfers in cycles of one-second turns: without a flood, and with each kind of flood at all three nodes.
 * Each turn is compared with the turn without a flood in the same cycle, so that a drift of the machine's speed cancels
 * out. Used by one thread.
 */
public final class FloodRun {

    private static final int NODES = 3;
    private static final int THREADS = 8;
    private static final int DATABASE_CONNECTIONS = 32;
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(30);
    private static final List<SystemName> SYSTEMS = List.of(SystemName.NEMCON_3NODES_GROUP, SystemName.NEMCON_3NODES);

    /** The flood does not repeat a request, so a busy machine must not cause an election. */
    private static final Map<String, String> NODE_SETTINGS = Map.of("raft.electionTimeout", "5s");

    private final LoadOptions options;
    private final JvmLaunch jvm;
    private final Consumer<String> progress;
    private final List<ZooKeeper> sessions = new ArrayList<>();

    /** @param options each system has one cycle for each second of each round, and a part of the warm-up */
    public FloodRun(LoadOptions options, JvmLaunch jvm, Consumer<String> progress) {
        this.options = options;
        this.jvm = jvm;
        this.progress = progress;
    }

    /** Returns a row for each turn. */
    public List<Row> measure(Path scratch, Teardown teardown) throws Exception {
        progress.accept("Starting two PostgreSQL servers and three nodes, in " + scratch + " ...");
        BankServers servers = BankServers.start(
                DatabaseKind.POSTGRESQL, scratch, DATABASE_CONNECTIONS, Duration.ZERO, false, teardown);
        TmGroup group = teardown.add(TmGroup.start(
                scratch,
                GroupLaunch.of(NODES)
                        .with(jvm.with(JvmLaunch.COMPILERS_OF_A_NODE))
                        .withZooKeeperPorts()
                        .withSettings(node -> NODE_SETTINGS)));
        for (TmNodeProcess node : group.nodes()) {
            CuratorFramework client = teardown.add(Curator.connect(node.zooKeeperEndpoint(), SESSION_TIMEOUT));
            if (sessions.isEmpty()) {
                Flood.createNodes(client);
            }
            sessions.add(client.getZookeeperClient().getZooKeeper());
        }
        List<Row> rows = new ArrayList<>();
        for (SystemName name : SYSTEMS) {
            try (SystemUnderTest system = name.open(scratch, group.endpoints(), THREADS)) {
                Turns turns = new Turns(name, system, servers, group.pids());
                turns.warmUp();
                for (int cycle = 0; cycle < options.rounds() * options.seconds(); cycle++) {
                    rows.addAll(turns.cycle(cycle));
                }
            }
            servers.tidyUp();
        }
        return rows;
    }

    /** The turns of one system. */
    private final class Turns {

        private final SystemName name;
        private final SystemUnderTest system;
        private final BankServers servers;
        private final List<Long> nodes;

        Turns(SystemName name, SystemUnderTest system, BankServers servers, List<Long> nodes) {
            this.name = name;
            this.system = system;
            this.servers = servers;
            this.nodes = nodes;
        }

        void warmUp() throws Exception {
            progress.accept("Warming up " + name + " ...");
            long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(options.warmupSeconds() / SYSTEMS.size());
            while (System.nanoTime() - endNanos < 0) {
                cycle(0);
            }
        }

        List<Row> cycle(int number) throws Exception {
            List<Flood.Kind> order = new ArrayList<>(List.of(Flood.Kind.values()));
            Collections.rotate(order, number);
            Map<Flood.Kind, Row> turns = new EnumMap<>(Flood.Kind.class);
            for (Flood.Kind kind : order) {
                turns.put(kind, turn(kind));
            }
            Row alone = Objects.requireNonNull(turns.remove(Flood.Kind.NONE));
            List<Row> rows = new ArrayList<>(List.of(alone));
            turns.values().forEach(beside -> rows.add(with(beside, Figure.toNoFlood, tps(beside) / tps(alone))));
            rows.forEach(row -> progress.accept("  " + row));
            return rows;
        }

        private Row turn(Flood.Kind kind) throws Exception {
            List<TimedTransactions> loops = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                loops.add(new TimedTransactions(system.transfers(servers.bank())));
            }
            LoadCrew crew = LoadCrew.start(loops);
            Flood flood = Flood.start(kind, sessions);
            LoadFigures figures = crew.measure("flood-" + kind.name().toLowerCase(Locale.ROOT), 1, nodes);
            crew.finish();
            return with(figures.row(name, Figure.tps), Figure.floodPerSec, flood.stop() / figures.seconds());
        }
    }

    private static double tps(Row row) {
        return Objects.requireNonNull(row.figures().get(Figure.tps));
    }

    private static Row with(Row row, Figure figure, double value) {
        Map<Figure, @Nullable Double> figures = new EnumMap<>(row.figures());
        figures.put(figure, value);
        return new Row(row.workload(), row.system(), row.threads(), figures);
    }
}
