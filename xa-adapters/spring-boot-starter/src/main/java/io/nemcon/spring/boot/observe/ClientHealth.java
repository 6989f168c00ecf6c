package io.nemcon.spring.boot.observe;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.VitalSigns;
import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.LedgerIncidents;
import io.nemcon.client.internal.OperatorCalls;
import io.nemcon.client.metrics.ClientState;
import io.nemcon.client.metrics.MetricSink;
import io.nemcon.client.risk.Risk;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Query;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The client's health: up while it has a session. Faults of recovery, risks and incidents are details only, because
 * they are no reason to send requests elsewhere. Sends nothing to a group, so it never waits for one.
 */
final class ClientHealth implements MetricSink {

    /** Limit of the incidents that are described. The endpoint lists more. */
    static final int INCIDENTS_SHOWN_MAX = 20;

    /** How long a health check waits at most for an embedded ledger, which usually answers at once. */
    private static final long LEDGER_TIMEOUT_MS = 250;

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
        details.put(
                "risks",
                nemcon.risks().list().stream().map(ClientHealth::describe).toList());
        if (nemcon.agentPort().isEmbedded()) {
            details.put("incidents", incidents(nemcon));
        }
        return details;
    }

    private static Map<String, String> describe(Risk risk) {
        Map<String, String> described = new LinkedHashMap<>();
        described.put("id", risk.id());
        described.put("subject", risk.subject());
        described.put("status", risk.status().label());
        described.put("message", risk.message());
        return described;
    }

    private static List<String> incidents(Nemcon nemcon) {
        try {
            Answer.Incidents page = (Answer.Incidents) nemcon.agentPort()
                    .query(new Query.Incidents(0, INCIDENTS_SHOWN_MAX, false))
                    .get(LEDGER_TIMEOUT_MS, TimeUnit.MILLISECONDS);
            List<String> lines = new ArrayList<>();
            page.incidents()
                    .forEach(one -> lines.add(
                            LedgerIncidents.describe(one, OperatorCalls.JAVA).description()));
            if (page.more()) {
                lines.add("further incidents are open; the endpoint " + IncidentsEndpoint.ID + " lists them");
            }
            return lines;
        } catch (ExecutionException | TimeoutException unanswered) {
            return List.of("unknown, because the ledger did not answer within " + LEDGER_TIMEOUT_MS + " ms");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return List.of("unknown, because the check was interrupted");
        }
    }
}
