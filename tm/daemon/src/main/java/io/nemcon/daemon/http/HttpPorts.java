package io.nemcon.daemon.http;

import io.nemcon.server.config.HttpConfig;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.handshake.HttpsCertificate;
import io.nemcon.wire.server.CredentialStore;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The HTTP ports of a process, as they are configured. */
public final class HttpPorts implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HttpPorts.class);

    private final @Nullable HttpPort main;
    private final @Nullable HttpPort probes;

    private HttpPorts(@Nullable HttpPort main, @Nullable HttpPort probes) {
        this.main = main;
        this.probes = probes;
    }

    /**
     * Opens the ports. There is no main one if another process has its default address.
     *
     * @throws IOException if one can't be opened; the message says why, and what to do
     */
    public static HttpPorts open(HttpConfig config, CredentialStore credentials, Map<String, HttpRoute> routes)
            throws IOException {
        WireEndpoint listen = config.listen();
        HttpPort main = null;
        try {
            main = listen == null ? null : listening(config, listen, access(config, listen, credentials), routes);
        } finally {
            if (main == null) {
                new HttpRoutes(routes).close();
            }
        }
        try {
            return new HttpPorts(main, probes(config.probes(), routes));
        } catch (IOException taken) {
            close(main);
            throw taken;
        }
    }

    /**
     * Opens the port that has the health checks alone. A probe that restarts processes has to work while certificates don't.
     */
    private static @Nullable HttpPort probes(@Nullable WireEndpoint listen, Map<String, HttpRoute> routes)
            throws IOException {
        if (listen == null) {
            return null;
        }
        Map<String, HttpRoute> health = new HashMap<>(routes);
        health.values().removeIf(route -> !(route instanceof HealthRoute));
        InetSocketAddress address = address("http.probes", listen);
        try {
            return new HttpPort(address, HttpAccess.EVERYBODY, health);
        } catch (IOException taken) {
            throw new IOException("http.probes=" + listen + ": can't listen there: " + taken.getMessage(), taken);
        }
    }

    /** Returns the port of {@code http.listen}; null if there is none. */
    public @Nullable HttpPort main() {
        return main;
    }

    private static void close(@Nullable HttpPort port) {
        if (port != null) {
            port.close();
        }
    }

    @Override
    public void close() {
        close(main);
        close(probes);
    }

    private static @Nullable HttpPort listening(
            HttpConfig config, WireEndpoint listen, HttpAccess access, Map<String, HttpRoute> routes)
            throws IOException {
        try {
            HttpPort port = new HttpPort(address("http.listen", listen), access, routes);
            LOG.info("HTTP port: {}", port.uri());
            return port;
        } catch (BindException taken) {
            if (config.isDefault()) {
                LOG.info(
                        "the HTTP port is disabled, because another process uses its default address {}; set"
                                + " http.listen to use another one",
                        listen);
                return null;
            }
            throw new IOException("http.listen=" + listen + ": can't listen there: " + taken.getMessage(), taken);
        }
    }

    /** @throws IOException if the port could not be opened because of its configuration; the message says why */
    public static void check(HttpConfig config, WireSecurity security) throws IOException {
        WireEndpoint listen = config.listen();
        if (listen != null) {
            access(config, listen, CredentialStore.ofPasswords(security));
        }
    }

    private static InetSocketAddress address(String key, WireEndpoint listen) throws IOException {
        try {
            return new InetSocketAddress(InetAddress.getByName(listen.host()), listen.port());
        } catch (UnknownHostException unknown) {
            throw new IOException(key + "=" + listen + ": unknown host", unknown);
        }
    }

    private static HttpAccess access(HttpConfig config, WireEndpoint listen, CredentialStore store) throws IOException {
        WireSecurity security = store.security();
        CredentialStore credentials = security.secret() != null || security.credentialsFile() != null ? store : null;
        // The configuration has the process's own secret as the default password, and only the store follows its
        // rotation.
        String password = Objects.equals(config.password(), security.secret()) ? null : config.password();
        boolean hasLogin = password != null || credentials != null;
        boolean onLoopback = address("http.listen", listen).getAddress().isLoopbackAddress();
        Path certificate = config.certificate();
        Path privateKey = config.privateKey();
        boolean hasTls = certificate != null;
        if (!onLoopback && !(hasTls && hasLogin)) {
            throw new IOException("http.listen=" + listen + ": other machines can connect there, so it needs TLS ("
                    + (hasTls ? "configured" : "missing: set http.certificate and http.privateKey")
                    + ") and a password ("
                    + (hasLogin ? "configured" : "missing: set http.passwordFile")
                    + "). Or listen on 127.0.0.1");
        }
        if (certificate != null && privateKey != null && (!onLoopback || config.tlsOnLoopback())) {
            return new HttpAccess(password, null, tls(certificate, privateKey), credentials);
        }
        Set<String> names = new HashSet<>(config.names());
        names.add(listen.host());
        return new HttpAccess(password, names, null, credentials);
    }

    private static SSLContext tls(Path certificate, Path privateKey) throws IOException {
        try {
            return HttpsCertificate.context(certificate, privateKey);
        } catch (WireException unusable) {
            throw new IOException(unusable.getMessage(), unusable);
        }
    }
}
