package io.nemcon.endtoend.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.endtoend.EndToEnd;
import io.nemcon.endtoend.NemconShell;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.harness.group.GroupLaunch;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.harness.group.TmNodeProcess;
import io.nemcon.node.log.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** This build meets the last release that it does not work with. */
@Tag("release")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class OlderPeersIT extends EndToEnd {

    private static final String OLDER = "8fbd05a";
    private static final String SENTENCE = LedgerVersions.refusalOfOlder("");

    private static GroupLaunch olderNodes(int voters) throws IOException {
        return GroupLaunch.of(voters).with(Releases.builtFrom(OLDER));
    }

    private static void awaitSentenceIn(Path log) {
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(log).content().contains(SENTENCE));
    }

    @Test
    void anOlderAgentIsRefusedAndBothSidesSayWhy() throws Exception {
        TmGroup group = teardown.add(TmGroup.start(folder, 1));
        Path config = Files.write(
                folder.resolve("agent.properties"),
                List.of("group.nodes=" + group.endpoints(), "resource.orders.url=jdbc:h2:mem:orders"));
        Path log = folder.resolve("agent.log");

        teardown.add(ChildProcess.start(
                "agent",
                log,
                Releases.builtFrom(OLDER),
                GroupLaunch.COMMAND_LINE,
                List.of("agent", "--config", config.toString())));

        awaitSentenceIn(log);
        awaitSentenceIn(group.nodes().get(0).log());
    }

    @Test
    void anApplicationAndACommandRefuseAnOlderNode() throws Exception {
        TmGroup group = teardown.add(TmGroup.start(folder, olderNodes(1)));

        assertThatThrownBy(() -> Nemcon.open(NemconConfig.group(group.endpoints())))
                .hasMessageContaining(SENTENCE);
        assertThat(new NemconShell("--nodes", group.endpoints()).expect(1, "tx", "list"))
                .contains(SENTENCE);
    }

    @Test
    void anApplicationAndACommandAcceptANodeOfTheReleaseAfterIt() throws Exception {
        TmGroup group = teardown.add(TmGroup.start(folder, GroupLaunch.of(1).with(Releases.builtFrom("dbe6365"))));

        Nemcon.open(NemconConfig.group(group.endpoints()).name("shop")).close();
        new NemconShell("--nodes", group.endpoints()).expect(0, "tx", "list");
    }

    @Test
    void upgradedNodesRefuseAnOlderOneAndServeWithoutIt() throws Exception {
        TmGroup group = teardown.add(TmGroup.start(folder, olderNodes(3))).awaitAllNodes();
        TmNodeProcess older = group.awaitLeader();
        List<TmNodeProcess> upgraded =
                group.nodes().stream().filter(node -> node != older).toList();

        for (TmNodeProcess node : upgraded) {
            node.process().close();
            node.startAgain(GroupLaunch.of(3));
            awaitSentenceIn(node.log());
        }

        for (TmNodeProcess node : upgraded) {
            group.awaitStatus(node, status -> status.ledgerVersion() == LedgerVersions.OLDEST_PEER);
        }
        Nemcon.open(NemconConfig.group(group.endpoints())).close();
        assertThat(group.awaitStatus(older, status -> status.role() != Role.LEADER)
                        .ledgerVersion())
                .isLessThan(LedgerVersions.OLDEST_PEER);
    }
}
