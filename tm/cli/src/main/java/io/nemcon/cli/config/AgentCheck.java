package io.nemcon.cli.config;

import io.nemcon.agent.ResourceAddress;
import io.nemcon.daemon.agent.AgentConfig;
import io.nemcon.daemon.agent.StandingAgent;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.innodb.MySqlAdapter;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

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
            driverProblem(resource)
                    .ifPresent(problem -> findings.fault("resource." + resource.name() + ".url: " + problem));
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

    /** An adapter accepts its URLs even without a driver, so the agent would start and then recover nothing. */
    private static Optional<String> driverProblem(ResourceAddress resource) {
        if (resource.driverClass() != null) {
            return Optional.empty();
        }
        AdapterSettings settings = new AdapterSettings(
                resource.name(),
                resource.url(),
                resource.user(),
                resource.password(),
                resource.properties(),
                AdapterSettings.VERIFY_TIMEOUT,
                AdapterSettings.ANSWER_TIMEOUT,
                false);
        if (!new MySqlAdapter().accepts(settings.url())) {
            return Optional.empty(); // the other adapters' drivers are part of the installation
        }
        if (settings.mode() != Mode.LOCAL) {
            return MySqlAdapter.problem(settings).map(Finding::sentence);
        }
        try {
            DriverManager.getDriver(settings.url()); // local mode uses any driver that accepts the URL
            return Optional.empty();
        } catch (SQLException missing) {
            return Optional.of("no driver accepts this URL: put the jar of MySQL Connector/J on NEMCON_CLASSPATH");
        }
    }
}
