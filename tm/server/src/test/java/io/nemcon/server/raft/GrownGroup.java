package io.nemcon.server.raft;

import io.nemcon.core.codec.ByteChunks;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.ledger.LedgerSnapshot;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.ResultCodec;
import io.nemcon.core.protocol.Topics;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.Reply;
import io.nemcon.node.watch.WatchCodec;
import io.nemcon.node.watch.WatchPoint;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.client.WireClient;
import io.nemcon.wire.client.WireClientConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Nodes in processes of their own that begin with a given ledger, some clients that ask, and others. */
final class GrownGroup implements AutoCloseable {

    private static final int NODES = Integer.getInteger("nodes", 3);
    private static final int CLIENTS = 8;
    private static final long HEARTBEAT_MS = 2_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final List<ChildProcess> processes = new ArrayList<>();
    private final List<WireConnection> nodes = new ArrayList<>();
    private final WireClient wire =
            new WireClient(new WireClientConfig("growth", "", WireSecurity.none(), WireLimits.defaults()));
    private final ExecutorService callers = Executors.newFixedThreadPool(CLIENTS);
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<GrowingClient> clients = new ArrayList<>();
    private volatile int leader;

    /** What one piece of work took: microseconds of processor time of all nodes and of the leader, and latency. */
    record Cost(double allUs, double leaderUs, double medianMs, double p99Ms) {}

    /** @param others clients that only beat, and watch a service */
    GrownGroup(Path folder, int port, GrownLedger ledger, int others) throws Exception {
        List<WireEndpoint> members = IntStream.range(0, NODES)
                .mapToObj(i -> new WireEndpoint("127.0.0.1", port + i))
                .toList();
        ByteChunks state = LedgerSnapshot.capture(ledger.ledger);
        for (WireEndpoint member : members) {
            Path own = folder.resolve("node-" + member.port());
            RaftLogConfig config = RaftLogConfig.of("nemcon", member, members, List.of(), own);
            try (DataFolder made = DataFolder.open(own, config.group(), member)) {
                GroupRestore.write(made.snapshots(), new SnapshotFile(ledger.ledger.index(), 1, state), config);
            }
            processes.add(start(own, member, members));
            nodes.add(wire.connect(member));
        }
        for (WireConnection node : nodes) {
            node.awaitUp(TIMEOUT);
        }
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(new GrowingClient(this::ask, 1_000_000 + i));
        }
        List<Callable<Void>> opening = new ArrayList<>();
        for (int i = 0; i < others; i++) {
            long key = 2_000_000L + i;
            opening.add(() -> addOther(members.get(leader), key));
        }
        for (Future<Void> one : callers.invokeAll(opening)) {
            one.get();
        }
    }

    private static ChildProcess start(Path folder, WireEndpoint self, List<WireEndpoint> members) throws IOException {
        JvmLaunch launch = JvmLaunch.plain(
                List.of("-XX:FreqInlineSize=50", "-Xms32m", "-XX:+UseSerialGC", "-Xlog:gc:file=" + folder + ".gc"));
        ChildProcess node = ChildProcess.start(
                folder.getFileName().toString(),
                folder.getParent(),
                launch,
                GrownGroup.class,
                "node.listen=" + self,
                "data.folder=" + folder,
                "group.nodes=" + members.stream().map(WireEndpoint::toString).collect(Collectors.joining(",")));
        node.ignoreOutput();
        return node;
    }

    /** Runs a node until its standard input ends, as it does when the process that started it dies. */
    public static void main(String[] settings) throws Exception {
        NodeConfig config = NodeConfig.read(null, Map.of(), List.of(settings));
        try (TmServer node = new TmServer(config, "growth")) {
            node.start();
            while (System.in.read() >= 0) {}
        }
    }

    private Void addOther(WireEndpoint node, long key) throws InterruptedException {
        WireConnection line = wire.connect(node);
        line.awaitUp(TIMEOUT);
        GrowingClient client = new GrowingClient(command -> ask(line, command), key);
        WatchCodec.Request watch =
                new WatchCodec.Request(1, Topics.service(new ServiceName("watched")), WatchPoint.NOWHERE);
        line.call(LedgerProtocol.SERVICE, LedgerProtocol.WATCH, WatchCodec.encode(watch), TIMEOUT)
                .join();
        byte[] beat = LedgerProtocol.encodeSession(client.session());
        timer.scheduleAtFixedRate(
                () -> line.call(LedgerProtocol.SERVICE, LedgerProtocol.HEARTBEAT, beat, TIMEOUT),
                key % HEARTBEAT_MS,
                HEARTBEAT_MS,
                TimeUnit.MILLISECONDS);
        return null;
    }

    private static Result ask(WireConnection node, Command command) {
        byte[] answer = node.call(LedgerProtocol.SERVICE, LedgerProtocol.PROPOSE, CommandCodec.encode(command), TIMEOUT)
                .join();
        return ResultCodec.decode(Reply.fromBytes(answer).body());
    }

    /** Asks the leader, which is searched if there is another one. */
    private Result ask(Command command) {
        long giveUp = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            int asked = leader;
            try {
                return ask(nodes.get(asked), command);
            } catch (CompletionException notHere) {
                if (System.nanoTime() - giveUp > 0) {
                    throw notHere;
                }
                leader = (asked + 1) % NODES;
            }
        }
    }

    private List<Long> processorTimeNs() {
        return processes.stream()
                .map(child -> ProcessHandle.of(child.pid()).orElseThrow())
                .map(process -> process.info().totalCpuDuration().orElseThrow().toNanos())
                .toList();
    }

    /** Has each client do this so many times. */
    Cost measure(GrowingClient.Work work, int times) throws Exception {
        List<Long> before = processorTimeNs();
        List<Callable<List<Long>>> all = new ArrayList<>();
        for (GrowingClient client : clients) {
            all.add(() -> {
                List<Long> took = new ArrayList<>();
                long began = System.nanoTime();
                for (int i = 0; i < times; i++) {
                    client.work(work, true);
                    long now = System.nanoTime();
                    took.add(now - began);
                    began = now;
                }
                return took;
            });
        }
        List<Long> took = new ArrayList<>();
        for (Future<List<Long>> one : callers.invokeAll(all)) {
            took.addAll(one.get());
        }
        List<Long> after = processorTimeNs();
        took.sort(null);
        double ns = IntStream.range(0, NODES)
                .mapToLong(i -> after.get(i) - before.get(i))
                .sum();
        return new Cost(
                ns / 1e3 / took.size(),
                (after.get(leader) - before.get(leader)) / 1e3 / took.size(),
                took.get(took.size() / 2) / 1e6,
                took.get(took.size() * 99 / 100) / 1e6);
    }

    /** Returns the milliseconds of processor time that all nodes take in a second without requests. */
    double idle(int seconds) throws InterruptedException {
        long before = processorTimeNs().stream().mapToLong(Long::longValue).sum();
        Thread.sleep(seconds * 1_000L);
        return (processorTimeNs().stream().mapToLong(Long::longValue).sum() - before) / 1e6 / seconds;
    }

    @Override
    public void close() {
        timer.shutdownNow();
        callers.shutdownNow();
        wire.close();
        processes.forEach(ChildProcess::close); // before their folders are deleted
    }
}
