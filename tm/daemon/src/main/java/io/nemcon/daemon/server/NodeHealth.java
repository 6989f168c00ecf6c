package io.nemcon.daemon.server;

import io.nemcon.core.text.Durations;
import io.nemcon.daemon.http.HealthRoute;
import io.nemcon.daemon.http.HealthRoute.Check;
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
        checks.put("log", () -> node.isStarted() ? "" : "the node is still replaying its Raft log");
        checks.put("leader", this::leaderless);
        checks.put("caught up", this::behind);
        return new HealthRoute(checks);
    }

    private String failed() {
        return stopped.isCompletedExceptionally()
                ? "the Raft log has failed; the log output of this process says why"
                : "";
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
        return seconds <= BUSY_SECONDS_MAX
                ? ""
                : "the ledger thread has not answered for " + Durations.rounded(seconds * 1_000);
    }

    private String leaderless() {
        LogState state = node.state();
        return state.role() == Role.LEADER || !state.leader().isEmpty() ? "" : "this node knows no leader";
    }

    private String behind() throws InterruptedException {
        if (!node.isStarted()) {
            return "the node has to replay its Raft log first";
        }
        try {
            node.caughtUp().get(CONFIRMED_WITHIN_MS, TimeUnit.MILLISECONDS);
            return "";
        } catch (ExecutionException no) {
            return no.getCause() == null
                    ? no.toString()
                    : String.valueOf(no.getCause().getMessage());
        } catch (TimeoutException late) {
            return "the group did not confirm within " + Durations.exact(CONFIRMED_WITHIN_MS) + " that this node is up"
                    + " to date";
        }
    }
}
