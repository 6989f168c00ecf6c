package io.nemcon.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A process forgets a lost commit once its incident is open, while another of its threads may be checking too. */
class ConcurrentRestoreChecksTest {

    @TempDir
    Path folder;

    private final SimulatedDatabase database = new SimulatedDatabase("stock");
    private final AtomicBoolean remembersLostCommit = new AtomicBoolean(true);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void checkRefusesWorkIfAnotherCheckReportsAndForgetsTheLossMeanwhile(boolean numbered) throws Exception {
        try (LedgerNode node = new LedgerNode(
                Host.real(), LedgerNodeConfig.forGroup(), new LocalLog(LocalLogConfig.of(folder)), cause -> {})) {
            node.start();
            node.leading().get(20, TimeUnit.SECONDS);
            await().until(() -> node.ledgerVersion() >= LedgerVersions.WITH_DATABASES);
            ParticipantAgent agent = ParticipantAgent.of(new FakeClientProcess(node, "shop", 1));
            Runnable otherCheck = () -> assertThat(agent.refusal(database.name(), restoredDatabase(numbered, () -> {})))
                    .contains("is suspended by incident");

            assertThat(agent.refusal(database.name(), restoredDatabase(numbered, otherCheck)))
                    .contains("is suspended by incident");
            agent.close();
        }
    }

    private Position<RuntimeException> restoredDatabase(boolean numbered, Runnable beforeLookingForLoss) {
        return new Position<>() {
            @Override
            public boolean isNumbered() {
                return numbered;
            }

            @Override
            public boolean showsLostCommits() {
                return true;
            }

            @Override
            public long take() {
                return 100;
            }

            @Override
            public String lostCommits() {
                beforeLookingForLoss.run();
                return remembersLostCommit.get() ? "a committed row is missing" : "";
            }

            @Override
            public void setBackIsKnown() {
                remembersLostCommit.set(false);
            }
        };
    }
}
