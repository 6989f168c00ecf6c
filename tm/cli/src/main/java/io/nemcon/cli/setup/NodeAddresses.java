package io.nemcon.cli.setup;

import io.nemcon.wire.WireEndpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads the addresses of nodes. A host also names a folder and is written into a certificate, so only what DNS allows
 * is accepted (RFC 1123, 2.1). No name is looked up.
 */
final class NodeAddresses {

    static final int DEFAULT_PORT = 7650;

    private static final int HOST_CHARACTERS_MAX = 253;
    private static final String LABEL = "[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?";
    private static final Pattern HOST_NAME = Pattern.compile("(?![0-9.]+$)" + LABEL + "(?:\\." + LABEL + ")*");
    private static final String OCTET = "(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile("(?!0\\.)" + OCTET + "(?:\\." + OCTET + "){3}");

    private NodeAddresses() {}

    /** Reads {@code host} or {@code host:port}. */
    static WireEndpoint one(String text) {
        String given = text.strip();
        WireEndpoint node = WireEndpoint.parse(given.matches("[^\\s:;,/]+") ? given + ":" + DEFAULT_PORT : given);
        String host = node.host();
        if (host.length() > HOST_CHARACTERS_MAX
                || !(isIpv4(host) || HOST_NAME.matcher(host).matches())) {
            throw new IllegalArgumentException("'" + host + "' can't be the host of a node: use the host name (letters,"
                    + " digits, - and .) or the IPv4 address at which others reach it");
        }
        return node;
    }

    /** Reads a comma-separated list. */
    static List<WireEndpoint> list(String text) {
        List<WireEndpoint> nodes = new ArrayList<>();
        for (String one : text.split(",", -1)) {
            WireEndpoint node = one(one);
            if (nodes.contains(node)) {
                throw new IllegalArgumentException(node + " is listed twice: give each node its own host or port");
            }
            nodes.add(node);
        }
        return List.copyOf(nodes);
    }

    static String text(List<WireEndpoint> nodes) {
        return nodes.stream().map(WireEndpoint::toString).collect(Collectors.joining(","));
    }

    static boolean isIpv4(String host) {
        return IPV4.matcher(host).matches();
    }

    static boolean isLoopback(String host) {
        return host.equalsIgnoreCase("localhost") || (isIpv4(host) && host.startsWith("127."));
    }
}
