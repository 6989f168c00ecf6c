package io.nemcon.server.raft;

import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.ledger.LedgerSnapshot;
import io.nemcon.server.raft.GrowingClient.Work;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures whether requests cost more when a group has grown. It prints processor time, which a busy machine hardly
 * changes, and latency. Runs only when it is named.
 *
 * <p>The options are {@code -Dnodes=3} (in each group), {@code -Drounds=5}, {@code -Dtimes=2000} (operations of each
 * client in a round) and {@code -Dsessions=1000} (in the large ledger, and the number of additional clients).
 */
@Timeout(value = 4, unit = TimeUnit.HOURS)
class GrowthBenchmark {

    private static final int WARM_UPS = 4;
    private static final int ROUNDS = 9;
    private static final int TIMES = 10_000;
    private static final int IDLE_SECONDS = 10;

    private static double median(List<Double> all) {
        return median(all, Double::doubleValue);
    }

    private static <T> double median(List<T> all, ToDoubleFunction<T> figure) {
        double[] sorted = all.stream().mapToDouble(figure).sorted().toArray();
        return sorted[sorted.length / 2];
    }

    /** Compares an empty and a large ledger in memory. */
    @Test
    void ledger() {
        GrowingClient empty = new GrowingClient(new GrownLedger()::apply, 0);
        GrownLedger filled = new GrownLedger().fill();
        GrowingClient full = new GrowingClient(filled::apply, 0);
        for (Work work : Work.values()) {
            List<Double> before = new ArrayList<>();
            List<Double> after = new ArrayList<>();
            for (int round = -WARM_UPS; round < ROUNDS; round++) {
                double first = cost(work, empty);
                double second = cost(work, full);
                if (round >= 0) {
                    before.add(first);
                    after.add(second);
                }
            }
            System.out.printf("%-8s empty %.2f us, full %.2f us%n", work, median(before), median(after));
        }
        snapshots(filled.ledger);
    }

    /** Requests wait while the state is written. */
    private static void snapshots(Ledger ledger) {
        List<Double> written = new ArrayList<>();
        List<Double> read = new ArrayList<>();
        int bytes = 0;
        for (int round = 0; round < ROUNDS; round++) {
            long began = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            byte[] state = LedgerSnapshot.write(ledger);
            long between = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            LedgerSnapshot.read(state);
            written.add((between - began) / 1e6);
            read.add((ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - between) / 1e6);
            bytes = state.length;
        }
        System.out.printf(
                "SNAPSHOT of %d KiB: written in %.0f ms, at first %.0f; read in %.0f ms, at first %.0f%n",
                bytes >> 10, median(written), written.get(0), median(read), read.get(0));
    }

    private static double cost(Work work, GrowingClient client) {
        long began = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        for (int i = 0; i < TIMES; i++) {
            client.work(work, true);
        }
        return (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - began) / 1e3 / TIMES;
    }

    /** Compares a new group with one that has a large ledger, and with one that has many more clients. */
    @Test
    void groups(@TempDir Path folder) throws Exception {
        int times = Integer.getInteger("times", 2_000);
        int rounds = Integer.getInteger("rounds", 5);
        List<String> names = List.of("empty", "full", "clients");
        List<GrownGroup> groups = new ArrayList<>();
        try {
            groups.add(new GrownGroup(folder.resolve("empty"), 17_660, new GrownLedger(), 1));
            groups.add(new GrownGroup(folder.resolve("full"), 17_670, new GrownLedger().fill(), 1));
            groups.add(new GrownGroup(folder.resolve("clients"), 17_680, new GrownLedger(), GrownLedger.SESSIONS));
            for (Work work : Work.values()) {
                for (GrownGroup group : groups) {
                    group.measure(work, 3 * times); // warms up
                }
                List<List<GrownGroup.Cost>> costs = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
                for (int round = 0; round < rounds; round++) {
                    for (int i = 0; i < groups.size(); i++) {
                        costs.get(i).add(groups.get(i).measure(work, times));
                    }
                }
                for (int i = 0; i < groups.size(); i++) {
                    List<GrownGroup.Cost> all = costs.get(i);
                    System.out.printf(
                            "%-8s %-8s %7.1f us of processor time, %7.1f of them the leader's; %.2f ms median, %.2f ms p99%n",
                            work,
                            names.get(i),
                            median(all, GrownGroup.Cost::allUs),
                            median(all, GrownGroup.Cost::leaderUs),
                            median(all, GrownGroup.Cost::medianMs),
                            median(all, GrownGroup.Cost::p99Ms));
                }
            }
            for (int i = 0; i < groups.size(); i++) {
                System.out.printf(
                        "idle     %-8s %7.2f ms of processor time a second%n",
                        names.get(i), groups.get(i).idle(IDLE_SECONDS));
            }
        } finally {
            groups.forEach(GrownGroup::close);
        }
    }
}
