package io.nemcon.calls;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/**
 * Keeps Dubbo on {@code [::1]}. It replaces 127.0.0.1 by another address of the machine, listens on all interfaces, and
 * pings them to find that address.
 */
public final class DubboOnLoopback {

    public static final String HOST = "::1";

    private DubboOnLoopback() {}

    /** Has to be called before a class of Dubbo is used. */
    public static void configure() {
        System.setProperty("dubbo.network.interface.ignored", ".*");
        System.setProperty("DUBBO_IP_TO_BIND", HOST);
        System.setProperty("DUBBO_IP_TO_REGISTRY", HOST);
        System.setProperty("dubbo.application.qos-enable", "false");
        System.setProperty("dubbo.application.register-mode", "interface"); // no further port, for metadata
        System.setProperty("dubbo.protocol.triple.rest.mcp.enabled", "false");
    }

    /** Whether the machine has that address. */
    public static boolean isPossible() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(HOST))) {
            return socket.isBound();
        } catch (IOException noSuchAddress) {
            return false;
        }
    }
}
