package io.nemcon.admin.group;

import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.admin.group.JsonSchemas.Doc;
import io.nemcon.admin.group.JsonSchemas.Inline;
import io.nemcon.admin.group.JsonSchemas.OneOf;
import io.nemcon.core.protocol.Change;
import io.nemcon.core.protocol.Command.UpdateForeign.Source;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.Life;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.core.protocol.RegistryAnswer.ServiceInfo;
import io.nemcon.server.registry.InstanceDetails;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Services and their instances, as {@link JsonText} writes them. */
public final class ServiceJson {
    private ServiceJson() {}

    public record Services(List<Service> services, @Inline Page.More more) {}

    public record Service(String service, int instances, int up, int suspect) {
        static Service of(ServiceInfo info) {
            return new Service(info.service().value(), info.instances(), info.up(), info.suspect());
        }
    }

    public record Zones(List<Zone> zones) {}

    public record Zone(
            @Doc("Null for the instances that name none.") @Nullable
            String zone,

            int instances,
            @Doc("Those that are up and not suspect.") long up) {}

    public record Instances(
            String service,
            long index,
            List<Instance> instances,
            @Inline Page.More more) {}

    public record Instance(
            String service,
            String id,
            String address,
            Health health,
            boolean suspect,
            int weight,
            @Nullable String zone,
            List<String> tags,
            Map<String, String> metadata,
            Life livesBy,
            int ttlMs,
            String session,
            Instant since,
            long changedIndex,

            @OneOf({"nemcon", "zookeeper", "eureka", "consul"})
            String protocol,

            @Doc("The named credential that has registered it, if it is known.") @Nullable
            String credential,

            @Doc("The results of its Consul checks, one on each line.") @Nullable
            String checkOutput,

            @Doc("The tags and metadata that only the clients of its own protocol get.") @Nullable
            String omitted) {
        public static Instance of(RegisteredInstance row) {
            return of(row, Map.of());
        }

        static Instance of(RegisteredInstance row, Map<InstanceKey, InstanceDetails> known) {
            InstanceDetails details = known.getOrDefault(row.key(), InstanceDetails.of(row, "", "", ""));
            Source source = Source.of(row.session());
            var instance = row.instance();
            return new Instance(
                    row.key().service().value(),
                    row.key().id(),
                    instance.address(),
                    instance.health(),
                    row.suspect(),
                    instance.weight(),
                    JsonText.nullIfEmpty(instance.zone()),
                    instance.tags(),
                    instance.metadata(),
                    instance.life(),
                    instance.ttlMs(),
                    row.session().toString(),
                    Instant.ofEpochMilli(row.registeredMs()),
                    row.changedIndex(),
                    source == null ? "nemcon" : source.name().toLowerCase(Locale.ROOT),
                    JsonText.nullIfEmpty(details.credential()),
                    JsonText.nullIfEmpty(details.checkOutput()),
                    JsonText.nullIfEmpty(details.omitted()));
        }
    }

    public static void changeFields(JsonGenerator json, Change change) throws IOException {
        if (change instanceof Change.InstanceChanged changed) {
            json.writeStringField("event", "changed");
            JsonText.writeFields(json, Map.of("instance", Instance.of(changed.instance())));
        } else if (change instanceof Change.InstanceRemoved removed) {
            json.writeStringField("event", "removed");
            json.writeStringField("service", removed.instance().service().value());
            json.writeStringField("id", removed.instance().id());
            json.writeStringField("reason", removed.reason().name());
        }
    }
}
