package io.nemcon.cli.server;

import io.nemcon.cli.http.HealthRoute;
import io.nemcon.cli.http.HealthRoute.Check;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.Role;
import io.nemcon.server.TmServer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/**
 * Says whether a node has to be restarted, and whether it can be sent work. Thread-safe.
 *
 * <p>A restart helps if the ledger's thread hangs, or the node has stopped itself. It does not help if a majority is
 * missing, and all nodes would be restarted together; so that counts for work only.
 */
final class NodeHealth {

    /** How long the ledger's thread may be busy with one thing, such as a large snapshot. */
    private static final long BUSY_SECONDS_MAX = 60;

    private static final long CONFIRMED_WITHIN_MS = 2_000;

    private final TmServer node;
    private final LongSupplier nanoTime;
    private final CompletableFuture<Void> stopped;
    private CompletableFuture<?> asked = CompletableFuture.completedFuture("");
    private long askedNs;

    NodeHealth(TmServer node, LongSupplier nanoTime) {
        this.node = node;
        this.nanoTime = nanoTime;
        this.stopped = node.stopped();
    }

    HealthRoute alive() {
        Map<String, Check> checks = new LinkedHashMap<>();
        checks.put("ledger", this::hanging);
        checks.put("log", this::failed);
        return new HealthRoute(checks);
    }

    HealthRoute ready() {
        Map<String, Check> checks = new LinkedHashMap<>();
        checks.put("log", () -> node.isStarted() ? "" : "it is still being read");
        checks.put("leader", this::leaderless);
        checks.put("caught up", this::behind);
        return new HealthRoute(checks);
    }

    private String failed() {
        return stopped.isCompletedExceptionally() ? "it has failed; the log of this process says why" : "";
    }

    /** Asks the ledger's thread for an answer, and looks for it next time. */
    private synchronized String hanging() {
        long nowNs = nanoTime.getAsLong();
        if (asked.isDone()) {
            asked = node.isStarted() ? node.status() : asked;
            askedNs = nowNs;
            return "";
        }
        long seconds = TimeUnit.NANOSECONDS.toSeconds(nowNs - askedNs);
        return seconds <= BUSY_SECONDS_MAX ? "" : "its thread has not answered for " + seconds + " s";
    }

    private String leaderless() {
        LogState state = node.state();
        return state.role() == Role.LEADER || !state.leader().isEmpty() ? "" : "none is known";
    }

    private String behind() throws InterruptedException {
        if (!node.isStarted()) {
            return "the log comes first";
        }
        try {
            node.caughtUp().get(CONFIRMED_WITHIN_MS, TimeUnit.MILLISECONDS);
            return "";
        } catch (ExecutionException no) {
            return no.getCause() == null
                    ? no.toString()
                    : String.valueOf(no.getCause().getMessage());
        } catch (TimeoutException late) {
            return "the group has not confirmed it within " + CONFIRMED_WITHIN_MS + " ms";
        }
    }
}
