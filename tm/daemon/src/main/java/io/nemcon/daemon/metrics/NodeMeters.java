package io.nemcon.daemon.metrics;

import io.micrometer.core.instrument.Tags;
import io.nemcon.admin.HealthReport;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Result;
import io.nemcon.daemon.http.HttpRoute;
import io.nemcon.daemon.metrics.TimeBuckets.Series;
import io.nemcon.node.budget.StateBudget;
import io.nemcon.node.host.Host;
import io.nemcon.protocols.discovery.DiscoveryPorts;
import io.nemcon.protocols.http.ClientPort;
import io.nemcon.protocols.zookeeper.ZooKeeperPort;
import io.nemcon.server.metrics.NodeMetrics;
import io.nemcon.server.metrics.NodeReadings;
import io.nemcon.server.tree.service.TreeService;
import io.nemcon.wire.handshake.CertificateWatch;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The meters of a node. All have the tag {@code group}, the group's name, which sets them apart from those of
 * applications. Thread-safe.
 */
public final class NodeMeters implements NodeMetrics {

    private final Meters meters;
    private final TimeBuckets requests;

    /** Series by kind and result of the requests. */
    private final Map<String, Map<String, Series>> timed = new ConcurrentHashMap<>();

    private final Series commits;
    private final Series forced;
    private final Series snapshots;
    private final LongAdder commands;
    private final LongAdder elections;
    private final LongAdder committed;
    private final LongAdder aborted;
    private final LongAdder deadlocks;
    private final LongAdder refused;
    private volatile int snapshotBytes;
    private volatile @Nullable NodeGauges gauges;
    private volatile @Nullable ProblemGauges problems;

    /** @param group the group's name */
    public NodeMeters(String group) {
        this.meters = new Meters(Tags.of("group", group));
        this.requests = meters.times("requests", "Time to answer requests of applications, agents and operators");
        this.commits = meters.times("raft.commit", "Time from proposing a log entry as the leader until it was applied")
                .series();
        this.forced = meters.times("raft.fsync", "Duration of log writes on this node, including fsync")
                .series();
        this.snapshots = meters.times("raft.snapshot", "Time for which the node paused to take a snapshot")
                .series();
        this.commands = meters.counter("raft.commands", "Commands in the entries that this node proposed");
        this.elections = meters.counter("raft.leader.changes", "Elections of a leader that this node has seen");
        String decisions = "Transactions that the group decided while this node was the leader";
        this.committed = meters.counter("decisions", decisions, "outcome", "committed");
        this.aborted = meters.counter("decisions", decisions, "outcome", "aborted");
        this.deadlocks = meters.counter("locks.deadlocks", "Lock waits that failed because of a deadlock");
        this.refused = meters.counter(
                "commands.refused",
                "Commands that the group refused because of a limit or a rule; the sender's error names it");
        meters.gauge("raft.snapshot.size", "bytes", "Size of the last snapshot", () -> snapshotBytes);
        ProcessMeters.bindTo(meters.registry());
    }

    /** Adds the version of this software, as {@code --version} prints it. */
    public void version(String version) {
        meters.version(version);
    }

    /** Adds whether the node's credentials file has a fault. */
    public void measureCredentials(BooleanSupplier reloadFailing) {
        meters.gauge(
                "credentials.rejected",
                "",
                "1 while the changed credentials file has a fault and is ignored",
                () -> reloadFailing.getAsBoolean() ? 1 : 0);
    }

    /** Adds when the certificates of this process expire. */
    public void measure(CertificateWatch certificates) {
        CertificateGauges.register(meters, certificates);
    }

    /** Returns the route for {@code /metrics}. */
    public HttpRoute route() {
        return new MetricsRoute(meters.registry(), this::refresh);
    }

    /** Adds the gauges of the node's tree, and of its port for ZooKeeper's clients if it has one. */
    public void measure(TreeService tree, @Nullable ZooKeeperPort port) {
        TreeGauges.register(meters, tree, port);
    }

    /** Adds the meters of the node's memory budget. */
    public void measure(StateBudget budget) {
        meters.gauge(
                "state.size",
                "bytes",
                "Estimated memory of the replicated state",
                () -> budget.status().usedBytes());
        meters.gauge(
                "state.budget",
                "bytes",
                "Memory budget for the replicated state",
                () -> budget.status().budgetBytes());
        meters.gauge(
                "state.used.ratio",
                "",
                "Used part of the memory budget or of the fullest share, whichever is higher",
                () -> budget.status().usedRatio());
        meters.counted(
                "state.refusals", "Requests that this node refused because of the memory budget", budget::refusals);
    }

    /** Adds the meters of the ports for Eureka's and Consul's clients. */
    public void measure(DiscoveryPorts discovery) {
        meters.gauge(
                "discovery.silent.instances",
                "",
                "Instances of Eureka and Consul clients that the leader keeps although they are silent",
                discovery::silentInstances);
        for (ClientPort port : discovery.ports()) {
            meters.gauge(port.name() + ".connections", "", "Connections to this port", port::connections);
            meters.counted(port.name() + ".requests", "Requests on this port", port::requests);
            meters.counted(
                    port.name() + ".refusals", "Refused requests and connections; the log says why", port::refusals);
        }
    }

    /** Adds the gauge of the group's problems, which this check finds. */
    public void measureProblems(Callable<HealthReport> check) {
        problems = new ProblemGauges(Host.real(), meters, check);
    }

    private void refresh() {
        NodeGauges present = gauges;
        ProblemGauges found = problems;
        if (present != null && found != null) {
            found.refresh(present.isFollowing());
        }
        if (present != null) {
            present.refresh();
        }
    }

    @Override
    public void opened(NodeReadings node) {
        gauges = new NodeGauges(meters, node);
    }

    @Override
    public void answered(String kind, String result, long nanos) {
        Map<String, Series> ofKind = timed.get(kind);
        Series series = ofKind == null ? null : ofKind.get(result);
        if (series == null) {
            series = timed.computeIfAbsent(kind, first -> new ConcurrentHashMap<>())
                    .computeIfAbsent(result, first -> requests.series("kind", kind, "result", result));
        }
        series.record(nanos);
    }

    @Override
    public void committed(List<Result> results, long nanos) {
        commits.record(nanos);
        commands.add(results.size());
        for (Result result : results) {
            if (result instanceof Result.Decided decided) {
                count(decided.outcome());
            } else if (result instanceof Result.LockDeadlock) {
                deadlocks.increment();
            } else if (result instanceof Result.Refused) {
                refused.increment();
            }
        }
    }

    private void count(Outcome outcome) {
        if (outcome == Outcome.COMMITTED) {
            committed.increment();
        } else if (outcome == Outcome.ABORTED) {
            aborted.increment();
        }
    }

    @Override
    public void forced(long nanos) {
        forced.record(nanos);
    }

    @Override
    public void snapshotTaken(int bytes, long nanos) {
        snapshotBytes = bytes;
        snapshots.record(nanos);
    }

    @Override
    public void leaderChanged() {
        elections.increment();
    }
}
