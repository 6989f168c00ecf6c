package io.nemcon.cli.group;

import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.core.protocol.Change;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.core.protocol.RegistryAnswer.ServiceInfo;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;

/** Writes services as JSON. Fields may be added, but never removed or changed. */
public final class ServiceJson {

    private ServiceJson() {}

    public static void service(JsonGenerator json, ServiceInfo service) throws IOException {
        json.writeStartObject();
        json.writeStringField("service", service.service().value());
        json.writeNumberField("instances", service.instances());
        json.writeNumberField("up", service.up());
        json.writeNumberField("suspect", service.suspect());
        json.writeEndObject();
    }

    public static void instance(JsonGenerator json, RegisteredInstance row) throws IOException {
        Instance instance = row.instance();
        json.writeStartObject();
        json.writeStringField("service", row.key().service().value());
        json.writeStringField("id", row.key().id());
        json.writeStringField("address", instance.address());
        json.writeStringField("health", instance.health().name());
        json.writeBooleanField("suspect", row.suspect());
        json.writeNumberField("weight", instance.weight());
        json.writeStringField("zone", instance.zone().isEmpty() ? null : instance.zone());
        JsonText.list(json, "tags", instance.tags(), JsonGenerator::writeString);
        json.writeObjectFieldStart("metadata");
        for (Map.Entry<String, String> entry : instance.metadata().entrySet()) {
            json.writeStringField(entry.getKey(), entry.getValue());
        }
        json.writeEndObject();
        json.writeStringField("livesBy", instance.life().name());
        json.writeNumberField("ttlMs", instance.ttlMs());
        json.writeStringField("session", row.session().toString());
        json.writeStringField("since", Instant.ofEpochMilli(row.registeredMs()).toString());
        json.writeNumberField("changedIndex", row.changedIndex());
        json.writeEndObject();
    }

    public static void changeFields(JsonGenerator json, Change change) throws IOException {
        if (change instanceof Change.InstanceChanged changed) {
            json.writeStringField("event", "changed");
            json.writeFieldName("instance");
            instance(json, changed.instance());
        } else if (change instanceof Change.InstanceRemoved removed) {
            json.writeStringField("event", "removed");
            json.writeStringField("service", removed.instance().service().value());
            json.writeStringField("id", removed.instance().id());
            json.writeStringField("reason", removed.reason().name());
        }
    }
}
