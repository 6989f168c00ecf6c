package io.nemcon.wire.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.net.Eventually;
import io.nemcon.wire.server.WireServer;
import io.nemcon.wire.server.WireServerConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that comes back with another address, as containers do, is found as soon as its name says so. */
class HostNamesTest {

    private static final String HOSTS_FILE = "jdk.net.hosts.file";

    /** Shorter than the JDK keeps an address. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    @TempDir
    Path folder;

    @Test
    void aNodeIsFoundWhereItsNameHasGone() throws Exception {
        assumeTrue(canListenOn("127.0.0.2") && canListenOn("127.0.0.3"), "macOS has only 127.0.0.1 by default");
        Path hosts = folder.resolve("hosts");
        Files.writeString(hosts, "127.0.0.2 other tm1 # a node\n");
        System.setProperty(HOSTS_FILE, hosts.toString());
        WireServer first = serve("127.0.0.2", 0);
        int port = first.port();
        try (WireClient client =
                new WireClient(new WireClientConfig("client", "", WireSecurity.none(), WireLimits.defaults()))) {
            WireConnection line = client.connect(new WireEndpoint("tm1", port));
            assertThat(line.awaitUp(PATIENCE)).as(line::lastFailure).isTrue();
            first.close();
            Eventually.until("the line is down", () -> !line.isUp());
            Files.writeString(hosts, "127.0.0.3 tm1\n");
            try (WireServer second = serve("127.0.0.3", port)) {
                assertThat(second.port()).isEqualTo(port);
                assertThat(line.awaitUp(PATIENCE)).as(line::lastFailure).isTrue();
                assertThat(line.peerName()).isEqualTo("at 127.0.0.3");
            }
        } finally {
            System.clearProperty(HOSTS_FILE);
            first.close();
        }
    }

    private static boolean canListenOn(String address) {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(address))) {
            return socket.isBound();
        } catch (IOException noSuchAddress) {
            return false;
        }
    }

    private static WireServer serve(String address, int port) {
        WireServer server = new WireServer(
                new WireServerConfig("at " + address, address, port, "", WireSecurity.none(), WireLimits.defaults()),
                List.of());
        server.start();
        return server;
    }

    /**
     * The JDK keeps an answer for 30 s by the name to the letter; so for so long none comes again once its moment is
     * over.
     */
    @Test
    void aNameIsWrittenInAnotherWayWheneverItIsLookedUp() {
        String host = "nemcon-0.nemcon";
        Set<String> spellings = new HashSet<>();
        for (int halfSeconds = 0; halfSeconds < 60; halfSeconds++) {
            spellings.add(HostNames.spelled(host, TimeUnit.MILLISECONDS.toNanos(500L * halfSeconds)));
        }
        assertThat(spellings).hasSize(60).allMatch(host::equalsIgnoreCase);
        assertThat(HostNames.spelled("10-0", 123_456_789_000L)).isEqualTo("10-0");
    }

    @Test
    void addressesHaveTheNameThatWasAskedFor() {
        assertThat(HostNames.lookUp("localhost"))
                .isNotEmpty()
                .extracting(InetAddress::getHostName)
                .containsOnly("localhost");
    }
}
