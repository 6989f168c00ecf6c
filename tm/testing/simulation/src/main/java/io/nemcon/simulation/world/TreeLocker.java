package io.nemcon.simulation.world;

import io.nemcon.client.Nemcon;
import io.nemcon.core.id.Gtrid;
import io.nemcon.node.host.Host;
import io.nemcon.server.tree.Node;
import io.nemcon.server.tree.Operation;
import io.nemcon.server.tree.Outcome;
import io.nemcon.server.tree.Pins;
import io.nemcon.server.tree.Tree;
import io.nemcon.simulation.machine.Machine;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/**
 * Takes a lock by ZooKeeper's recipe, and makes a transfer that the lock guards, in the steps of {@code
 * TransactionalMutex}. It polls instead of watching. It often gives its node or its session up before the commit, so
 * that only the pin keeps the next holder waiting.
 */
final class TreeLocker extends TreeUser {

    private static final String LOCK = "/lock";
    private static final int SEQUENCE_DIGITS = 10;

    private final Nemcon client;
    private final Transfers transfers;

    TreeLocker(World world, Machine machine, Host host, Nemcon client, SplittableRandom random) {
        super(world, machine, host, random);
        this.client = client;
        this.transfers = new Transfers(world, machine, host, client, random.split());
    }

    @Override
    void work() throws InterruptedException {
        String prefix = LOCK + "/" + Long.toHexString(random.nextLong()) + "-";
        Optional<String> held = acquire(prefix);
        if (held.isPresent()) {
            String node = held.get();
            world.invariants().tree().acquired(node);
            transfers.transfer(gtrid -> guard(gtrid, node));
            while (await(delete(node)).isEmpty() && world.isOpenForBusiness()) {
                pause();
            }
        }
    }

    /** Returns the own node once it is the first. The prefix identifies a node whose creation was not answered. */
    private Optional<String> acquire(String prefix) throws InterruptedException {
        while (world.isOpenForBusiness()) {
            Optional<List<String>> queue = await(tree.read(false, TreeLocker::queue));
            if (queue.isPresent() && queue.get().stream().noneMatch(node -> node.startsWith(prefix))) {
                tree.write(create(LOCK, Operation.Create.PERSISTENT));
                tree.write(create(prefix, Operation.Create.EPHEMERAL_SEQUENTIAL));
            } else if (queue.isPresent() && queue.get().get(0).startsWith(prefix)) {
                return Optional.of(queue.get().get(0));
            } else {
                pause();
            }
        }
        return Optional.empty();
    }

    private static List<String> queue(Tree tree) {
        Node lock = tree.nodes().find(LOCK);
        return lock == null
                ? List.of()
                : lock.childNames().stream()
                        .map(name -> LOCK + "/" + name)
                        .sorted(Comparator.comparing((String node) -> node.substring(node.length() - SEQUENCE_DIGITS))
                                .thenComparing(Comparator.naturalOrder()))
                        .toList();
    }

    private boolean guard(Gtrid gtrid, String node) throws InterruptedException {
        sometimesLose(node, 20);
        client.userTransaction().lockShared(Pins.lockOf(node));
        long owner =
                await(tree.read(true, replica -> pinnedOwner(replica, node))).orElse(0L);
        if (owner == 0 || owner != tree.session()) {
            return false;
        }
        world.invariants().tree().guarded(gtrid, node);
        host.sleep(random.nextLong(random.nextInt(4) == 0 ? 1_000 * MILLI : 10 * MILLI));
        sometimesLose(node, 4);
        return true;
    }

    /** Returns 0 if the node is not pinned, or has no owner. */
    private static long pinnedOwner(Tree tree, String path) {
        Node node = tree.nodes().find(path);
        return node != null && tree.isPinned(path) ? node.stat().ephemeralOwner() : 0;
    }

    private void sometimesLose(String node, int onceIn) {
        switch (random.nextInt(onceIn)) {
            case 0 -> delete(node);
            case 1 -> tree.closeSession();
            default -> {}
        }
    }

    private CompletableFuture<Optional<Outcome>> delete(String node) {
        return tree.write(new Operation.Delete(node, Operation.ANY_VERSION));
    }

    private void pause() throws InterruptedException {
        host.sleep(10 * MILLI + random.nextLong(200 * MILLI));
    }
}
