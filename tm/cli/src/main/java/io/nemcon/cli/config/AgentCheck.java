package io.nemcon.cli.config;

import io.nemcon.agent.ResourceAddress;
import io.nemcon.agent.cli.AgentConfig;
import io.nemcon.agent.cli.StandingAgent;
import io.nemcon.wire.WireEndpoint;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;

/** Finds what would keep a standalone agent from its work, as far as that shows without its databases. */
record AgentCheck(AgentConfig config, LocalMachine machine, ConfigFindings findings) {

    private static final String REDO = "nemcon.redo.folder";

    void run() {
        new SecurityCheck(config.security(), findings).ofClient();
        List<WireEndpoint> nodes =
                config.client().endpoints().stream().map(WireEndpoint::parse).toList();
        machine.unknown(nodes).forEach(host -> findings.fault("group.nodes: " + LocalMachine.unresolved(host)));
        for (ResourceAddress resource : config.resources()) {
            findings.faultIfAny(StandingAgent.whyNoAdapter(resource));
            String redo = resource.properties().get(REDO);
            if (redo != null) {
                String key = "resource." + resource.name() + ".redo.folder";
                findings.faultIfAny(machine.whyNotWritable(key, Path.of(redo)));
                findings.warningIfAny(machine.whyFull(key, Path.of(redo)));
            }
        }
        InetSocketAddress health = config.health().listen();
        if (health != null) {
            findings.warningIfAny(
                    machine.whyNotFree("health.port", new WireEndpoint(health.getHostString(), health.getPort())));
        }
        new HttpCheck(config.http(), config.security(), machine, findings)
                .run(findings::warningIfAny); // this agent may have the port
        findings.note("the databases were not contacted: 'nemcon doctor' checks a database and its user's privileges");
    }
}
