package io.nemcon.harness.group;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.node.NodeStatus;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireSecurity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The coordinator nodes of the demo. Thread-safe. */
public final class TmGroup implements AutoCloseable {

    private static final int STARTS_MAX = 3;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration ASK_AGAIN = Duration.ofMillis(50);

    private final List<TmNodeProcess> nodes;
    private final int voters;
    private final Leaders leaders;

    private TmGroup(List<TmNodeProcess> nodes, int voters, WireSecurity security) {
        this.leaders = new Leaders(security);
        this.nodes = List.copyOf(nodes);
        this.voters = voters;
    }

    /**
     * Starts the nodes and waits until one leads. If another process has taken a port, starts all of them again with
     * other ports.
     */
    public static TmGroup start(Path folder, int size) throws IOException, InterruptedException {
        return start(folder, GroupLaunch.of(size));
    }

    /** Starts voters with this launch. */
    public static TmGroup start(Path folder, int size, JvmLaunch jvm) throws IOException, InterruptedException {
        return start(folder, GroupLaunch.of(size).with(jvm));
    }

    public static TmGroup start(Path folder, GroupLaunch launch) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            WireSecurity security = launch.security();
            TmGroup group =
                    new TmGroup(processes(folder.resolve("group-" + attempt), launch), launch.voters(), security);
            try {
                group.awaitLeader();
                return group;
            } catch (IOException | InterruptedException e) {
                boolean portWasTaken = group.nodes.stream()
                        .anyMatch(node -> node.process().tail().contains("already in use"));
                group.close();
                if (e instanceof InterruptedException interrupt) {
                    throw interrupt;
                }
                if (attempt == STARTS_MAX || !portWasTaken) {
                    throw e;
                }
            }
        }
    }

    private static List<TmNodeProcess> processes(Path folder, GroupLaunch launch) throws IOException {
        Files.createDirectories(folder);
        List<WireEndpoint> endpoints = WireEndpoints.free(launch.nodes());
        List<TmNodeProcess> started = new ArrayList<>();
        try {
            for (int i = 0; i < endpoints.size(); i++) {
                started.add(TmNodeProcess.start(i, endpoints, folder, launch));
            }
            return started;
        } catch (IOException e) {
            started.forEach(node -> node.process().close());
            throw e;
        }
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
        return nodes;
    }

    /** Returns a node that is not this one. */
    public TmNodeProcess otherThan(TmNodeProcess node) {
        return nodes.stream().filter(one -> one != node).findFirst().orElseThrow();
    }

    /** Returns the addresses of the voters, for clients. */
    public String endpoints() {
        return join(nodes.subList(0, voters));
    }

    /** Returns the addresses of the observers; empty if there are none. */
    public String observers() {
        return join(nodes.subList(voters, nodes.size()));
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
