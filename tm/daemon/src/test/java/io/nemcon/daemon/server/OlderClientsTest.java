package io.nemcon.daemon.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.LedgerProtocol;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node meets applications and agents whose session keys have no marker of join keys. */
class OlderClientsTest {

    private SharedNode node;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        node = new SharedNode(folder, "shop.role=application");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private String failureOfHeartbeat(SessionId session) throws InterruptedException {
        return node.failureOf(
                "shop", LedgerProtocol.SERVICE, LedgerProtocol.HEARTBEAT, LedgerProtocol.encodeSession(session));
    }

    @ParameterizedTest
    @EnumSource
    void anOlderClientGetsNoSession(SessionKind kind) throws Exception {
        Result result = node.propose("shop", new Command.OpenSession(1, 2, kind, "shop", 600_000));

        assertThat(result)
                .isInstanceOfSatisfying(
                        Result.Refused.class,
                        refused -> assertThat(refused.why())
                                .contains(
                                        "older than dbe6365", "stop all nodes, agents and applications, upgrade them"));
    }

    @Test
    void aSessionThatAnOlderClientStillHasIsNotRenewed() throws Exception {
        Result opened = node.server()
                .ledgerNode()
                .channel("an earlier leader")
                .propose(new Command.OpenSession(1, 2, SessionKind.CLIENT, "shop", 600_000, "shop"))
                .join();
        SessionId session = ((Result.SessionOpened) opened).session();

        await().atMost(SharedNode.TIMEOUT)
                .untilAsserted(() -> assertThat(failureOfHeartbeat(session)).contains("older than dbe6365"));
    }
}
