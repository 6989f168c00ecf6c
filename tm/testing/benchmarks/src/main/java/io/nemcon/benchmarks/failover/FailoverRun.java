package io.nemcon.benchmarks.failover;

import io.nemcon.benchmarks.bank.BankServers;
import io.nemcon.benchmarks.load.LoadCrew;
import io.nemcon.benchmarks.load.TimedLoop;
import io.nemcon.benchmarks.result.FailoverRow;
import io.nemcon.benchmarks.system.SystemName;
import io.nemcon.benchmarks.system.SystemUnderTest;
import io.nemcon.benchmarks.system.TransactionLoop;
import io.nemcon.harness.group.Leaders;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.harness.group.TmNodeProcess;
import io.nemcon.node.log.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Kills the leader again and again, while an application moves money. A transaction that fails ends the run. Used by
 * one thread.
 *
 * @param threads of the application
 * @param calm time of undisturbed work before each kill, and after it
 */
public record FailoverRun(
        BankServers servers, TmGroup group, int threads, Duration calm, Path folder, Consumer<String> talk) {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final long LOOK_EVERY_MS = 50;

    public FailoverRow run(SystemName name, int kills) throws Exception {
        CommitWatch watch = new CommitWatch();
        List<FailoverRow.Kill> measured = new ArrayList<>();
        try (SystemUnderTest system = name.open(folder, group.endpoints(), threads)) {
            LoadCrew crew = LoadCrew.start(loops(system, watch));
            try {
                while (measured.size() < kills) {
                    FailoverRow.Kill kill = kill(watch);
                    measured.add(kill);
                    talk.accept(name + ", kill " + measured.size() + " of " + kills + ": " + kill);
                }
            } finally {
                crew.finish();
            }
        }
        servers.tidyUp();
        return FailoverRow.of(name.toString(), measured);
    }

    private List<TimedLoop> loops(SystemUnderTest system, CommitWatch watch) throws Exception {
        List<TimedLoop> loops = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            TransactionLoop transfers = system.transfers(servers.bank());
            loops.add(() -> {
                long beganNs = System.nanoTime();
                transfers.once();
                long nowNs = System.nanoTime();
                watch.committed(beganNs, nowNs);
                return nowNs - beganNs;
            });
        }
        return loops;
    }

    /** The killed node is started again only after the measure, for a starting JVM takes much of a small machine. */
    private FailoverRow.Kill kill(CommitWatch watch) throws IOException, InterruptedException {
        Thread.sleep(calm.toMillis());
        TmNodeProcess leader = group.awaitLeader();
        watch.killing(System.nanoTime());
        leader.process().kill();
        watch.gone(System.nanoTime());
        await("no commit came", () -> watch.nextCommitNs().isPresent());
        group.awaitLeader();
        Thread.sleep(calm.toMillis());
        FailoverRow.Kill kill = new FailoverRow.Kill(
                TimeUnit.NANOSECONDS.toMillis(watch.nextCommitNs().orElseThrow()),
                TimeUnit.NANOSECONDS.toMillis(watch.longestPauseNs(System.nanoTime())));
        leader.startAgain();
        awaitCaughtUp(leader);
        return kill;
    }

    private void awaitCaughtUp(TmNodeProcess node) throws IOException, InterruptedException {
        try (Leaders asking = new Leaders()) {
            long applied = asking.leader(List.of(group.awaitLeader().endpoint()))
                    .map(status -> status.appliedIndex())
                    .orElse(0L);
            await(
                    node.name() + " has not caught up",
                    () -> asking.statuses(List.of(node.endpoint())).values().stream()
                            .anyMatch(status -> status.role() != Role.CANDIDATE && status.appliedIndex() >= applied));
        }
    }

    private static void await(String otherwise, BooleanSupplier condition) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IOException(otherwise + " within " + TIMEOUT.toSeconds() + " s after the leader was killed");
            }
            Thread.sleep(LOOK_EVERY_MS);
        }
    }
}
