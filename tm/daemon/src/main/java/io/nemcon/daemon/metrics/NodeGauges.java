package io.nemcon.daemon.metrics;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.nemcon.core.ledger.LedgerFigures;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.Role;
import io.nemcon.server.metrics.NodeReadings;
import io.nemcon.server.metrics.NodeReadings.Peer;
import java.io.File;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** The gauges of a node. The ledger is asked once for each page, and the rest as each gauge is read. Thread-safe. */
final class NodeGauges {

    /** Time after which a page shows no numbers of the ledger, because the node is too busy or has stopped. */
    private static final long TIMEOUT_MS = 500;

    private static final double SECOND_MS = 1_000;

    private final NodeReadings node;
    private final MultiGauge peersUp;
    private final MultiGauge peersBehind;
    private volatile @Nullable LedgerFigures figures;

    NodeGauges(Meters meters, NodeReadings node) {
        this.node = node;
        this.peersUp = meters.gauges("raft.peer.up", "1 while the leader can reach this member of the group");
        this.peersBehind = meters.gauges("raft.peer.lag", "Committed entries that this member does not have yet");
        addLog(meters);
        addLedger(meters);
        addMachine(meters);
        meters.counted(
                "deadlocks", "Deadlocks among transactions that this node has broken as the leader", node::deadlocks);
    }

    private void addLog(Meters meters) {
        meters.gauge(
                "raft.term",
                "",
                "Current Raft term of this node",
                () -> node.state().term());
        meters.gauge(
                "raft.leader",
                "",
                "1 while this node is the leader",
                () -> node.state().role() == Role.LEADER ? 1 : 0);
        meters.gauge(
                "raft.has.leader",
                "",
                "1 while this node knows a leader",
                () -> node.state().leader().isEmpty() ? 0 : 1);
        meters.gauge("raft.commit.index", "", "Index of the newest committed log entry", node::committedIndex);
        meters.gauge(
                "raft.applied.lag",
                "",
                "Committed entries that this node has not applied yet",
                () -> Math.max(0, node.committedIndex() - node.appliedIndex()));
    }

    private void addLedger(Meters meters) {
        meters.gauge(
                "transactions.unfinished.age",
                "seconds",
                "Time since the oldest unfinished transaction was" + " decided",
                () -> {
                    LedgerFigures now = figures;
                    return now == null ? Double.NaN : now.oldestUnfinishedMs() / SECOND_MS;
                });
        ledger(meters, "sessions", "Applications and agents with a session", LedgerFigures::sessions);
        ledger(
                meters,
                "transactions.unfinished",
                "Decided transactions with branches that are not finished yet",
                LedgerFigures::unfinished);
        ledger(
                meters,
                "transactions.in.doubt",
                "Transactions whose outcome is unknown until their last resource answers",
                LedgerFigures::inDoubt);
        ledger(meters, "locks.held", "Locks that are held", LedgerFigures::locksHeld);
        ledger(meters, "locks.waiting", "Requests that wait for a lock", LedgerFigures::claimsWaiting);
        ledger(meters, "services", "Registered services", LedgerFigures::services);
        ledger(meters, "services.instances", "Registered instances of services", LedgerFigures::instances);
        for (IncidentKind kind : IncidentKind.values()) {
            ledger(
                    meters,
                    "incidents",
                    "Open incidents, which need an operator",
                    now -> now.incidents().getOrDefault(kind, 0),
                    "kind",
                    kind.name().toLowerCase(Locale.ROOT));
        }
    }

    private void ledger(Meters meters, String name, String what, ToIntFunction<LedgerFigures> value, String... tags) {
        meters.gauge(
                name,
                "",
                what,
                () -> {
                    LedgerFigures now = figures;
                    return now == null ? Double.NaN : value.applyAsInt(now);
                },
                tags);
    }

    private void addMachine(Meters meters) {
        File folder = node.folder().toFile();
        meters.gauge("disk.free", "bytes", "Free space for the data folder", folder::getUsableSpace);
        meters.gauge("disk.total", "bytes", "Size of the data folder's disk", folder::getTotalSpace);
        meters.gauge("connections", "", "Open connections of clients and nodes", node::connections);
        meters.counted(
                "connections.refused", "Connections that were refused; the log says why", node::refusedConnections);
    }

    /** Whether the node knows a leader other than itself. */
    boolean isFollowing() {
        LogState state = node.state();
        return state.role() != Role.LEADER && !state.leader().isEmpty();
    }

    /** Asks the node for what the gauges show next. */
    void refresh() {
        figures = ask();
        List<Peer> peers = node.peers();
        peersUp.register(rows(peers, peer -> peer.answers() ? 1 : 0), true);
        peersBehind.register(
                rows(peers, peer -> peer.entriesBehind() == Peer.UNKNOWN ? Double.NaN : peer.entriesBehind()), true);
    }

    private @Nullable LedgerFigures ask() {
        try {
            return node.ledger().get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException busyOrStopped) {
            return null;
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    private static List<MultiGauge.Row<?>> rows(List<Peer> peers, ToDoubleFunction<Peer> value) {
        return peers.stream()
                .<MultiGauge.Row<?>>map(
                        peer -> MultiGauge.Row.of(Tags.of("peer", peer.node().toString()), value.applyAsDouble(peer)))
                .toList();
    }
}
