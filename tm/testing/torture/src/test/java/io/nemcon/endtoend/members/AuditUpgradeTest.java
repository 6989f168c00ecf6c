package io.nemcon.endtoend.members;

import static io.nemcon.endtoend.members.OwnNodes.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.endtoend.NemconShell;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The nodes of a group are upgraded one by one to the release that keeps an audit. */
@Timeout(value = 400, unit = TimeUnit.SECONDS)
@Tag("long")
class AuditUpgradeTest {

    private static final LedgerVersions BEFORE =
            new LedgerVersions(LedgerVersions.WITH_AUDIT - 1, LedgerVersions.OURS.neededBy());

    @TempDir
    Path folder;

    @Test
    void whatOperatorsDoIsKeptOnceTheLastNodeIsUpgraded() throws Exception {
        try (OwnNodes group = new OwnNodes(folder, 3, 0, BEFORE)) {
            group.awaitLeader();
            NemconShell shell = new NemconShell("--nodes", String.join(",", group.founders()), "--timeout", "60000");
            CommittingClient shop = new CommittingClient(group.client());
            group.upgrade();
            for (String node : group.founders()) {
                shell.expect(1, "incident", "close", "7", "--who", "ann", "--reason", "before");
                assertThat(shell.expect(0, "audit", "list"))
                        .contains("records nothing until all nodes support ledger version 5");
                assertThat(shell.expect(
                                0,
                                "backup",
                                "save",
                                folder.resolve(node + ".backup").toString()))
                        .contains("not recorded in the audit log", "version 4 is in force");
                group.stop(node);
                shop.commit();
                group.start(node);
            }
            await().atMost(TIMEOUT).untilAsserted(() -> assertThat(shell.expect(0, "audit", "list"))
                    .doesNotContain("records nothing"));

            shell.expect(1, "incident", "close", "7", "--who", "ann", "--reason", "after");
            assertThat(shell.expect(0, "audit", "list", "--long"))
                    .contains("incident close 7", "refused: incident 7 does not exist", "after")
                    .doesNotContain("before");
            shop.commit();
        }
    }
}
