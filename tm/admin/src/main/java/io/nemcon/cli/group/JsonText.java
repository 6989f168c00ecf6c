package io.nemcon.cli.group;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.Closing;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Answer.JoinedSession;
import io.nemcon.core.protocol.Answer.Resolution;
import io.nemcon.core.protocol.Answer.ResourceRow;
import io.nemcon.core.protocol.Answer.SessionInfo;
import io.nemcon.core.protocol.Answer.TransactionDetail;
import io.nemcon.core.protocol.Answer.TransactionInfo;
import io.nemcon.core.protocol.DecidedBranch;
import java.io.IOException;
import java.io.StringWriter;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the JSON of command line and HTTP port. Fields may be added, but never removed or changed. Times are ISO 8601
 * in UTC, or null.
 */
public final class JsonText {

    /** Writes the fields of one object. */
    public interface Fields {
        void write(JsonGenerator json) throws IOException;
    }

    /** Writes one element of a list. */
    public interface Element<T> {
        void write(JsonGenerator json, T element) throws IOException;
    }

    private JsonText() {}

    public static String object(Fields fields) throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(text)) {
            json.writeStartObject();
            fields.write(json);
            json.writeEndObject();
        }
        return text.toString();
    }

    public static <T> void list(JsonGenerator json, String name, List<T> elements, Element<T> writer)
            throws IOException {
        json.writeArrayFieldStart(name);
        for (T element : elements) {
            writer.write(json, element);
        }
        json.writeEndArray();
    }

    /** @param next value of {@code --after} for the next page; null if there is none */
    public static void more(JsonGenerator json, @Nullable String next) throws IOException {
        json.writeBooleanField("more", next != null);
        json.writeStringField("next", next);
    }

    public static void number(JsonGenerator json, String name, @Nullable Number value) throws IOException {
        if (value == null) {
            json.writeNullField(name);
        } else {
            json.writeNumberField(name, value.longValue());
        }
    }

    /** Writes whether an operator's command was accepted, or would be. */
    static void accepted(JsonGenerator json, boolean dryRun, String refusal) throws IOException {
        json.writeBooleanField("dryRun", dryRun);
        json.writeBooleanField("accepted", refusal.isEmpty());
        json.writeStringField("refusal", refusal.isEmpty() ? null : refusal);
    }

    public static void moment(JsonGenerator json, String name, long atMs) throws IOException {
        json.writeStringField(
                name, atMs == 0 ? null : Instant.ofEpochMilli(atMs).toString());
    }

    public static void transaction(JsonGenerator json, TransactionInfo info) throws IOException {
        json.writeStartObject();
        transactionFields(json, info);
        json.writeEndObject();
    }

    private static void transactionFields(JsonGenerator json, TransactionInfo info) throws IOException {
        json.writeStringField("tx", info.gtrid().toString());
        json.writeStringField("outcome", info.outcome().name());
        json.writeStringField("reason", info.reason().name());
        moment(json, "since", info.sinceMs());
        json.writeObjectFieldStart("owner");
        json.writeStringField("session", info.gtrid().session().toString());
        json.writeStringField("name", info.owner().isEmpty() ? null : info.owner());
        json.writeBooleanField("alive", info.ownerAlive());
        json.writeEndObject();
        json.writeNumberField("branches", info.branches());
        json.writeNumberField("unfinished", info.unfinished());
        list(json, "resources", info.resources(), (to, resource) -> to.writeString(resource.value()));
        json.writeNumberField("place", info.place());
    }

    public static void detailFields(JsonGenerator json, TransactionDetail detail) throws IOException {
        transactionFields(json, detail.info());
        list(json, "left", detail.left(), (to, branch) -> branch(to, detail.info(), branch));
        list(json, "joined", detail.joined(), JsonText::joined);
        Resolution resolution = detail.resolution();
        if (resolution == null) {
            json.writeNullField("resolution");
        } else {
            json.writeObjectFieldStart("resolution");
            json.writeStringField("decision", resolution.decision().name());
            json.writeStringField("who", resolution.who());
            json.writeStringField("reason", resolution.why());
            moment(json, "at", resolution.resolvedMs());
            json.writeEndObject();
        }
        list(json, "incidents", detail.incidents(), JsonText::incident);
    }

    /**
     * Writes which databases may have decided a transaction instead of the group, and which of them have not answered
     * yet.
     */
    public static void deciders(JsonGenerator json, Answer.Deciders deciders) throws IOException {
        names(json, "deciders", deciders.resources());
        names(json, "silent", deciders.silent());
    }

    private static void names(JsonGenerator json, String field, List<ResourceName> resources) throws IOException {
        json.writeArrayFieldStart(field);
        for (ResourceName resource : resources) {
            json.writeString(resource.value());
        }
        json.writeEndArray();
    }

    private static void joined(JsonGenerator json, JoinedSession one) throws IOException {
        json.writeStartObject();
        json.writeStringField("session", one.session().toString());
        json.writeStringField("name", one.name().isEmpty() ? null : one.name());
        json.writeBooleanField("alive", one.alive());
        json.writeEndObject();
    }

    private static void branch(JsonGenerator json, TransactionInfo info, DecidedBranch branch) throws IOException {
        json.writeStartObject();
        json.writeStringField("resource", branch.resource().value());
        json.writeStringField("branch", branch.id(info.gtrid()).toString());
        json.writeStringField(
                "witness", branch.witness().isPresent() ? branch.witness().evidence() : null);
        json.writeEndObject();
    }

    public static void incident(JsonGenerator json, IncidentInfo incident) throws IOException {
        json.writeStartObject();
        incidentFields(json, incident);
        json.writeEndObject();
    }

    public static void incidentFields(JsonGenerator json, IncidentInfo incident) throws IOException {
        json.writeNumberField("incident", incident.incident());
        json.writeStringField("kind", incident.kind().name());
        json.writeStringField("resource", incident.resource().value());
        json.writeStringField("branch", incident.branch());
        json.writeStringField("tx", Advice.tx(incident));
        json.writeStringField("evidence", incident.evidence());
        moment(json, "openedAt", incident.openedMs());
        moment(json, "lastSeenAt", incident.lastSeenMs());
        json.writeNumberField("reports", incident.reports());
        Closing closing = incident.closing();
        if (closing == null) {
            json.writeNullField("closing");
        } else {
            json.writeObjectFieldStart("closing");
            json.writeStringField("who", closing.who());
            json.writeStringField("reason", closing.why());
            moment(json, "at", closing.closedMs());
            json.writeEndObject();
        }
        json.writeStringField("meaning", Advice.meaning(incident));
        list(json, "whatToDo", Advice.whatToDo(incident), JsonGenerator::writeString);
    }

    public static void resource(JsonGenerator json, ResourceRow row) throws IOException {
        json.writeStartObject();
        resourceFields(json, row);
        json.writeEndObject();
    }

    public static void resourceFields(JsonGenerator json, ResourceRow row) throws IOException {
        json.writeStringField("resource", row.resource().value());
        if (row.agents().isEmpty()) {
            json.writeNullField("activeAgent");
        } else {
            json.writeFieldName("activeAgent");
            agent(json, row.agents().get(0));
        }
        list(json, "standbyAgents", row.agents().stream().skip(1).toList(), JsonText::agent);
        json.writeNumberField("agents", row.agentCount());
        moment(json, "lastFullScanAt", row.scannedMs());
        json.writeBooleanField("scanWanted", row.scanWanted());
        json.writeNumberField("unfinished", row.unfinished());
        moment(json, "oldestUnfinishedSince", row.oldestDecidedMs());
        json.writeNumberField("incidentsOpen", row.incidentsOpen());
    }

    private static void agent(JsonGenerator json, SessionInfo agent) throws IOException {
        json.writeStartObject();
        json.writeStringField("session", agent.session().toString());
        json.writeStringField("name", agent.name());
        json.writeStringField("kind", agent.kind().name());
        json.writeEndObject();
    }
}
