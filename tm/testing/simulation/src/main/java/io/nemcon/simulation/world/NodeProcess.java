package io.nemcon.simulation.world;

import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.log.LogException;
import io.nemcon.server.config.ZooKeeperConfig;
import io.nemcon.server.ledger.LedgerService;
import io.nemcon.server.tree.service.TreeService;
import io.nemcon.simulation.log.SimLog;
import io.nemcon.simulation.machine.Machine;
import io.nemcon.simulation.machine.SimHost;
import io.nemcon.simulation.network.SimNetwork;
import io.nemcon.simulation.tree.TreePort;
import java.time.Duration;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A coordinator node: the real ledger node, tree and services, over a simulated log and network. */
final class NodeProcess extends SimProcess {

    private static final long MILLI = 1_000_000;

    /** The port of the current incarnation, or of the last one; null in a world without the tree. */
    private @Nullable TreePort port;

    private @Nullable LedgerNode ledger;

    NodeProcess(World world, String name) {
        super(world, name);
    }

    @Override
    void live(Machine machine) {
        SimLog log = world().group().open(machine);
        SimHost host = new SimHost(machine);
        TreeService tree = world().hasTree() ? tree(machine, log) : null;
        LedgerNode node = new LedgerNode(
                host,
                config(),
                tree == null ? log : log.forLedger(tree.ledgerLog()),
                cause -> world().invariants().stopped(machine.name(), cause));
        ledger = node;
        LedgerService service = new LedgerService(host, node, "simulated");
        if (tree == null) {
            world().network().listen(machine, service);
        } else {
            world().network().listen(machine, service, tree.wireService(ZooKeeperConfig.OFF));
        }
        machine.after(0, () -> {
            try {
                node.start();
            } catch (LogException impossible) {
                throw new IllegalStateException(impossible);
            }
            service.open();
        });
    }

    /** Creates the tree, whose thread is sometimes far behind that of the ledger. */
    private TreeService tree(Machine machine, SimLog log) {
        SplittableRandom random = world().random().split();
        SimHost host = new SimHost(machine, () -> random.nextLong(random.nextInt(20) == 0 ? 100 * MILLI : MILLI / 5));
        TreeService.Config config = new TreeService.Config(
                SimNetwork.endpointOf(name()),
                leader -> world().network().connect(machine, leader, (service, method, payload) -> {}, (up, why) -> {}),
                Duration.ofSeconds(1),
                waiting -> {});
        TreeService tree = new TreeService(host, config, log, () -> Objects.requireNonNull(ledger));
        port = new TreePort(machine, host, tree, world().invariants().tree());
        tree.serve(port);
        return tree;
    }

    TreePort port() {
        return Objects.requireNonNull(port);
    }

    long zxid() {
        return port().zxid();
    }

    void failTree() {
        port().failAtNextChange();
    }

    void restartIfTreeFailed() {
        if (isAlive() && port().isFailing()) {
            kill();
            start();
        }
    }

    private LedgerNodeConfig config() {
        Plan plan = world().plan();
        LedgerNodeConfig usual = LedgerNodeConfig.forGroup();
        return new LedgerNodeConfig(
                usual.endSessionsAtStart(),
                World.GRACE,
                Duration.ofMillis(plan.retentionMs()),
                Duration.ofMillis(plan.hashIntervalMs()),
                usual.commandsWaitingMax(),
                usual.commandsPerEntryMax(),
                plan.entriesInFlight(),
                Duration.ZERO, // so that often several are lost with a leader
                usual.versions());
    }
}
