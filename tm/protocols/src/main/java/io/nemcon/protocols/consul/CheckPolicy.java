package io.nemcon.protocols.consul;

import io.nemcon.protocols.http.Networks;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;

/**
 * Decides which addresses the leader may call for a health check. Without such a rule, any client could make it send
 * requests to whatever it can reach. It looks nothing up. Immutable.
 *
 * @param allowed the networks of {@code consul.checks.allow}
 * @param machine the addresses of this machine
 * @param nodes the addresses of the group's nodes
 * @param ports the ports on which the group's nodes listen
 */
record CheckPolicy(Networks allowed, Set<InetAddress> machine, Set<InetAddress> nodes, Set<Integer> ports) {
    /** The metadata services of clouds that are not link-local, and addresses that name no single host. */
    private static final Networks RESERVED =
            new Networks(List.of("fd00:ec2::/32", "100.100.100.200", "168.63.129.16", "0.0.0.0/8", "240.0.0.0/4"));

    /** Returns why the leader must not call this address for that client; empty if it may. */
    String refusalOf(InetAddress target, int port, InetAddress caller) {
        String shown = Networks.textOf(target);
        if (target.isLinkLocalAddress()
                || target.isAnyLocalAddress()
                || target.isMulticastAddress()
                || RESERVED.contain(target)) {
            return shown + " is a link-local or reserved address, which a check may never call";
        }
        if (ports.contains(port) && (isThisMachine(target) || nodes.contains(target))) {
            return "port " + port + " of " + shown + " belongs to the group, so a check may never call it";
        }
        // A client on loopback is on the machine of the node that it asked, which has to be the leader's machine too.
        boolean callerIsHere = caller.isLoopbackAddress() && nodes.stream().allMatch(this::isThisMachine);
        if (target.isLoopbackAddress()) {
            return callerIsHere
                    ? ""
                    : "a check may call " + shown
                            + " only if the client and all nodes are on one machine, and the client"
                            + " connects through loopback: register an address that other machines can reach";
        }
        if (target.equals(caller) || allowed.contain(target) || callerIsHere && machine.contains(target)) {
            return "";
        }
        return "a check may not call " + shown + ", because the registration came from " + Networks.textOf(caller)
                + ": add the instance's network to consul.checks.allow, or a load balancer to consul.proxies, or use a"
                + " TTL check";
    }

    private boolean isThisMachine(InetAddress address) {
        return address.isLoopbackAddress() || machine.contains(address);
    }
}
