package io.nemcon.client;

import io.nemcon.client.group.Lines;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.Risk;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.host.Host;
import io.nemcon.node.recent.RiskReport;
import io.nemcon.node.recent.SessionClient;
import io.nemcon.wire.PushListener;
import io.nemcon.wire.StateListener;
import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports this library's version and the application's risks to a node whenever a connection to it comes up or the
 * risks change, so that operators can see them. Thread-safe.
 */
final class VersionAnnouncer implements Lines {

    private static final Logger LOG = LoggerFactory.getLogger(VersionAnnouncer.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final Lines lines;
    private final RiskRegistry risks;
    private final Host.Timer retries;
    private final String version = version();
    private final Set<Recipient> connected = ConcurrentHashMap.newKeySet();

    VersionAnnouncer(Host host, String name, Lines lines, RiskRegistry risks) {
        this.lines = lines;
        this.risks = risks;
        this.retries = host.timer("nemcon-announce-" + name);
        risks.onChange(() -> connected.forEach(Recipient::announce));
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
        Recipient recipient = new Recipient(connection);
        connection.onState((up, why) -> {
            if (up) {
                connected.add(recipient);
                recipient.announce();
            } else {
                connected.remove(recipient);
            }
        });
        return connection;
    }

    private byte[] announcement() {
        List<RiskReport.Entry> entries = risks.list().stream()
                .sorted(Comparator.comparing(VersionAnnouncer::rank))
                .map(risk -> new RiskReport.Entry(
                        risk.id(), risk.subject(), risk.status().label()))
                .toList();
        return SessionClient.encodeVersion(version, RiskReport.of(entries));
    }

    private static int rank(Risk risk) {
        return switch (risk.status()) {
            case OPEN, REFUSED -> 0;
            case NOT_CHECKED, NOTE -> 1;
            case ACCEPTED -> 2;
        };
    }

    /** One node. It gets one announcement at a time, so that an earlier list of risks never replaces a later one. */
    private final class Recipient {

        private final WireConnection connection;

        /** The number of reasons to announce that no answered announcement covers yet. */
        private final AtomicInteger pending = new AtomicInteger();

        Recipient(WireConnection connection) {
            this.connection = connection;
        }

        void announce() {
            if (pending.getAndIncrement() == 0) {
                send();
            }
        }

        private void send() {
            int covered = pending.get();
            connection
                    .call(LedgerProtocol.SERVICE, LedgerProtocol.CLIENT_VERSION, announcement(), TIMEOUT)
                    .whenComplete((answer, failure) -> {
                        if (failure != null) {
                            LOG.debug("{} did not take this client's version", connection.endpoint(), failure);
                        }
                        if (isTemporary(failure) && connection.isUp()) {
                            retries.schedule(this::send, RETRY_DELAY.toNanos());
                        } else if (pending.addAndGet(-covered) > 0) {
                            send();
                        }
                    });
        }
    }

    private static boolean isTemporary(@Nullable Throwable failure) {
        Throwable bare = failure instanceof CompletionException ? failure.getCause() : failure;
        return bare instanceof WireException known && known.status() != WireStatus.REFUSED;
    }

    @Override
    public void close() {
        retries.close();
        lines.close();
    }
}
