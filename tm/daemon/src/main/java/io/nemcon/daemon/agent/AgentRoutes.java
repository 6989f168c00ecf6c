package io.nemcon.daemon.agent;

import io.nemcon.agent.VitalSigns;
import io.nemcon.agent.outbox.OutboxHealth;
import io.nemcon.daemon.http.HealthRoute;
import io.nemcon.daemon.http.HealthRoute.Check;
import io.nemcon.daemon.http.HttpRoute;
import io.nemcon.daemon.loglevel.LogLevelRoute;
import io.nemcon.daemon.metrics.AgentMeters;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.handshake.CertificateWatch;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Paths of a standalone agent's HTTP port. */
final class AgentRoutes {

    private AgentRoutes() {}

    static Map<String, HttpRoute> of(
            AgentConfig config,
            String version,
            Supplier<List<VitalSigns>> vitals,
            Supplier<List<OutboxHealth>> outboxes) {
        Map<String, Check> ready = new LinkedHashMap<>();
        ready.put("group", group(vitals));
        ready.put("databases", databases(vitals));
        Map<String, HttpRoute> routes = new HashMap<>();
        routes.put("/livez", new HealthRoute(Map.of()));
        routes.put("/readyz", new HealthRoute(ready));
        routes.put(HealthPath.PATH, new HealthPath(config.client().name(), vitals, false));
        routes.put(AgentApi.PREFIX, new AgentApi(config.client().name(), vitals));
        AgentMeters meters = new AgentMeters(vitals, outboxes);
        meters.version(version);
        WireSecurity security = config.security();
        meters.measure(new CertificateWatch(List.of(
                new CertificateWatch.Source(security.certificate(), security.privateKey(), security.trust()),
                new CertificateWatch.Source(
                        config.http().certificate(), config.http().privateKey(), null))));
        routes.put("/metrics", meters.route());
        routes.put(LogLevelRoute.PATH, new LogLevelRoute());
        return routes;
    }

    private static Check group(Supplier<List<VitalSigns>> vitals) {
        return () -> vitals.get().stream().allMatch(VitalSigns::groupAnswers)
                ? ""
                : "the coordinator group does not" + " answer";
    }

    /** Names them and no more: a fault may have words that are not for everybody. */
    private static Check databases(Supplier<List<VitalSigns>> vitals) {
        return () -> {
            List<String> silent = vitals.get().stream()
                    .filter(signs -> !signs.resourceAnswers())
                    .map(signs -> signs.resource().value())
                    .toList();
            return silent.isEmpty() ? "" : "no answer from " + String.join(", ", silent) + "; /health says why";
        };
    }
}
