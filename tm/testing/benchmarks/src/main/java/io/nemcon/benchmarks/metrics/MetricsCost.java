package io.nemcon.benchmarks.metrics;

import io.nemcon.benchmarks.system.SystemName;
import io.nemcon.benchmarks.system.SystemUnderTest;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.Screen;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.group.GroupLaunch;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.harness.group.TmNodeProcess;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Measures the leader's processor time for the same load with metrics and without them, in portions that alternate
 * while the same processes go on: two starts of a JVM differ by more than metrics cost.
 *
 * @param warmup seconds before the first portion
 * @param pairs of a portion with metrics and one without
 * @param seconds of each portion
 * @param eachSecond transactions
 */
public record MetricsCost(int warmup, int pairs, int seconds, int eachSecond) {

    private static final int NODES = 3;
    private static final int THREADS = 8;
    private static final double HUNDRED = 100;
    private static final int ATTEMPTS_MAX = 100;
    private static final HttpClient BROWSER = HttpClient.newHttpClient();

    /** Processor time of the leader in two neighbouring portions, in percent of a core. */
    private record Pair(double with, double without) {

        double more() {
            return HUNDRED * (with - without) / without;
        }
    }

    /** Runs it, and returns the result as text. */
    public List<String> measure(Path folder, Teardown teardown, Screen progress) throws Exception {
        progress.say("Starting three nodes, and warming them up for " + warmup + " s ...");
        TmGroup group = teardown.add(
                TmGroup.start(folder, GroupLaunch.of(NODES).with(JvmLaunch.NODE).withMain(MeteredNode.class)));
        TmNodeProcess leader = group.awaitLeader();
        int port = FreePorts.find(1).get(0);
        leader.process().tell(MeteredNode.PORT + port);
        SystemUnderTest system = teardown.add(SystemName.NEMCON_3NODES_GROUP.open(folder, group.endpoints(), THREADS));
        SteadyLoad load = teardown.add(new SteadyLoad(system, THREADS, eachSecond));
        URI page = URI.create("http://127.0.0.1:" + port + "/metrics");
        awaitOpen(page);
        portion(leader.process(), load, warmup, page);
        long committedBefore = load.committed();
        long beganNs = System.nanoTime();
        List<Pair> measured = new ArrayList<>();
        for (int i = 0; i < pairs; i++) {
            boolean first = i % 2 == 0;
            double one = portion(leader.process(), load, seconds, first ? page : null);
            double other = portion(leader.process(), load, seconds, first ? null : page);
            Pair pair = first ? new Pair(one, other) : new Pair(other, one);
            measured.add(pair);
            progress.say("  %.2f %% of a core with metrics, %.2f %% without", pair.with(), pair.without());
        }
        double rate = (load.committed() - committedBefore) * 1e9 / (System.nanoTime() - beganNs);
        if (!group.awaitLeader().name().equals(leader.name())) {
            throw new IOException("another node leads by now, so this says nothing: run nothing else meanwhile");
        }
        return List.of(
                String.format(
                        Locale.ROOT,
                        "Leader's processor time for %,d transactions a second, in %% of a core (there were %,.0f):",
                        eachSecond,
                        rate),
                row("without metrics", measured.stream().map(Pair::without).toList()),
                row(
                        "with metrics, read each second",
                        measured.stream().map(Pair::with).toList()),
                row("more with them, in %", measured.stream().map(Pair::more).toList()));
    }

    private static String row(String what, List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        int middle = sorted.size() / 2;
        double median = (sorted.get(middle) + sorted.get((sorted.size() - 1) / 2)) / 2;
        return String.format(
                Locale.ROOT,
                "  %-32s median %6.2f   from %.2f to %.2f",
                what,
                median,
                sorted.get(0),
                sorted.get(sorted.size() - 1));
    }

    /** Returns the leader's processor time in percent of a core, for as many transactions as there should be. */
    private double portion(ChildProcess leader, SteadyLoad load, int length, @Nullable URI page) throws Exception {
        leader.tell(page == null ? MeteredNode.OFF : MeteredNode.ON);
        Duration before = processorTime(leader);
        long committedBefore = load.committed();
        long beganNs = System.nanoTime();
        try {
            for (int second = 1; second <= length; second++) {
                if (page != null) {
                    read(page);
                }
                long leftNs = beganNs + Duration.ofSeconds(second).toNanos() - System.nanoTime();
                Thread.sleep(Math.max(0, leftNs / 1_000_000));
            }
        } finally {
            leader.tell(MeteredNode.ON);
        }
        long committed = Math.max(1, load.committed() - committedBefore);
        return HUNDRED * processorTime(leader).minus(before).toNanos() / 1e9 * eachSecond / committed;
    }

    private static Duration processorTime(ChildProcess process) {
        return ProcessHandle.of(process.pid())
                .flatMap(found -> found.info().totalCpuDuration())
                .orElseThrow();
    }

    private static void awaitOpen(URI page) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                read(page);
                return;
            } catch (ConnectException notYet) {
                if (attempt == ATTEMPTS_MAX) {
                    throw notYet;
                }
                Thread.sleep(100);
            }
        }
    }

    private static void read(URI page) throws IOException, InterruptedException {
        HttpResponse<String> answer =
                BROWSER.send(HttpRequest.newBuilder(page).build(), HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() != HttpURLConnection.HTTP_OK || !answer.body().contains("nemcon_decisions_total")) {
            throw new IOException(page + " answers " + answer.statusCode() + ": " + answer.body());
        }
    }
}
