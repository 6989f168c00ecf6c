package io.nemcon.client;

import io.nemcon.client.group.Lines;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.recent.SessionClient;
import io.nemcon.wire.PushListener;
import io.nemcon.wire.StateListener;
import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports this library's version to a node whenever a connection to it comes up, so that operators can see it. A node
 * of an earlier release refuses that, which changes nothing else. Thread-safe.
 */
final class VersionAnnouncer implements Lines {

    private static final Logger LOG = LoggerFactory.getLogger(VersionAnnouncer.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Lines lines;
    private final byte[] announcement = SessionClient.encodeVersion(version());

    VersionAnnouncer(Lines lines, RiskRegistry risks) {
        this.lines = lines;
    }

    /** Returns an empty text if the resource was left out when the library was repackaged. */
    private static String version() {
        Properties build = new Properties();
        try (InputStream in = VersionAnnouncer.class.getResourceAsStream("version.properties")) {
            if (in != null) {
                build.load(in);
            }
        } catch (IOException unreadable) {
            LOG.debug("the version of the client library can't be read", unreadable);
        }
        return build.getProperty("version", "");
    }

    @Override
    public WireConnection connect(WireEndpoint endpoint, PushListener pushes, StateListener states) {
        WireConnection connection = lines.connect(endpoint, pushes, states);
        connection.onState((up, why) -> {
            if (up) {
                announce(connection);
            }
        });
        return connection;
    }

    private void announce(WireConnection connection) {
        connection
                .call(LedgerProtocol.SERVICE, LedgerProtocol.CLIENT_VERSION, announcement, TIMEOUT)
                .whenComplete((answer, failure) -> {
                    if (failure != null) {
                        LOG.debug("{} did not take this client's version", connection.endpoint(), failure);
                    }
                });
    }

    @Override
    public void close() {
        lines.close();
    }
}
