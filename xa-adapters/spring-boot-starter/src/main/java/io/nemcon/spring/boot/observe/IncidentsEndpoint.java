package io.nemcon.spring.boot.observe;

import io.nemcon.client.Nemcon;
import io.nemcon.client.incident.Incident;
import io.nemcon.client.incident.Incidents;
import io.nemcon.client.internal.LedgerIncidents;
import io.nemcon.node.GroupException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;

/** The Actuator endpoint that lists the open incidents, with their meaning and advice. Thread-safe. */
@Endpoint(id = IncidentsEndpoint.ID)
class IncidentsEndpoint {

    static final String ID = "nemconincidents";

    /** The property that adds the write operation, if it is {@code unrestricted}. */
    static final String ACCESS = "management.endpoint." + ID + ".access";

    private final Supplier<Nemcon> nemcon;

    IncidentsEndpoint(Supplier<Nemcon> nemcon) {
        this.nemcon = nemcon;
    }

    final Incidents incidents() {
        return nemcon.get().incidents();
    }

    @ReadOperation
    public Map<String, Object> open() {
        Map<String, Object> answer = new LinkedHashMap<>();
        answer.put("ledger", nemcon.get().describe());
        answer.put("changes", changes());
        try {
            List<Incident> open = incidents() instanceof LedgerIncidents own
                    ? own.open(new EndpointCalls())
                    : incidents().open();
            answer.put("incidents", open.stream().map(IncidentsEndpoint::json).toList());
        } catch (GroupException unanswered) {
            answer.put("error", String.valueOf(unanswered.getMessage()));
        }
        return answer;
    }

    boolean isWritable() {
        return false;
    }

    private String changes() {
        if (!nemcon.get().agentPort().isEmbedded()) {
            return "refused: the incidents of a group are resolved with the command line";
        }
        return isWritable() ? "allowed" : "refused: set " + ACCESS + "=unrestricted, and protect this endpoint";
    }

    private static Map<String, Object> json(Incident incident) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("id", incident.id());
        json.put("kind", incident.kind());
        json.put("resource", incident.resource());
        json.put("branch", incident.branch());
        json.put("transaction", incident.transaction());
        json.put("evidence", incident.evidence());
        json.put("opened", incident.opened().toString());
        json.put("meaning", incident.meaning());
        json.put("advice", incident.advice());
        return json;
    }
}
