package io.nemcon.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.core.codec.ByteChunks;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.ledger.LedgerSnapshot;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.node.GroupChannel;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.server.metrics.NodeMetrics;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures a node that keeps the outcomes of many transactions. Runs only when it is named, and only on Linux. The
 * ledger of {@link ManyOutcomes} is written into a data folder, and a node with a JVM of its own starts from there.
 * {@code -Dbaseline=CLASSPATH} also measures a node with the classes of another build.
 */
@Timeout(value = 4, unit = TimeUnit.HOURS)
class OutcomesBenchmark {

    private static final long TRANSACTIONS = Long.getLong("transactions", 1_000_000_000);
    private static final int ROLLBACK_PERCENT = Integer.getInteger("rollbacks", 10);
    private static final int STARTS = 3;
    private static final int SNAPSHOTS = 3;
    private static final double MB = 1e6;
    private static final long TIMEOUT_SECONDS = 300;

    @Test
    void measure(@TempDir Path folder) throws Exception {
        long beganNs = System.nanoTime();
        ManyOutcomes history =
                new ManyOutcomes(LedgerVersions.WITH_PRUNED_OUTCOMES - 1, TRANSACTIONS, ROLLBACK_PERCENT);
        long committed = history.ledger.counts().committed();
        System.out.printf(
                "%,d transactions, %,d committed, applied in %.0f s%n",
                TRANSACTIONS, committed, (System.nanoTime() - beganNs) / 1e9);
        String port = String.valueOf(FreePorts.find(1).get(0));
        String own = BenchmarkJvm.OWN_CLASS_PATH;
        String baseline = System.getProperty("baseline");
        if (baseline != null) {
            measure(
                    "baseline",
                    history.ledger,
                    folder.resolve("baseline"),
                    port,
                    baseline + File.pathSeparator + own,
                    1);
        }
        measure("ledger version 10", history.ledger, folder.resolve("older"), port, own, 1);
        history.apply(new Command.RaiseVersion(LedgerVersions.OURS.newest()));
        measure(
                "ledger version " + history.ledger.version(),
                history.ledger,
                folder.resolve("newest"),
                port,
                own,
                STARTS);

        history.outlive(Duration.ofDays(7));
        System.out.printf(
                "after the retention time and a scan: %,d commits are kept, snapshot of %.1f MB%n",
                history.ledger.counts().committed(),
                LedgerSnapshot.capture(history.ledger).length() / MB);
    }

    private static void measure(String name, Ledger ledger, Path folder, String port, String classPath, int starts)
            throws Exception {
        ByteChunks state = LedgerSnapshot.capture(ledger);
        System.out.printf("%s: snapshot of %.1f MB%n", name, state.length() / MB);
        NodeConfig node = config(folder.toString(), port);
        RaftLogConfig log = RaftLogConfig.of(node.group(), node.address(), node.voters(), List.of(), folder);
        try (DataFolder made = DataFolder.open(folder, node.group(), node.address())) {
            GroupRestore.write(made.snapshots(), new SnapshotFile(ledger.index(), 1, state), log);
        }
        String committed = String.valueOf(ledger.counts().committed());
        for (int i = 0; i < starts; i++) {
            BenchmarkJvm.run(
                            JvmLaunch.NODE.options(),
                            classPath,
                            OutcomesBenchmark.class,
                            folder.toString(),
                            port,
                            committed)
                    .stream()
                    .filter(line -> line.startsWith("  leads"))
                    .forEach(System.out::println);
        }
    }

    private static NodeConfig config(String folder, String port) throws Exception {
        return NodeConfig.read(null, Map.of(), List.of("node.listen=127.0.0.1:" + port, "data.folder=" + folder));
    }

    /** Runs the node. The arguments are its folder, its port, and the number of commits that it has to know. */
    public static void main(String[] arguments) throws Exception {
        BlockingQueue<Long> pausesNs = new LinkedBlockingQueue<>();
        NodeMetrics metrics = new NodeMetrics() {
            @Override
            public void snapshotTaken(int bytes, long nanos) {
                pausesNs.add(nanos);
            }
        };
        try (TmServer node = new TmServer(config(arguments[0], arguments[1]), "benchmark", metrics)) {
            node.start();
            node.ledgerNode().leading().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            long startMs = ManagementFactory.getRuntimeMXBean().getUptime();
            Duration processor =
                    ProcessHandle.current().info().totalCpuDuration().orElseThrow();
            assertThat(node.status().join().committed()).isEqualTo(Long.parseLong(arguments[2]));
            GroupChannel channel = node.ledgerNode().channel("benchmark");
            await().atMost(TIMEOUT_SECONDS, TimeUnit.SECONDS).until(() -> {
                // a snapshot needs a new entry
                channel.propose(new Command.OpenSession(-1, -1, SessionKind.CLIENT, "benchmark", 60_000))
                        .join();
                node.snapshot();
                return pausesNs.size() > SNAPSHOTS; // the one before the last has been written
            });
            System.out.printf(
                    "  leads after %.1f s (%.1f s of processor time),"
                            + " longest pause for a snapshot %.0f ms, peak resident memory %.0f MB%n",
                    startMs / 1e3,
                    processor.toMillis() / 1e3,
                    Collections.max(pausesNs) / 1e6,
                    peakResidentBytes() / MB);
        }
    }

    private static long peakResidentBytes() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/status")).stream()
                .filter(line -> line.startsWith("VmHWM:"))
                .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElseThrow();
    }
}
