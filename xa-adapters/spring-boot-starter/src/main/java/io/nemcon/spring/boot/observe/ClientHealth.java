package io.nemcon.spring.boot.observe;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.VitalSigns;
import io.nemcon.client.Nemcon;
import io.nemcon.client.metrics.ClientState;
import io.nemcon.client.metrics.MetricSink;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The client's health: up while it has a session. Faults of recovery are details only, for they are no reason to send
 * requests elsewhere. Sends nothing, so it never blocks.
 */
final class ClientHealth implements MetricSink {

    private volatile @Nullable ClientState client;

    @Override
    public void opened(ClientState state) {
        client = state;
    }

    boolean isUp() {
        ClientState state = client;
        return state == null || state.hasSession();
    }

    Map<String, Object> details(Nemcon nemcon) {
        Map<String, Object> resources = new LinkedHashMap<>();
        for (VitalSigns resource : ParticipantAgent.of(nemcon).vitals()) {
            resources.put(
                    resource.resource().value(), resource.isHealthy() ? "ok" : String.join("; ", resource.faults()));
        }
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("ledger", nemcon.describe());
        if (!isUp()) {
            details.put(
                    "session",
                    "the group has not answered for too long: transactions that span several databases wait until it"
                            + " does");
        }
        details.put("resources", resources);
        Map<String, Object> warnings = new LinkedHashMap<>();
        ParticipantAgent.of(nemcon).warnings().forEach((resource, warning) -> warnings.put(resource.value(), warning));
        if (!warnings.isEmpty()) {
            details.put("warnings", warnings);
        }
        return details;
    }
}
