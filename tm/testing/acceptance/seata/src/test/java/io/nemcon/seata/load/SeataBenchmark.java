package io.nemcon.seata.load;

import io.nemcon.fixtures.process.RunFolder;
import io.nemcon.harness.QuietLogs;
import io.nemcon.harness.Teardown;
import io.nemcon.seata.systems.Deployment;
import io.nemcon.seata.systems.SystemName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Measures the throughput of a transaction over three Spring Boot services, with Nemcon and with Apache Seata. All
 * systems are started and warmed up once. Then they take turns, while the others are idle. Surefire runs it only if it
 * is named:
 *
 * <pre>
 * mvn -Pseata -pl tm/testing/acceptance/seata -am package -Dtest=SeataBenchmark -Dsurefire.failIfNoSpecifiedTests=false
 * </pre>
 *
 * These options are shown with their defaults:
 *
 * <pre>
 * -Dsystems=nemcon-3nodes,seata-at,seata-xa,local    also nemcon-undo, seata-at-ha and seata-xa-ha
 * -Dworkloads=writes,reads    what the called services do
 * -Dthreads=1,8,32    numbers of client threads
 * -Dwarmup=900        the run fails if a system is not warm after so many seconds of load
 * -Dseconds=15        measured seconds of a turn
 * -Drounds=3
 * -Dout=              absolute path of a result file for nemcon bench report
 * -DjvmOptions="-Xms512m -Xmx512m -XX:+UseSerialGC"    for the services and the coordinators
 * </pre>
 *
 * Each option that begins with {@code -Dseata.} is passed to Seata's server and clients.
 */
@Timeout(value = 4, unit = TimeUnit.HOURS)
class SeataBenchmark {

    private static final Duration WARM_UP_TURN = Duration.ofSeconds(3);

    /** A system is warm once its compilers take no more than this share of its JVMs' processor time under load. */
    static final int WARM_COMPILER_PERCENT = 10;

    private final Options options = Options.fromSystemProperties();
    private final Map<SystemName, Set<Long>> jvms = new EnumMap<>(SystemName.class);

    @Test
    void transactionOverThreeServices() throws Exception {
        QuietLogs.ofLostConnections();
        // The folder is not among the temporary files, which some systems keep in memory.
        try (RunFolder folder = RunFolder.createIn(Path.of("target").toAbsolutePath(), "run-");
                Teardown teardown = new Teardown()) {
            try {
                compare(folder.path(), teardown);
            } catch (Exception | AssertionError failure) {
                folder.keepIf(true);
                System.out.println("The logs are kept in " + folder.path());
                throw failure;
            }
        }
    }

    private void compare(Path folder, Teardown teardown) throws Exception {
        List<Deployment> deployments = new ArrayList<>();
        for (SystemName system : options.systems()) {
            deployments.add(start(system, folder, teardown));
        }
        long warmUpSeconds = 0;
        for (Deployment deployment : deployments) {
            warmUpSeconds = Math.max(warmUpSeconds, warmUp(deployment));
        }
        List<Results> results = new ArrayList<>();
        for (Workload workload : options.workloads()) {
            results.add(measure(deployments, workload));
        }
        results.forEach(one -> System.out.printf("%n%s%n", one.table()));
        String out = System.getProperty("out", "");
        if (!out.isEmpty()) {
            Files.writeString(Path.of(out), Results.json(options, results, warmUpSeconds) + "\n");
        }
        System.out.println(Conditions.describe(options, deployments.get(0).databases()));
    }

    private Deployment start(SystemName system, Path folder, Teardown teardown) throws Exception {
        System.out.println("starting " + system);
        Set<Long> others = CompilerLoad.startedJvms();
        Deployment deployment = Deployment.start(system, options.setup(), folder, teardown);
        Set<Long> own = new HashSet<>(CompilerLoad.startedJvms());
        own.removeAll(others);
        jvms.put(system, own);
        Audit.checkAtomicity(deployment);
        System.out.println(system + ": a failure in the third service rolled back "
                + (system.isAtomic() ? "all three databases" : "nothing, as expected without a coordinator"));
        return deployment;
    }

    /** Repeats all turns of a round until the compilers have little left to do. Returns the seconds that this took. */
    private long warmUp(Deployment deployment) throws Exception {
        Set<Long> own = jvms.get(deployment.system());
        long startNs = System.nanoTime();
        double percent;
        do {
            if (System.nanoTime() - startNs > options.warmUp().toNanos()) {
                throw new IllegalStateException(deployment.system() + " is not warm yet; raise -Dwarmup");
            }
            CompilerLoad before = CompilerLoad.of(own);
            for (Workload workload : options.workloads()) {
                for (int threads : options.threads()) {
                    runTurn("warm-up", deployment, workload, threads, WARM_UP_TURN);
                }
            }
            percent = CompilerLoad.of(own).percentSince(before);
            System.out.printf(
                    Locale.ROOT,
                    "%s: after %d s its compilers take %.0f %% of the processor time of its %d JVMs%n",
                    deployment.system(),
                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs),
                    percent,
                    own.size());
        } while (percent > WARM_COMPILER_PERCENT);
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs);
    }

    /** Each round begins with another system, so that none is always the first or the last. */
    private Results measure(List<Deployment> deployments, Workload workload) throws Exception {
        Results results = new Results(options, workload);
        List<Deployment> order = new ArrayList<>(deployments);
        for (int round = 1; round <= options.rounds(); round++) {
            for (int threads : options.threads()) {
                for (Deployment deployment : order) {
                    Turn turn = runTurn("round " + round, deployment, workload, threads, options.measured());
                    results.add(deployment.system(), threads, turn);
                }
            }
            Collections.rotate(order, -1);
        }
        return results;
    }

    private static Turn runTurn(String label, Deployment deployment, Workload workload, int threads, Duration measured)
            throws Exception {
        Audit audit = new Audit(deployment);
        Turn turn = Turn.run(deployment.url(), workload, threads, measured);
        long endNs = System.nanoTime();
        System.out.printf(
                Locale.ROOT,
                "%s, %s, %s, threads=%d: %.0f transactions a second, %d failed%n",
                label,
                deployment.system(),
                workload,
                threads,
                turn.commitsPerSecond(),
                turn.failed());
        turn.firstFailure().ifPresent(failure -> System.out.println("    first failure: " + failure));
        // A request that failed may have been committed all the same.
        int transfersEach = workload == Workload.WRITES ? 1 : 0;
        audit.requireWholeTransfers(
                transfersEach * turn.committed(), transfersEach * (turn.committed() + turn.failed()));
        System.out.printf(
                "    the money is unchanged; the second phase and the count took %d ms%n",
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - endNs));
        return turn;
    }
}
