package io.nemcon.server.config;

import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.config.ConfigReader;
import io.nemcon.wire.config.ConfigValues;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of the port for ZooKeeper's clients, which {@code nemcon server} opens. Immutable.
 *
 * @param listen its address; null if there is no port
 * @param allow the networks that may connect besides this machine; empty for all
 * @param certificate file of its certificate chain; null for no TLS
 * @param privateKey file of that certificate's key; null for no TLS
 * @param login {@code user:password}, with which every client has to authenticate; null if none has to
 * @param superuser {@code user:password} of a client that passes every ACL; null if there is none
 * @param throttle whether the rate of requests is limited while the group has transactions
 * @param cleanUpInterval how often the leader removes empty containers and expired TTL nodes
 */
public record ZooKeeperConfig(
        @Nullable WireEndpoint listen,
        List<String> allow,
        @Nullable Path certificate,
        @Nullable Path privateKey,
        @Nullable String login,
        @Nullable String superuser,
        boolean throttle,
        Duration cleanUpInterval) {

    /** No port. */
    public static final ZooKeeperConfig OFF =
            new ZooKeeperConfig(null, List.of(), null, null, null, null, true, Duration.ofMinutes(1));

    public ZooKeeperConfig {
        allow = List.copyOf(allow);
    }

    static ZooKeeperConfig read(ConfigValues values, ConfigReader read, WireSecurity group) {
        PortKeys keys = new PortKeys(values, read, group);
        WireEndpoint listen = keys.listen(ConfigKey.ZOOKEEPER_LISTEN);
        Path certificate = read.file(ConfigKey.ZOOKEEPER_CERTIFICATE);
        Path privateKey = read.file(ConfigKey.ZOOKEEPER_PRIVATE_KEY);
        if ((certificate == null) != (privateKey == null)) {
            values.fault("zookeeper.certificate and zookeeper.privateKey go together: set both, or neither");
        }
        List<String> allow = keys.networks(ConfigKey.ZOOKEEPER_ALLOW);
        String login = keys.login(ConfigKey.ZOOKEEPER_LOGIN_FILE);
        String superuser = keys.login(ConfigKey.ZOOKEEPER_SUPERUSER_FILE);
        if (login != null && superuser != null && PortKeys.passwordOf(login).equals(PortKeys.passwordOf(superuser))) {
            values.fault(
                    ConfigKey.ZOOKEEPER_SUPERUSER_FILE,
                    "the password must differ from that of zookeeper.loginFile, which every client knows");
        }
        if (listen != null
                && allow.isEmpty()
                && (certificate == null || login == null)
                && !PortKeys.isLoopback(listen)) {
            values.fault(
                    ConfigKey.ZOOKEEPER_LISTEN,
                    "other machines could read and change the whole tree. List the networks of your clients in"
                            + " zookeeper.allow, or require TLS and a login with zookeeper.certificate,"
                            + " zookeeper.privateKey and zookeeper.loginFile");
        }
        return new ZooKeeperConfig(
                listen,
                allow,
                certificate,
                privateKey,
                login,
                superuser,
                read.flag(ConfigKey.ZOOKEEPER_THROTTLE),
                read.duration(ConfigKey.ZOOKEEPER_CLEAN_UP_INTERVAL));
    }

    @Override
    public String toString() {
        return "ZooKeeperConfig[listen=" + listen + ", allow=" + allow + ", certificate=" + certificate + ", login="
                + (login == null ? "none" : "***") + ", superuser=" + (superuser == null ? "none" : "***") + "]";
    }
}
