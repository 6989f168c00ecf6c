package io.nemcon.harness.group;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.node.NodeStatus;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A group of coordinator nodes, each a process with the product's default timeouts. Thread-safe. */
public final class TmGroup implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration ASK_AGAIN = Duration.ofMillis(50);

    private final List<TmNodeProcess> nodes = new CopyOnWriteArrayList<>();
    private final Path folder;
    private final GroupLaunch launch;
    private final Leaders leaders;

    private TmGroup(Path folder, GroupLaunch launch) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.launch = launch;
        this.leaders = new Leaders(launch.security());
    }

    /** Starts the nodes and waits until one leads. */
    public static TmGroup start(Path folder, int size) throws IOException, InterruptedException {
        return start(folder, GroupLaunch.of(size));
    }

    /** Starts voters with this launch. */
    public static TmGroup start(Path folder, int size, JvmLaunch jvm) throws IOException, InterruptedException {
        return start(folder, GroupLaunch.of(size).with(jvm));
    }

    public static TmGroup start(Path folder, GroupLaunch launch) throws IOException, InterruptedException {
        return start(folder, launch, WireEndpoints.free(launch.nodes()));
    }

    /** Starts nodes that are reached at these addresses. A node behind a proxy has {@code node.listen} in its settings. */
    public static TmGroup start(Path folder, GroupLaunch launch, List<WireEndpoint> endpoints)
            throws IOException, InterruptedException {
        TmGroup group = startWithoutWaiting(folder, launch, endpoints);
        try {
            group.awaitLeader();
            return group;
        } catch (IOException | InterruptedException e) {
            group.close();
            throw e;
        }
    }

    /** Starts the nodes and asks them nothing, so they may be of a release that this build cannot talk to. */
    public static TmGroup startWithoutWaiting(Path folder, GroupLaunch launch, List<WireEndpoint> endpoints)
            throws IOException {
        TmGroup group = new TmGroup(folder.resolve("coordinators"), launch);
        try {
            for (int i = 0; i < endpoints.size(); i++) {
                group.nodes.add(TmNodeProcess.start(i, endpoints, group.folder, launch));
            }
            return group;
        } catch (IOException e) {
            group.close();
            throw e;
        }
    }

    /** Starts one more node, and waits until it answers. It is not a member until {@code nemcon member add}. */
    public synchronized TmNodeProcess startJoiningNode() throws IOException, InterruptedException {
        List<WireEndpoint> endpoints = Stream.concat(
                        nodes.stream().map(TmNodeProcess::endpoint), WireEndpoints.free(1).stream())
                .toList();
        TmNodeProcess node = TmNodeProcess.start(nodes.size(), endpoints, folder, launch);
        nodes.add(node);
        awaitStatus(node);
        return node;
    }

    /** Waits until the node answers, and returns its status. */
    public NodeStatus awaitStatus(TmNodeProcess node) throws IOException, InterruptedException {
        return awaitStatus(node, any -> true);
    }

    /**
     * Waits until the node reports such a status, and returns it.
     *
     * @throws IOException if the node ends before that, or has not reported it after some minutes
     */
    public NodeStatus awaitStatus(TmNodeProcess node, Predicate<NodeStatus> wanted)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (true) {
            NodeStatus status = leaders.statuses(List.of(node.endpoint())).get(node.endpoint());
            if (status != null && wanted.test(status)) {
                return status;
            }
            if (!node.process().isAlive() || System.nanoTime() > deadline) {
                throw new IOException("a coordinator node did not reach the expected status; it reported "
                        + (status == null ? "nothing" : status) + "; "
                        + node.process().obituary());
            }
            Thread.sleep(ASK_AGAIN.toMillis());
        }
    }

    /** Waits until every node knows a leader. {@link #start} waits only for a quorum. */
    public TmGroup awaitAllNodes() throws IOException, InterruptedException {
        for (TmNodeProcess node : nodes) {
            awaitStatus(node, status -> !status.leader().isEmpty());
        }
        return this;
    }

    /**
     * Waits until a node leads, and returns it.
     *
     * @throws IOException if a node ends by itself before that, or none leads after some minutes
     */
    public TmNodeProcess awaitLeader() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (true) {
            Optional<TmNodeProcess> leader = leader();
            if (leader.isPresent()) {
                return leader.get();
            }
            for (TmNodeProcess node : nodes) {
                if (node.process().endedByItself()) {
                    throw new IOException("a coordinator node did not start: "
                            + node.process().obituary());
                }
            }
            if (System.nanoTime() > deadline) {
                throw new IOException("no coordinator node leads after " + START_TIMEOUT.toSeconds() + " s; "
                        + nodes.get(0).process().obituary());
            }
            Thread.sleep(ASK_AGAIN.toMillis());
        }
    }

    public List<TmNodeProcess> nodes() {
        return List.copyOf(nodes);
    }

    /** Returns a node that is not this one. */
    public TmNodeProcess otherThan(TmNodeProcess node) {
        return nodes.stream().filter(one -> one != node).findFirst().orElseThrow();
    }

    /** Returns the addresses of the voters, for clients. */
    public String endpoints() {
        return join(nodes().subList(0, launch.voters()));
    }

    /** Returns the addresses of the observers; empty if there are none. */
    public String observers() {
        return join(nodes().subList(launch.voters(), launch.nodes()));
    }

    /** Returns the connect string for ZooKeeper's clients, see {@link GroupLaunch#withZooKeeperPorts}. */
    public String zooKeeperEndpoints() {
        return String.join(
                ",", nodes.stream().map(TmNodeProcess::zooKeeperEndpoint).toList());
    }

    private static String join(List<TmNodeProcess> some) {
        return WireEndpoints.join(some.stream().map(TmNodeProcess::endpoint).toList());
    }

    public List<ChildProcess> processes() {
        return nodes.stream().map(TmNodeProcess::process).toList();
    }

    /** Returns the ids of their processes. */
    public List<Long> pids() {
        return processes().stream().map(ChildProcess::pid).toList();
    }

    /**
     * Returns the node that says it leads. If several do, as they may right after a change, returns the one with the
     * highest term.
     */
    public Optional<TmNodeProcess> leader() {
        return leaders.find(nodes.stream()
                        .filter(node -> node.process().isAlive())
                        .map(TmNodeProcess::endpoint)
                        .toList())
                .flatMap(leader -> nodes.stream()
                        .filter(node -> node.endpoint().equals(leader))
                        .findFirst());
    }

    /** Returns how many commits the leader knows of; empty if no node leads. */
    public OptionalLong committedAtLeader() {
        return leaders.leader(nodes.stream()
                        .filter(node -> node.process().isAlive())
                        .map(TmNodeProcess::endpoint)
                        .toList())
                .map(status -> OptionalLong.of(status.committed()))
                .orElse(OptionalLong.empty());
    }

    /** Returns the highest term that a node knows. Each election raises it, even if the same node wins. */
    public long term() {
        return leaders.statuses(nodes.stream().map(TmNodeProcess::endpoint).toList()).values().stream()
                .mapToLong(NodeStatus::term)
                .max()
                .orElse(0);
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.process().expectEnd());
        leaders.close();
        nodes.parallelStream().forEach(node -> node.process().close());
    }
}
