package io.nemcon.server.config;

import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.config.ConfigReader;
import io.nemcon.wire.config.ConfigValues;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of the ports for Eureka's and Consul's clients, which {@code nemcon server} opens. Immutable.
 *
 * @param datacenter the name that Consul's clients are told, and the only one that they may ask for
 * @param proxies the networks of load balancers, whose {@code X-Forwarded-For} names a Consul client's address
 * @param checksAllow the networks that Consul's health checks may call, besides the address of the client itself
 */
public record DiscoveryConfig(
        Port eureka, Port consul, String datacenter, List<String> proxies, List<String> checksAllow) {
    /** No ports. */
    public static final DiscoveryConfig OFF =
            new DiscoveryConfig(Port.off("eureka"), Port.off("consul"), "dc1", List.of(), List.of());

    /**
     * One of the two ports.
     *
     * @param name the prefix of its keys
     * @param listen its address; null if there is no port
     * @param allow the networks that may connect besides this machine; empty for all
     * @param certificate file of its certificate chain; null for no TLS
     * @param privateKey file of that certificate's key; null for no TLS
     * @param secret Eureka's {@code user:password} or Consul's token; null if clients need none
     */
    public record Port(
            String name,
            @Nullable WireEndpoint listen,
            List<String> allow,
            @Nullable Path certificate,
            @Nullable Path privateKey,
            @Nullable String secret) {
        public Port {
            allow = List.copyOf(allow);
        }

        private static Port off(String name) {
            return new Port(name, null, List.of(), null, null, null);
        }

        @Override
        public String toString() {
            return "Port[name=" + name + ", listen=" + listen + ", allow=" + allow + ", certificate=" + certificate
                    + ", secret=" + (secret == null ? "none" : "***") + "]";
        }
    }

    public DiscoveryConfig {
        proxies = List.copyOf(proxies);
        checksAllow = List.copyOf(checksAllow);
    }

    /** Returns both ports, also those that are off. */
    public List<Port> ports() {
        return List.of(eureka, consul);
    }

    static DiscoveryConfig read(ConfigValues values, ConfigReader read, WireSecurity group) {
        PortKeys keys = new PortKeys(values, read, group);
        Port eureka = new Port(
                "eureka",
                keys.listen(ConfigKey.EUREKA_LISTEN),
                keys.networks(ConfigKey.EUREKA_ALLOW),
                read.file(ConfigKey.EUREKA_CERTIFICATE),
                read.file(ConfigKey.EUREKA_PRIVATE_KEY),
                keys.login(ConfigKey.EUREKA_LOGIN_FILE));
        Port consul = new Port(
                "consul",
                keys.listen(ConfigKey.CONSUL_LISTEN),
                keys.networks(ConfigKey.CONSUL_ALLOW),
                read.file(ConfigKey.CONSUL_CERTIFICATE),
                read.file(ConfigKey.CONSUL_PRIVATE_KEY),
                keys.token(ConfigKey.CONSUL_TOKEN_FILE));
        check(eureka, ConfigKey.EUREKA_LISTEN, ConfigKey.EUREKA_LOGIN_FILE, values);
        check(consul, ConfigKey.CONSUL_LISTEN, ConfigKey.CONSUL_TOKEN_FILE, values);
        return new DiscoveryConfig(
                eureka,
                consul,
                read.text(ConfigKey.CONSUL_DATACENTER, OFF.datacenter),
                keys.networks(ConfigKey.CONSUL_PROXIES),
                keys.networks(ConfigKey.CONSUL_CHECKS_ALLOW));
    }

    private static void check(Port port, ConfigKey listenKey, ConfigKey secretKey, ConfigValues values) {
        if ((port.certificate == null) != (port.privateKey == null)) {
            values.fault("%1$s.certificate and %1$s.privateKey go together: set both, or neither".formatted(port.name));
        }
        boolean guarded = !port.allow.isEmpty() || port.certificate != null && port.secret != null;
        if (port.listen != null && !guarded && !PortKeys.isLoopback(port.listen)) {
            values.fault(
                    listenKey,
                    ("other machines could read the service registry and register any address in it. List the networks"
                                    + " of your clients in %1$s.allow, or require TLS and a login with %1$s.certificate,"
                                    + " %1$s.privateKey and %2$s")
                            .formatted(port.name, secretKey.key()));
        }
    }
}
