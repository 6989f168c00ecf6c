package io.nemcon.server.config;

import io.nemcon.server.tree.Network;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.config.ConfigReader;
import io.nemcon.wire.config.ConfigValues;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the kinds of keys that the ports for other protocols have in common. */
record PortKeys(ConfigValues values, ConfigReader read, WireSecurity group) {
    /** Returns null if the port is off. */
    @Nullable
    WireEndpoint listen(ConfigKey key) {
        String chosen = values.get(key);
        return chosen.isEmpty() || chosen.equals("off") ? null : read.endpoint(key, new WireEndpoint("127.0.0.1", 1));
    }

    List<String> networks(ConfigKey key) {
        List<String> networks = Stream.of(read.quotable(key).split(",", -1))
                .map(String::strip)
                .filter(network -> !network.isEmpty())
                .toList();
        for (String network : networks) {
            if (Network.parse(network) == null) {
                values.fault(key, "'" + network + "' is not a numeric address or a network, such as 10.1.0.0/16");
            }
        }
        return networks;
    }

    /** Returns the {@code user:password} in the key's file; null if there is no file. */
    @Nullable
    String login(ConfigKey key) {
        String login = read.secret(key);
        if (login != null) {
            checkPassword(key, login.indexOf(':') < 1 ? "" : passwordOf(login), "user:password, with a password");
        }
        return login;
    }

    /** Returns the token in the key's file; null if there is no file. */
    @Nullable
    String token(ConfigKey key) {
        String token = read.secret(key);
        if (token != null) {
            checkPassword(key, token, "a token");
        }
        return token;
    }

    private void checkPassword(ConfigKey key, String password, String form) {
        if (password.length() < WireSecurity.SECRET_CHARACTERS_MIN) {
            values.fault(
                    key,
                    "its first line must be " + form + " of at least " + WireSecurity.SECRET_CHARACTERS_MIN
                            + " characters");
        } else if (password.equals(group.secret())) {
            values.fault(key, "the password must differ from the group's secret, which gives all rights in the group");
        }
    }

    static String passwordOf(String login) {
        return login.substring(login.indexOf(':') + 1);
    }

    /** Whether a process cannot listen on both. */
    static boolean overlap(WireEndpoint one, WireEndpoint other) {
        Set<String> everywhere = Set.of("0.0.0.0", "::");
        return one.port() == other.port()
                && (one.host().equalsIgnoreCase(other.host())
                        || everywhere.contains(one.host())
                        || everywhere.contains(other.host()));
    }

    static boolean isLoopback(WireEndpoint endpoint) {
        try {
            return InetAddress.getByName(endpoint.host()).isLoopbackAddress();
        } catch (UnknownHostException unknown) {
            return false;
        }
    }
}
