package io.nemcon.endtoend.members;

import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.node.host.Host;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/**
 * A coordinator node as some release would have it: one that knows the ledger's first version alone, or a later one,
 * which brought locks.
 */
public final class ReleasedNode {

    static final int WITHOUT_LOCKS = 1;
    static final int WITH_LOCKS = 2;

    private ReleasedNode() {}

    /** @param arguments the latest version that it knows, then its settings */
    public static void main(String[] arguments) throws Exception {
        LedgerVersions versions =
                new LedgerVersions(Integer.parseInt(arguments[0]), command -> isOfLocks(command) ? WITH_LOCKS : 1);
        NodeConfig config = NodeConfig.read(null, Map.of(), List.of(arguments).subList(1, arguments.length));
        try (TmServer server = new TmServer(Host.real(), config, "release " + arguments[0], versions)) {
            server.start();
            server.stopped().get();
        } catch (ExecutionException failed) {
            System.err.println(
                    "the node stopped itself: " + failed.getCause()); // the last word, as `nemcon server` has it
            System.exit(1);
        }
    }

    private static boolean isOfLocks(Command command) {
        return command instanceof Command.FromSession request && request.body() instanceof LockCommand;
    }
}
