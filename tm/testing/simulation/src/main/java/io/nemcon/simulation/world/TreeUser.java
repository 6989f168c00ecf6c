package io.nemcon.simulation.world;

import io.nemcon.node.host.Host;
import io.nemcon.server.tree.Acl;
import io.nemcon.server.tree.Operation;
import io.nemcon.simulation.machine.Machine;
import io.nemcon.simulation.tree.TreeClient;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/** A thread of an application that has its own client of the tree. It works until the world closes for business. */
abstract class TreeUser {

    static final long MILLI = 1_000_000;

    final World world;
    final Host host;
    final SplittableRandom random;
    final TreeClient tree;

    TreeUser(World world, Machine machine, Host host, SplittableRandom random) {
        this.world = world;
        this.host = host;
        this.random = random;
        this.tree = new TreeClient(
                machine,
                host,
                world.network(),
                () -> world.nodes().get(random.nextInt(world.nodes().size())).port(),
                world.invariants().tree());
    }

    final void run() {
        tree.start();
        try {
            while (world.isOpenForBusiness()) {
                host.sleep(10 * MILLI + random.nextLong(400 * MILLI));
                work();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        tree.stop();
    }

    abstract void work() throws InterruptedException;

    final <T> T await(CompletableFuture<T> answer) {
        host.awaitDone(answer);
        return answer.join();
    }

    /** Stays away for about the session's timeout, so that the expiry and the client's return race with each other. */
    final void goOffline() {
        tree.disconnect(TreeClient.TIMEOUT_NS * 3 / 4 + random.nextLong(TreeClient.TIMEOUT_NS / 3));
    }

    static Operation create(String path, int flags) {
        return new Operation.Create(path, null, Acl.OPEN, flags, Operation.Create.NO_TTL);
    }
}
