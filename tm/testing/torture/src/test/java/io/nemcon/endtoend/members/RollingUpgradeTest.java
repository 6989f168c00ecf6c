package io.nemcon.endtoend.members;

import static io.nemcon.endtoend.members.CommittingClient.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.group.RemoteGroup;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.endtoend.NemconShell;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.group.WireEndpoints;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A rolling upgrade: the nodes of a group are replaced one by one with those of a later release, an observer last,
 * while transactions go on.
 */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
@Tag("long")
class RollingUpgradeTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir
    Path folder;

    private final Map<WireEndpoint, ChildProcess> processes = new LinkedHashMap<>();
    private List<WireEndpoint> nodes = List.of();
    private RemoteGroup client;
    private NemconShell shell;

    @BeforeEach
    void startTheOldRelease() throws IOException {
        nodes = WireEndpoints.free(5);
        for (WireEndpoint founder : founders()) {
            start(founder, ReleasedNode.WITHOUT_LOCKS);
        }
        shell = new NemconShell("--nodes", WireEndpoints.join(founders()), "--timeout", "60000");
        client = OwnNodes.connect(TIMEOUT, founders());
    }

    @AfterEach
    void stop() {
        client.close();
        processes.values().forEach(ChildProcess::kill);
    }

    private List<WireEndpoint> founders() {
        return nodes.subList(0, 3);
    }

    private WireEndpoint observer() {
        return nodes.get(3);
    }

    private ChildProcess start(WireEndpoint node, int release) throws IOException {
        String name = "tm-" + node.port();
        ChildProcess process = ChildProcess.start(
                name,
                folder,
                JvmLaunch.SMALL,
                ReleasedNode.class,
                Integer.toString(release),
                "node.listen=" + node,
                "group.nodes=" + WireEndpoints.join(founders()),
                "group.join=" + !founders().contains(node),
                "raft.electionTimeout=1s",
                "data.folder=" + folder.resolve(name));
        process.ignoreOutput();
        processes.put(node, process);
        return process;
    }

    private void replace(WireEndpoint node, int release) throws IOException {
        processes.get(node).kill();
        start(node, release);
    }

    private void awaitSaid(String message, String... command) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            shell.run(command);
            assertThat(shell.said()).contains(message);
        });
    }

    private void awaitUpgraded(WireEndpoint node) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            shell.run("member", "list");
            assertThat(shell.said().lines())
                    .as(shell.said())
                    .anyMatch(
                            row -> row.contains(node.toString()) && row.contains(" yes ") && row.contains("release 2"));
        });
    }

    @Test
    void whatOnlyTheNewReleaseKnowsIsRefusedUntilTheLastNodeHasIt() throws Exception {
        start(observer(), ReleasedNode.WITHOUT_LOCKS);
        awaitSaid(observer().toString(), "member", "add", observer().toString());
        CommittingClient shop = new CommittingClient(client);
        try (AutoCloseable work = shop.commitAllTheTime()) {
            for (WireEndpoint node : founders()) {
                replace(node, ReleasedNode.WITH_LOCKS);
                awaitUpgraded(node);
            }
            await().atMost(TIMEOUT).untilAsserted(() -> assertThat(shop.lock())
                    .contains("node " + observer() + " knows only 1: upgrade it"));
            awaitSaid("Ledger version in force (supported by all nodes): 1", "member", "list");
            awaitSaid("1, supports 2", "status");

            replace(observer(), ReleasedNode.WITH_LOCKS);

            awaitSaid("Ledger version in force (supported by all nodes): 2", "member", "list");
            assertThat(shop.lock()).isEqualTo("granted");
            refusesToGoBack(founders().get(2));
            refusesToJoin(nodes.get(4));
        }
        assertThat(shop.lock()).as("with one node away").isEqualTo("granted");
        assertThat(CommittingClient.outcomes(get(client.query(shop.latest())))).containsOnly(Outcome.COMMITTED);
    }

    private void refusesToGoBack(WireEndpoint node) throws Exception {
        replace(node, ReleasedNode.WITHOUT_LOCKS);
        ChildProcess old = processes.get(node);
        assertThat(old.awaitEnd(TIMEOUT)).as(old.obituary()).isTrue();
        assertThat(old.tail())
                .contains("the group's ledger has version 2, and this node knows only 1: start it with the software");
    }

    private void refusesToJoin(WireEndpoint node) throws Exception {
        start(node, ReleasedNode.WITHOUT_LOCKS);
        awaitSaid(
                node + " supports only ledger version 1, but the group uses version 2",
                "member",
                "add",
                node.toString());
    }
}
