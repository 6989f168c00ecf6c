package io.nemcon.daemon.metrics;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.nemcon.admin.HealthReport;
import io.nemcon.admin.rules.NodeRules;
import io.nemcon.node.health.Problem;
import io.nemcon.node.health.Rule;
import io.nemcon.node.host.Host;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The gauge {@code nemcon_problems}: how many problems each rule finds in the group, and
 * {@code nemcon_resource_problems} for each database that has some. A scrape starts the check, on a
 * thread of its own, so that a group without a leader does not hold up the other metrics. What was not checked is NaN,
 * which the aggregations of Prometheus ignore. Thread-safe.
 */
final class ProblemGauges {

    /** Time between two checks, however often the node is scraped. */
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    /** How long a scrape waits for the check. After that it shows the result of the check before. */
    private static final long WAIT_MS = 500;

    /** Series with the name of a database. The worst problems come first; all count in {@code nemcon_problems}. */
    static final int RESOURCE_SERIES_MAX = 200;

    private final Host host;
    private final MultiGauge byResource;
    private final Callable<HealthReport> check;
    private CompletableFuture<Void> checked = CompletableFuture.completedFuture(null);
    private long startedNs;
    private volatile @Nullable HealthReport latest;

    ProblemGauges(Host host, Meters meters, Callable<HealthReport> check) {
        this.host = host;
        this.check = check;
        this.byResource = meters.gauges(
                "resource.problems", "Problems that this rule finds in this database; absent if there is none");
        this.startedNs = host.nanoTime() - INTERVAL_NS;
        for (Rule rule : Rule.values()) {
            meters.gauge(
                    "problems",
                    "",
                    "Problems that this rule finds in the group; NaN on nodes that follow a leader",
                    () -> count(rule),
                    tags(rule));
        }
    }

    /** @param following whether this node follows a leader, which then does the check for the whole group */
    void refresh(boolean following) {
        if (following) {
            latest = null;
        } else {
            awaitCheck();
        }
        showResources();
    }

    private synchronized void showResources() {
        HealthReport report = latest;
        Map<Tags, Integer> counts = new LinkedHashMap<>();
        for (Problem problem : report == null ? List.<Problem>of() : report.problems()) {
            if (!problem.database().isEmpty()) {
                counts.merge(Tags.of(tags(problem.rule())).and("resource", problem.database()), 1, Integer::sum);
            }
        }
        byResource.register(
                counts.entrySet().stream()
                        .limit(RESOURCE_SERIES_MAX)
                        .<MultiGauge.Row<?>>map(one -> MultiGauge.Row.of(one.getKey(), one.getValue()))
                        .toList(),
                true);
    }

    private static String[] tags(Rule rule) {
        return new String[] {
            "rule", rule.name().toLowerCase(Locale.ROOT),
            "severity", rule.severity().name().toLowerCase(Locale.ROOT)
        };
    }

    private void awaitCheck() {
        try {
            startIfDue().get(WAIT_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException slow) {
            // the next scrape shows the result
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized CompletableFuture<Void> startIfDue() {
        if (checked.isDone() && host.nanoTime() - startedNs >= INTERVAL_NS) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            host.start("nemcon-health-check", () -> run(done));
            startedNs = host.nanoTime();
            checked = done;
        }
        return checked;
    }

    private void run(CompletableFuture<Void> done) {
        try {
            latest = check.call();
        } catch (Exception failed) {
            latest = new HealthReport(List.of(NodeRules.incomplete(failed.toString())), Map.of());
        } finally {
            done.complete(null);
        }
    }

    private double count(Rule rule) {
        HealthReport report = latest;
        if (report == null) {
            return Double.NaN;
        }
        long found = report.problems().stream()
                .filter(problem -> problem.rule() == rule)
                .count();
        return found > 0 || report.hasChecked(rule) ? found : Double.NaN;
    }
}
