package io.nemcon.daemon.agent;

import io.nemcon.agent.VitalSigns;
import io.nemcon.agent.outbox.OutboxHealth;
import io.nemcon.daemon.http.HttpAccess;
import io.nemcon.daemon.http.HttpPort;
import io.nemcon.daemon.http.HttpPorts;
import io.nemcon.daemon.http.HttpRoute;
import io.nemcon.wire.server.CredentialStore;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ports of a standalone agent. They are open before the group answers it. The one of {@code health.port} has the
 * health check alone, for everybody.
 */
final class AgentPorts implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AgentPorts.class);

    private final CredentialStore credentials;
    private final HttpPorts http;
    private final @Nullable HttpPort health;
    private volatile @Nullable StandingAgent connected;

    /** @throws IOException if a port can't be opened; the message names the key that sets it */
    AgentPorts(AgentConfig config, String version) throws IOException {
        Supplier<List<VitalSigns>> vitals = () -> {
            StandingAgent agent = connected;
            return agent == null ? StandingAgent.vitalsBefore(config) : agent.vitals();
        };
        Supplier<List<OutboxHealth>> outboxes = () -> {
            StandingAgent agent = connected;
            return agent == null ? List.of() : agent.outboxes();
        };
        credentials = CredentialStore.ofPasswords(config.security());
        http = HttpPorts.open(config.http(), credentials, AgentRoutes.of(config, version, vitals, outboxes));
        try {
            health = health(config, vitals);
        } catch (IOException taken) {
            http.close();
            credentials.close();
            throw taken;
        }
    }

    private static @Nullable HttpPort health(AgentConfig config, Supplier<List<VitalSigns>> vitals) throws IOException {
        InetSocketAddress listen = config.health().listen();
        if (listen == null) {
            return null;
        }
        HttpRoute route = new HealthPath(config.client().name(), vitals, true);
        try {
            HttpPort port = new HttpPort(listen, HttpAccess.EVERYBODY, Map.of(HealthPath.PATH, route));
            LOG.info("health check: GET http://{}:{}{}", listen.getHostString(), listen.getPort(), HealthPath.PATH);
            return port;
        } catch (IOException taken) {
            throw new IOException(
                    "health.port=" + listen.getPort() + ": can't listen at " + listen + ": " + taken.getMessage(),
                    taken);
        }
    }

    /** Called when the group has answered. */
    void connected(StandingAgent agent) {
        connected = agent;
    }

    @Override
    public void close() {
        credentials.close();
        http.close();
        if (health != null) {
            health.close();
        }
    }
}
