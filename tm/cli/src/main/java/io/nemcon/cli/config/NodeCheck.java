package io.nemcon.cli.config;

import io.nemcon.server.config.DiscoveryConfig;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.server.config.ZooKeeperConfig;
import io.nemcon.server.raft.FolderCheck;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireStatus;
import io.nemcon.wire.server.WireServer;
import io.nemcon.wire.server.WireServerConfig;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what would keep a node from starting, or others from reaching it. */
record NodeCheck(NodeConfig config, LocalMachine machine, ConfigFindings findings) {

    private static final String LISTEN = "node.listen";
    private static final String FOLDER = "data.folder";

    void run() {
        boolean running = FolderCheck.isInUse(config.folder());
        if (running) {
            findings.note("a node is running with " + FOLDER + "=" + config.folder()
                    + " now, so its ports and its folder were not checked");
        } else {
            folder();
        }
        port(running);
        addresses();
        names();
        new SecurityCheck(config.security(), findings).ofNode(config.address().host());
        new CredentialsCheck(config.security(), findings).run();
        zooKeeperPort(running);
        config.discovery().ports().forEach(port -> discoveryPort(port, running));
        if (!running) {
            new HttpCheck(config.http(), config.security(), machine, findings).run(findings::faultIfAny);
        }
    }

    private void zooKeeperPort(boolean running) {
        ZooKeeperConfig port = config.zooKeeper();
        WireEndpoint listen = port.listen();
        if (listen == null) {
            if (port.login() != null
                    || port.superuser() != null
                    || port.certificate() != null
                    || !port.allow().isEmpty()) {
                findings.warning(
                        "the settings of the ZooKeeper port have no effect, because zookeeper.listen is not set");
            }
        } else if (!running) {
            findings.faultIfAny(machine.whyNotFree("zookeeper.listen", listen));
        }
    }

    private void discoveryPort(DiscoveryConfig.Port port, boolean running) {
        String key = port.name() + ".listen";
        WireEndpoint listen = port.listen();
        if (listen == null) {
            if (port.secret() != null
                    || port.certificate() != null
                    || !port.allow().isEmpty()) {
                findings.warning(
                        "the settings of the " + port.name() + " port have no effect, because " + key + " is not set");
            }
        } else if (!running) {
            findings.faultIfAny(machine.whyNotFree(key, listen));
        }
    }

    private void folder() {
        findings.faultIfAny(FolderCheck.refusalOf(config.folder(), config.group(), config.address()));
        findings.faultIfAny(machine.whyNotWritable(FOLDER, config.folder()));
        findings.warningIfAny(machine.whyFull(FOLDER, config.folder()));
    }

    /** Checks the port as the node itself does: beyond loopback it needs TLS and authentication. */
    private void port(boolean running) {
        WireEndpoint listen = config.listen();
        if (machine.find(listen.host()).isEmpty()) {
            findings.fault(LISTEN + "=" + listen + ": " + LocalMachine.unresolved(listen.host()));
            return;
        }
        WireServerConfig server = new WireServerConfig(
                config.name(), listen.host(), listen.port(), "", config.security(), WireLimits.defaults());
        try {
            new WireServer(server, List.of()).check();
        } catch (WireException refused) {
            if (refused.status() != WireStatus.UNAVAILABLE) {
                findings.fault(String.valueOf(refused.getMessage()));
            } else if (!running) {
                findings.faultIfAny(machine.whyNotFree(LISTEN, listen));
            }
        }
    }

    private List<WireEndpoint> others() {
        return Stream.concat(config.voters().stream(), config.observers().stream())
                .filter(one -> !one.equals(config.address()))
                .toList();
    }

    /** Looks for a node that only this machine can reach, though others are elsewhere. */
    void addresses() {
        Optional<InetAddress> listen = machine.find(config.listen().host());
        boolean othersElsewhere = others().stream()
                .flatMap(one -> machine.find(one.host()).stream())
                .anyMatch(address -> !address.isLoopbackAddress());
        if (othersElsewhere && listen.filter(InetAddress::isLoopbackAddress).isPresent()) {
            findings.fault(LISTEN + "=" + config.listen() + " resolves to the loopback address "
                    + listen.get().getHostAddress()
                    + ", which other machines can't reach: use this machine's address, or correct the name in"
                    + " /etc/hosts");
        }
        machine.find(config.address().host())
                .filter(address -> !machine.isOwn(address))
                .ifPresent(address -> findings.warning("others reach this node at " + config.address()
                        + ", which resolves to " + address.getHostAddress()
                        + ". That is not an address of this machine: this is correct only if something forwards the"
                        + " port"));
    }

    void names() {
        machine.unknown(others()).forEach(host -> findings.fault("group.nodes: " + LocalMachine.unresolved(host)));
    }
}
