package io.nemcon.simulation.world;

import io.nemcon.node.host.Host;
import io.nemcon.server.tree.Node;
import io.nemcon.server.tree.Operation;
import io.nemcon.server.tree.Tree;
import io.nemcon.simulation.machine.Machine;
import java.util.List;
import java.util.SplittableRandom;

/** Sends bursts of pipelined writes and reads, and moves its session from node to node in the middle of them. */
final class TreeWriter extends TreeUser {

    /** A container with ephemeral children. */
    private static final String MEMBERS = "/members";

    TreeWriter(World world, Machine machine, Host host, SplittableRandom random) {
        super(world, machine, host, random);
    }

    @Override
    void work() throws InterruptedException {
        List<String> members =
                await(tree.read(random.nextBoolean(), TreeWriter::members)).orElse(List.of());
        for (int left = random.nextInt(6); left > 0; left--) {
            tree.write(
                    random.nextInt(4) == 0
                            ? new Operation[] {operation(members), operation(members)}
                            : new Operation[] {operation(members)});
            if (random.nextInt(3) == 0) {
                host.sleep(random.nextLong(random.nextBoolean() ? MILLI : 100 * MILLI));
            }
        }
        switch (random.nextInt(50)) {
            case 0 -> goOffline();
            case 1 -> tree.closeSession();
            case 2, 3 -> tree.disconnect(0);
            case 4, 5, 6, 7, 8, 9 -> {
                tree.move();
                host.sleep(random.nextLong(10 * MILLI));
                tree.write(operation(members));
            }
            default -> {}
        }
    }

    private static List<String> members(Tree tree) {
        Node members = tree.nodes().find(MEMBERS);
        return members == null
                ? List.of()
                : members.childNames().stream().sorted().toList();
    }

    /** Many of these fail, and so undo the other operation of their write. */
    private Operation operation(List<String> members) {
        String setting = "/setting-" + random.nextInt(3);
        return switch (random.nextInt(8)) {
            case 0 -> create(setting, Operation.Create.PERSISTENT);
            case 1 -> create(MEMBERS, Operation.Create.CONTAINER);
            case 2 -> create(MEMBERS + "/named-" + random.nextInt(3), Operation.Create.EPHEMERAL);
            case 3 -> create(MEMBERS + "/numbered-", Operation.Create.EPHEMERAL_SEQUENTIAL);
            case 4, 5 -> new Operation.SetData(setting, new byte[] {(byte) random.nextInt()}, Operation.ANY_VERSION);
            default ->
                new Operation.Delete(
                        members.isEmpty() ? setting : MEMBERS + "/" + members.get(random.nextInt(members.size())),
                        Operation.ANY_VERSION);
        };
    }
}
