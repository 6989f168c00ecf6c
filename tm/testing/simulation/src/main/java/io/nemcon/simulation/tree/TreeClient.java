package io.nemcon.simulation.tree;

import io.nemcon.node.host.Host;
import io.nemcon.server.tree.Code;
import io.nemcon.server.tree.Operation;
import io.nemcon.server.tree.Outcome;
import io.nemcon.server.tree.Tree;
import io.nemcon.server.tree.TreeCommand;
import io.nemcon.server.tree.TreeLimits;
import io.nemcon.simulation.check.TreeRules;
import io.nemcon.simulation.machine.Machine;
import io.nemcon.simulation.network.OrderedStream;
import io.nemcon.simulation.network.SimNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client of the tree that behaves like ZooKeeper's own. It pings, gives a silent connection up, and attaches its
 * session at any node. It opens a new session when the old one has expired, and never sends a request twice. An empty
 * answer means that the connection was lost.
 */
public final class TreeClient {

    private static final int TIMEOUT_MS = TreeLimits.SESSION_TIMEOUT_MIN_MS;

    /** The timeout of every session. */
    public static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);

    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final byte[] PASSWORD_HASH = new byte[32];

    private final Machine machine;
    private final Host host;
    private final SimNetwork network;
    private final Supplier<TreePort> anyPort;
    private final TreeRules rules;
    private final Host.Timer timer;
    private @Nullable Connection connection;
    private long session;
    private long lastZxid;
    private long offlineUntilNanos;

    public TreeClient(Machine machine, Host host, SimNetwork network, Supplier<TreePort> anyPort, TreeRules rules) {
        this.machine = machine;
        this.host = host;
        this.network = network;
        this.anyPort = anyPort;
        this.rules = rules;
        this.timer = host.timer("tree client");
    }

    public void start() {
        timer.repeat(this::tick, TICK_NS);
    }

    /** Ends the client without a word, so that its session has to expire. */
    public void stop() {
        timer.close();
        disconnect(0);
    }

    /** Returns 0 if the client has no session. */
    public long session() {
        return session;
    }

    /** Gives the connection up, and attaches the session again after this time. */
    public void disconnect(long forNs) {
        offlineUntilNanos = host.nanoTime() + forNs;
        if (connection != null) {
            connection.hangUp();
        }
    }

    /** Attaches the session at any node at once. The former node is not told, and may still forward earlier writes. */
    public void move() {
        if (connection != null) {
            connection.lost();
        }
        connect(anyPort.get());
    }

    /** Sends a write, without waiting for earlier ones. */
    public CompletableFuture<Optional<Outcome>> write(Operation... operations) {
        Connection open = connection;
        if (open == null || !open.attached) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return open.change(rules.write(open.id, session, List.of(operations)));
    }

    /** Closes the session. The client then opens a new one. */
    public CompletableFuture<Optional<Outcome>> closeSession() {
        Connection open = connection;
        if (open == null || !open.attached) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return open.change(new TreeCommand.CloseSession(open.id, session));
    }

    /** @param reading runs at the node, and must not keep anything of the tree */
    public <T> CompletableFuture<Optional<T>> read(boolean sync, Function<Tree, T> reading) {
        Connection open = connection;
        if (open == null || !open.attached) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        long atLeast = sync ? rules.acknowledgedZxid() : 0;
        CompletableFuture<Optional<T>> answer = open.expectAnswer();
        open.send(new Request.Read(sync, tree -> {
            T value = reading.apply(tree);
            open.reply(tree, zxid -> {
                rules.read(machine.name(), zxid, Math.max(atLeast, lastZxid));
                answer.complete(Optional.of(value));
            });
        }));
        return answer;
    }

    private void tick() {
        Connection open = connection;
        long nowNanos = host.nanoTime();
        if (open == null) {
            connect(anyPort.get());
        } else if (nowNanos - open.heardNanos > TIMEOUT_NS * 2 / 3) {
            open.hangUp();
        } else if (nowNanos - open.sentNanos > TIMEOUT_NS / 4) {
            read(false, Tree::zxid); // a ping
        }
    }

    private void connect(TreePort port) {
        if (host.nanoTime() >= offlineUntilNanos && !port.refuses()) {
            connection = new Connection(port);
            connection.attach();
        }
    }

    private final class Connection {

        private final long id = host.randomLong();
        private final TreePort port;
        private final OrderedStream toPort;
        private final OrderedStream toClient;
        private final List<Runnable> onLoss = new ArrayList<>();
        private boolean attached;
        private long heardNanos = host.nanoTime();
        private long sentNanos;

        private Connection(TreePort port) {
            this.port = port;
            this.toPort = network.stream(machine, port.machine());
            this.toClient = network.stream(port.machine(), machine);
        }

        private void attach() {
            long sentNs = machine.scheduler().nowNs();
            machine.trace(() -> "attaches session " + session + " at " + port.machine() + " by connection " + id);
            toPort.send(() -> port.accept(id, () -> toClient.send(this::lost)));
            TreeCommand.FromClient command = session == 0
                    ? new TreeCommand.OpenSession(id, PASSWORD_HASH, TIMEOUT_MS)
                    : new TreeCommand.AttachSession(id, session, PASSWORD_HASH, TIMEOUT_MS);
            send(new Request.Change(
                    command,
                    (tree, outcome) -> reply(tree, zxid -> {
                        attached = outcome.code() == Code.OK;
                        session = !attached ? 0 : session == 0 ? zxid : session;
                        if (attached) {
                            rules.renewed(session, sentNs, TIMEOUT_NS);
                        }
                    })));
        }

        private CompletableFuture<Optional<Outcome>> change(TreeCommand.FromClient command) {
            CompletableFuture<Optional<Outcome>> answer = expectAnswer();
            send(new Request.Change(
                    command,
                    (tree, outcome) -> reply(tree, zxid -> {
                        rules.acknowledged(command, zxid);
                        answer.complete(Optional.of(outcome));
                    })));
            return answer;
        }

        private <T> CompletableFuture<Optional<T>> expectAnswer() {
            CompletableFuture<Optional<T>> answer = new CompletableFuture<>();
            onLoss.add(() -> answer.complete(Optional.empty()));
            return answer;
        }

        private void send(Request request) {
            sentNanos = host.nanoTime();
            toPort.send(() -> port.receive(id, request));
        }

        /** Called at the node. The client gets the zxid of the tree that has answered. */
        private void reply(Tree tree, LongConsumer atClient) {
            long zxid = tree.zxid();
            toClient.send(() -> {
                if (connection == this) {
                    heardNanos = host.nanoTime();
                    atClient.accept(zxid);
                    lastZxid = Math.max(lastZxid, zxid);
                }
            });
        }

        private void hangUp() {
            toPort.send(() -> port.hungUp(id));
            lost();
        }

        private void lost() {
            if (connection == this) {
                connection = null;
                onLoss.forEach(Runnable::run);
            }
        }
    }
}
