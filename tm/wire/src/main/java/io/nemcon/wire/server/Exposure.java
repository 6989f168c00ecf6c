package io.nemcon.wire.server;

import io.nemcon.wire.WireException;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.WireStatus;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;

/** Enforces that a server listens on a network only with TLS and authentication. */
final class Exposure {

    private Exposure() {}

    /** Checks the configuration, and returns the address to bind. */
    static InetSocketAddress check(WireServerConfig config) {
        InetAddress address = resolve(config);
        WireSecurity security = config.security();
        if (!address.isLoopbackAddress() && !(security.tls() && security.authenticated())) {
            throw new WireException(
                    WireStatus.REFUSED,
                    "server " + config.name() + " can't listen on " + config.host()
                            + ": an address other than loopback needs TLS ("
                            + (security.tls() ? "configured" : "missing: configure certificate and privateKey")
                            + ") and authentication ("
                            + (security.authenticated()
                                    ? "configured"
                                    : "missing: configure a secret, or trust and clientCertificateRequired")
                            + "). Or listen on 127.0.0.1");
        }
        return new InetSocketAddress(address, config.port());
    }

    private static InetAddress resolve(WireServerConfig config) {
        try {
            return InetAddress.getByName(config.host());
        } catch (UnknownHostException e) {
            throw new WireException(
                    WireStatus.REFUSED,
                    "server " + config.name() + " can't listen on " + config.host() + ": unknown host",
                    e);
        }
    }
}
