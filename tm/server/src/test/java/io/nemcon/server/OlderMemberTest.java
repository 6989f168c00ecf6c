package io.nemcon.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.node.host.Host;
import io.nemcon.server.config.NodeConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A group in which one member knows less than the oldest ledger version that the others work with. */
class OlderMemberTest {

    private List<String> addresses;

    @TempDir
    Path folder;

    private TmServer node(int number, int newest) throws Exception {
        List<String> settings = List.of(
                "node.listen=" + addresses.get(number),
                "group.nodes=" + String.join(",", addresses),
                "data.folder=" + folder.resolve("node" + number));
        LedgerVersions versions = new LedgerVersions(newest, LedgerVersions.OURS.neededBy());
        return new TmServer(Host.real(), NodeConfig.read(null, Map.of(), settings), "test", versions);
    }

    @Test
    void theOthersWorkWithoutIt() throws Exception {
        addresses = List.of(FreePorts.address(), FreePorts.address(), FreePorts.address());
        int ours = LedgerVersions.OURS.newest();
        try (TmServer older = node(0, LedgerVersions.OLDEST_PEER - 1);
                TmServer first = node(1, ours);
                TmServer second = node(2, ours)) {
            older.start();
            first.start();
            second.start();

            await().atMost(Duration.ofSeconds(60))
                    .until(() -> first.ledgerNode().ledgerVersion() == ours
                            && second.ledgerNode().ledgerVersion() == ours);

            assertThat(older.ledgerNode().appliedIndex()).isZero();
            assertThat(older.state().leader()).isEmpty();
        }
    }
}
