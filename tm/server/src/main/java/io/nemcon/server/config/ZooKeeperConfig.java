package io.nemcon.server.config;

import io.nemcon.server.tree.Network;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.config.ConfigReader;
import io.nemcon.wire.config.ConfigValues;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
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
        String chosen = values.get(ConfigKey.ZOOKEEPER_LISTEN);
        WireEndpoint listen = chosen.isEmpty() || chosen.equals("off")
                ? null
                : read.endpoint(ConfigKey.ZOOKEEPER_LISTEN, new WireEndpoint("127.0.0.1", 1));
        Path certificate = read.file(ConfigKey.ZOOKEEPER_CERTIFICATE);
        Path privateKey = read.file(ConfigKey.ZOOKEEPER_PRIVATE_KEY);
        if ((certificate == null) != (privateKey == null)) {
            values.fault("zookeeper.certificate and zookeeper.privateKey go together: set both, or neither");
        }
        List<String> allow = networks(values, read);
        String login = login(ConfigKey.ZOOKEEPER_LOGIN_FILE, values, read, group);
        String superuser = login(ConfigKey.ZOOKEEPER_SUPERUSER_FILE, values, read, group);
        if (login != null && superuser != null && passwordOf(login).equals(passwordOf(superuser))) {
            values.fault(
                    ConfigKey.ZOOKEEPER_SUPERUSER_FILE,
                    "the password must differ from that of zookeeper.loginFile, which every client knows");
        }
        if (listen != null && allow.isEmpty() && (certificate == null || login == null) && !isLoopback(listen)) {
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

    private static List<String> networks(ConfigValues values, ConfigReader read) {
        List<String> networks = Stream.of(
                        read.quotable(ConfigKey.ZOOKEEPER_ALLOW).split(",", -1))
                .map(String::strip)
                .filter(network -> !network.isEmpty())
                .toList();
        for (String network : networks) {
            if (Network.parse(network) == null) {
                values.fault(
                        ConfigKey.ZOOKEEPER_ALLOW,
                        "'" + network + "' is not a numeric address or a network, such as 10.1.0.0/16");
            }
        }
        return networks;
    }

    private static @Nullable String login(ConfigKey key, ConfigValues values, ConfigReader read, WireSecurity group) {
        String login = read.secret(key);
        if (login == null) {
            return null;
        }
        String password = passwordOf(login);
        if (login.indexOf(':') < 1 || password.length() < WireSecurity.SECRET_CHARACTERS_MIN) {
            values.fault(
                    key,
                    "its first line must be user:password, with a password of at least "
                            + WireSecurity.SECRET_CHARACTERS_MIN + " characters");
        } else if (password.equals(group.secret())) {
            values.fault(key, "the password must differ from the group's secret, which gives all rights in the group");
        }
        return login;
    }

    private static String passwordOf(String login) {
        return login.substring(login.indexOf(':') + 1);
    }

    private static boolean isLoopback(WireEndpoint endpoint) {
        try {
            return InetAddress.getByName(endpoint.host()).isLoopbackAddress();
        } catch (UnknownHostException unknown) {
            return false;
        }
    }

    @Override
    public String toString() {
        return "ZooKeeperConfig[listen=" + listen + ", allow=" + allow + ", certificate=" + certificate + ", login="
                + (login == null ? "none" : "***") + ", superuser=" + (superuser == null ? "none" : "***") + "]";
    }
}
