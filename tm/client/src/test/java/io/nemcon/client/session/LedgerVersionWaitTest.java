package io.nemcon.client.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.GroupException;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A session opens only when the ledger has the version that the client needs. */
class LedgerVersionWaitTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    private LedgerNode start(int newest) throws Exception {
        LedgerNodeConfig config =
                LedgerNodeConfig.forGroup().withVersions(new LedgerVersions(newest, LedgerVersions.OURS.neededBy()));
        LedgerNode node = new LedgerNode(Host.real(), config, new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        return node;
    }

    private static Sessions open(LedgerNode node, Duration timeout) {
        return Sessions.open(
                Host.real(),
                node.channel("app"),
                new SessionConfig(SessionKind.CLIENT, "app", TIMEOUT, timeout, 100, 100));
    }

    @Test
    void oldDataIsRaisedBeforeASessionIsOpenEvenIfAnOlderClientHasLeftItsSessionThere() throws Exception {
        try (LedgerNode old = start(LedgerVersions.FIRST)) {
            old.channel("older")
                    .propose(new Command.OpenSession(1, 2, SessionKind.CLIENT, "older", 600_000))
                    .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }

        try (LedgerNode node = start(LedgerVersions.OURS.newest())) {
            Sessions sessions = open(node, TIMEOUT);

            assertThat(node.ledgerVersion()).isGreaterThanOrEqualTo(LedgerVersions.OLDEST_PEER);
            sessions.close();
        }
    }

    @Test
    void theVersionOfTheOldestSupportedReleaseIsEnough() throws Exception {
        try (LedgerNode node = start(LedgerVersions.OLDEST_PEER);
                Sessions sessions = open(node, TIMEOUT)) {
            assertThat(sessions.leaseLeftNanos()).isPositive();
        }
    }

    @Test
    void noSessionOpensWhileTheVersionStaysTooLow() throws Exception {
        try (LedgerNode node = start(LedgerVersions.OLDEST_PEER - 1)) {
            assertThatThrownBy(() -> open(node, Duration.ofSeconds(1)))
                    .isInstanceOf(GroupException.class)
                    .hasMessageContaining("ledger version 14, which this client needs")
                    .hasMessageContaining("version 13 is in force");
        }
    }
}
