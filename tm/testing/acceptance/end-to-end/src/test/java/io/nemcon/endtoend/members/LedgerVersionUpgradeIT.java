package io.nemcon.endtoend.members;

import static io.nemcon.endtoend.members.CommittingClient.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.group.RemoteGroup;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.endtoend.EndToEnd;
import io.nemcon.endtoend.NemconShell;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.harness.group.TmNodeProcess;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A rolling upgrade: the nodes of a group are replaced one by one with those of a later release, an observer last,
 * while transactions go on.
 */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
class LedgerVersionUpgradeIT extends EndToEnd {

    private TmGroup group;
    private RemoteGroup client;
    private NemconShell shell;

    @BeforeEach
    void startTheOldRelease() throws Exception {
        group = teardown.add(TmGroup.start(folder, VersionedNode.launch(VersionedNode.WITHOUT_LOCKS)))
                .awaitAllNodes();
        shell = new NemconShell("--nodes", group.endpoints(), "--timeout", "60000");
        client = teardown.add(GroupClients.connect(group.nodes()));
    }

    private static void replace(TmNodeProcess node, int release) throws IOException {
        node.process().kill();
        node.startAgain(VersionedNode.launch(release));
    }

    private void awaitSaid(String message, String... command) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            shell.run(command);
            assertThat(shell.said()).contains(message);
        });
    }

    private void awaitUpgraded(TmNodeProcess node) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            shell.run("member", "list");
            assertThat(shell.said().lines())
                    .as(shell.said())
                    .anyMatch(
                            row -> row.contains(node.address()) && row.contains(" yes ") && row.contains("release 15"));
        });
    }

    @Test
    void whatOnlyTheNewReleaseKnowsIsRefusedUntilTheLastNodeHasIt() throws Exception {
        List<TmNodeProcess> founders = group.nodes();
        TmNodeProcess observer = group.startJoiningNode();
        awaitSaid(observer.address(), "member", "add", observer.address());
        CommittingClient shop = new CommittingClient(client);
        try (AutoCloseable work = shop.commitAllTheTime()) {
            for (TmNodeProcess node : founders) {
                replace(node, VersionedNode.WITH_LOCKS);
                awaitUpgraded(node);
            }
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(shop.lock())
                            .contains("node " + observer.address() + " knows only 14: upgrade it"));
            awaitSaid("Ledger version in force (supported by all nodes): 14", "member", "list");
            awaitSaid("14, supports 15", "status");

            replace(observer, VersionedNode.WITH_LOCKS);

            awaitSaid("Ledger version in force (supported by all nodes): 15", "member", "list");
            assertThat(shop.lock()).isEqualTo("granted");
            refusesToGoBack(founders.get(2));
            refusesToJoin(group.startJoiningNode());
        }
        assertThat(shop.lock()).as("with one node away").isEqualTo("granted");
        assertThat(CommittingClient.outcomes(get(client.query(shop.latest())))).containsOnly(Outcome.COMMITTED);
    }

    private void refusesToGoBack(TmNodeProcess node) throws Exception {
        replace(node, VersionedNode.WITHOUT_LOCKS);
        ChildProcess old = node.process();
        assertThat(old.awaitEnd(TIMEOUT)).as(old.obituary()).isTrue();
        assertThat(old.tail())
                .contains("the group's ledger has version 15, and this node knows only 14: start it with the software");
    }

    private void refusesToJoin(TmNodeProcess node) throws Exception {
        awaitSaid(
                node.address() + " supports only ledger version 14, but the group uses version 15",
                "member",
                "add",
                node.address());
    }
}
