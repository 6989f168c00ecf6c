package io.nemcon.endtoend.members;

import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.group.GroupLaunch;
import io.nemcon.node.host.Host;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/**
 * A node of the current code that supports an older ledger version only. Unlike a real release, it lets a test choose
 * which features the next version brings.
 */
public final class VersionedNode {

    static final int WITHOUT_LOCKS = LedgerVersions.OLDEST_PEER;
    static final int WITH_LOCKS = WITHOUT_LOCKS + 1;

    private static final String VERSION = "test.ledgerVersion";

    private VersionedNode() {}

    /** Returns the launch of three such nodes. The two versions differ only in which one allows locks. */
    static GroupLaunch launch(int version) {
        return GroupLaunch.of(3)
                .withMain(VersionedNode.class)
                .with(JvmLaunch.SMALL.with("-D" + VERSION + "=" + version));
    }

    /** @param arguments the last one is the node's properties file */
    public static void main(String[] arguments) throws Exception {
        int version = Integer.getInteger(VERSION);
        LedgerVersions versions =
                new LedgerVersions(version, command -> isOfLocks(command) ? WITH_LOCKS : LedgerVersions.FIRST);
        NodeConfig config = NodeConfig.read(Path.of(arguments[arguments.length - 1]), Map.of(), List.of());
        try (TmServer server = new TmServer(Host.real(), config, "release " + version, versions)) {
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
