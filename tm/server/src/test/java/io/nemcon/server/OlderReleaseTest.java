package io.nemcon.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.Role;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node's release is set back after the group had gone on to a later version of the ledger. */
class OlderReleaseTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    /**
     * A snapshot is read when the node starts, and nobody can connect before that is done: not a readiness probe
     * either.
     */
    @Test
    void aSnapshotOfALaterVersionIsRefusedAtTheStartWithWhatToDo() throws Exception {
        NodeConfig config = NodeConfig.read(
                null, Map.of(), List.of("node.listen=" + FreePorts.address(), "data.folder=" + folder.resolve("node")));
        int ours = LedgerVersions.OURS.newest();
        LedgerVersions later = new LedgerVersions(ours + 1, command -> 1);
        try (TmServer node = new TmServer(Host.real(), config, "later", later)) {
            node.start();
            await().atMost(TIMEOUT).until(() -> node.state().role() == Role.LEADER);
            await().atMost(TIMEOUT).until(() -> {
                node.snapshot();
                return hasSnapshot();
            });
        }
        List<Boolean> reachable = new CopyOnWriteArrayList<>();
        Host host = telling(() -> reachable.add(isReachable(config.listen())));
        try (TmServer node = new TmServer(host, config, "older")) {
            assertThatThrownBy(node::start)
                    .isInstanceOf(LogException.class)
                    .hasMessage("the group's ledger has version " + (ours + 1) + ", and this node knows only " + ours
                            + ":" + " start it with the software that the other nodes have");
        }
        assertThat(reachable).isNotEmpty().containsOnly(false);
    }

    /** The real machine, which does this first whenever the node asks for a thread, a timer or the time. */
    private static Host telling(Runnable first) {
        return (Host) Proxy.newProxyInstance(
                Host.class.getClassLoader(), new Class<?>[] {Host.class}, (proxy, method, arguments) -> {
                    first.run();
                    return method.invoke(Host.real(), arguments);
                });
    }

    private static boolean isReachable(WireEndpoint node) {
        try (Socket socket = new Socket(node.host(), node.port())) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }

    private boolean hasSnapshot() throws Exception {
        Path snapshots = folder.resolve("node/snapshots");
        if (!Files.isDirectory(snapshots)) {
            return false;
        }
        try (Stream<Path> all = Files.list(snapshots)) {
            return all.anyMatch(one -> one.getFileName().toString().matches("snapshot_\\d+"));
        }
    }
}
