package io.nemcon.simulation.tree;

import io.nemcon.server.tree.Outcome;
import io.nemcon.server.tree.Tree;
import io.nemcon.server.tree.TreeCommand;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** A request of a client. The port calls its {@code answer} on the tree's thread. */
sealed interface Request {

    /** Is answered when the port's own tree has applied the command. */
    record Change(TreeCommand.FromClient command, BiConsumer<Tree, Outcome> answer) implements Request {}

    /** @param sync whether the port's tree has to catch up with the leader first */
    record Read(boolean sync, Consumer<Tree> answer) implements Request {}
}
