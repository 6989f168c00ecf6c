package io.nemcon.daemon.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.admin.group.GroupClient;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.daemon.http.HttpAnswer;
import io.nemcon.node.host.Host;
import io.nemcon.node.recent.RecentHistory;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireSecurity;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The API while nobody asks or listens. */
class IdleApiTest {

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    @Test
    void theConnectionIsClosedWhenNobodyAsksAnyMore() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                GroupAccess group = new GroupAccess(
                        Host.real(),
                        new WireEndpoint("127.0.0.1", silent.getLocalPort()),
                        WireSecurity.none(),
                        Duration.ofSeconds(1),
                        Duration.ofMillis(20))) {
            GroupClient first = group.ask(client -> {
                Thread.sleep(100); // longer than it stays when nobody asks
                assertThat(group.<GroupClient>ask(same -> same)).isSameAs(client);
                return client;
            });
            long beganNs = System.nanoTime();
            while (group.ask(client -> client) == first) {
                assertThat(System.nanoTime() - beganNs).isLessThan(TIMEOUT_NS);
                Thread.sleep(50);
            }
        }
    }

    /** A reader that takes nothing: the write goes on until its thread is interrupted. */
    private static final class Stuck extends OutputStream {

        @Override
        public void write(int one) throws InterruptedIOException {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException dropped) {
                throw new InterruptedIOException("dropped");
            }
        }
    }

    @Test
    void aReaderThatTakesNothingIsDropped() {
        RecentHistory history = new RecentHistory(0);
        history.restored(new Ledger().index());
        try (EventStreams events = new EventStreams(Host.real(), history.changes(), Duration.ofMillis(20))) {
            HttpAnswer stream = events.open();
            assertThatThrownBy(() -> stream.body().writeTo(new Stuck())).hasMessage("dropped");
        }
    }
}
