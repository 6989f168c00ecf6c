package io.nemcon.server.config;

import io.nemcon.wire.WireEndpoint;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Checks the addresses of nodes. Other nodes connect to them, and the log identifies its members by them. */
final class Addresses {

    private static final String LOCALHOST = "localhost";
    private static final Pattern IPV4 = Pattern.compile("[0-9.]+");
    private static final Pattern ZONE = Pattern.compile("%.*");

    private Addresses() {}

    /** Returns the default address of a node that listens there. */
    static WireEndpoint called(WireEndpoint listen) {
        return isIpv6(listen.host()) && is(listen.host(), InetAddress::isLoopbackAddress) && localhostIsIpv6()
                ? new WireEndpoint(LOCALHOST, listen.port())
                : listen;
    }

    /** Whether {@code localhost} stands for an IPv6 address here. On many machines it stands for the IPv4 one only. */
    private static boolean localhostIsIpv6() {
        try {
            return Arrays.stream(InetAddress.getAllByName(LOCALHOST)).anyMatch(Inet6Address.class::isInstance);
        } catch (UnknownHostException unnamed) {
            return false;
        }
    }

    /** Returns why a node can't have this address, and what to do; empty if it can. */
    static String refusalOf(WireEndpoint address) {
        if (is(address.host(), InetAddress::isAnyLocalAddress)) {
            return "is a wildcard address, which other nodes can't connect to; keep it in node.listen, and set"
                    + " node.address to the host name or address at which others reach this node";
        }
        return isIpv6(address.host())
                ? "is an IPv6 address, and nodes address each other by host name or IPv4 address; keep it in"
                        + " node.listen, and set node.address to a host name that resolves to it"
                : "";
    }

    /** Whether this is {@code localhost} or a literal loopback address. No name is looked up. */
    static boolean isLoopback(WireEndpoint address) {
        return address.host().equalsIgnoreCase(LOCALHOST) || is(address.host(), InetAddress::isLoopbackAddress);
    }

    private static boolean isIpv6(String host) {
        return host.indexOf(':') >= 0;
    }

    /** Whether this is a literal address of that kind. False for host names, which would have to be looked up. */
    private static boolean is(String host, Predicate<InetAddress> kind) {
        if (!isIpv6(host) && !IPV4.matcher(host).matches()) {
            return false;
        }
        try {
            return kind.test(InetAddress.getByName(ZONE.matcher(host).replaceFirst("")));
        } catch (UnknownHostException noAddress) {
            return false; // reported when the address is used
        }
    }
}
