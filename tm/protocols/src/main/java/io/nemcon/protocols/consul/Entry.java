package io.nemcon.protocols.consul;

import io.nemcon.core.protocol.Command.UpdateForeign.Source;
import io.nemcon.protocols.http.Json;
import io.nemcon.protocols.registry.Listed;
import io.nemcon.protocols.registry.Location;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An instance in the forms in which Consul's API shows it. The client that registered it is its node. Immutable. */
record Entry(Listed from, ConsulInstance instance, String datacenter) {
    /**
     * Returns null for an instance of another protocol that has no HTTP address or must not be called. It is not listed
     * as critical, because Spring's client calls critical instances by default.
     */
    static @Nullable Entry of(Listed listed, String datacenter) {
        if (listed.isFrom(Source.CONSUL)) {
            return new Entry(listed, ConsulInstance.fromDocument(listed.row().document()), datacenter);
        }
        Location location = listed.usable() ? Location.parse(listed.instance().address()) : null;
        return location == null ? null : new Entry(listed, ConsulInstance.of(listed.instance(), location), datacenter);
    }

    /** Whether the two differ in nothing but their checks. */
    boolean isSameRegistration(@Nullable Entry other) {
        return other != null
                && from.row().registered().registeredMs()
                        == other.from.row().registered().registeredMs()
                && instance.withoutChecks().equals(other.instance.withoutChecks());
    }

    boolean isCritical() {
        return !from.usable();
    }

    boolean isPassing() {
        return from.usable() && !instance.has(CheckStatus.WARNING);
    }

    Json checkOfNode() {
        return check("serfHealth", "Serf Health Status", CheckStatus.PASSING, "", "")
                .with("ServiceID", "")
                .with("ServiceName", "")
                .with("ServiceTags", List.of());
    }

    Json health() {
        List<Json> allChecks =
                Stream.concat(Stream.of(checkOfNode()), checks().stream()).toList();
        return new Json()
                .with("Node", withIndexes(node(instance.caller(), datacenter)))
                .with("Service", withIndexes(service()))
                .with("Checks", allChecks);
    }

    static Json node(String address, String datacenter) {
        return new Json()
                .with(
                        "ID",
                        UUID.nameUUIDFromBytes(address.getBytes(StandardCharsets.UTF_8))
                                .toString())
                .with("Node", address)
                .with("Address", address)
                .with("Datacenter", datacenter)
                .with("TaggedAddresses", new Json().with("lan", address).with("wan", address))
                .with("Meta", Map.of());
    }

    Json service() {
        return new Json()
                .with("ID", instance.id())
                .with("Service", instance.service())
                .with("Tags", instance.tags())
                .with("Address", instance.address())
                .with("Meta", instance.meta())
                .with("Port", instance.port())
                .with("Weights", weights())
                .with("EnableTagOverride", false);
    }

    Json catalogService() {
        return withIndexes(node(instance.caller(), datacenter)
                .with("Meta", null)
                .with("NodeMeta", Map.of())
                .with("ServiceKind", "")
                .with("ServiceID", instance.id())
                .with("ServiceName", instance.service())
                .with("ServiceTags", instance.tags())
                .with("ServiceAddress", instance.address())
                .with("ServiceWeights", weights())
                .with("ServiceMeta", instance.meta())
                .with("ServicePort", instance.port())
                .with("ServiceEnableTagOverride", false));
    }

    private static Json weights() {
        return new Json().with("Passing", 1).with("Warning", 1);
    }

    List<Json> checks() {
        List<Json> checks = new ArrayList<>();
        if (!instance.maintenance().isEmpty()) {
            checks.add(check(
                            "_service_maintenance:" + instance.id(),
                            "Service Maintenance Mode",
                            CheckStatus.CRITICAL,
                            instance.maintenance(),
                            "")
                    .with("Type", "maintenance"));
        }
        for (Check check : instance.checks()) {
            ConsulInstance.Result result = instance.resultOf(check);
            CheckStatus ifSilent = from.usable() ? CheckStatus.PASSING : CheckStatus.CRITICAL;
            CheckStatus status = result.status() == CheckStatus.SILENT ? ifSilent : result.status();
            checks.add(check(check.id(), check.name(), status, check.notes(), result.output())
                    .with("Type", check.kind().name().toLowerCase(Locale.ROOT)));
        }
        return checks;
    }

    private Json check(String id, String name, CheckStatus status, String notes, String output) {
        return withIndexes(new Json()
                .with("Node", instance.caller())
                .with("CheckID", id)
                .with("Name", name)
                .with("Status", status.text())
                .with("Notes", notes)
                .with("Output", output)
                .with("ServiceID", instance.id())
                .with("ServiceName", instance.service())
                .with("ServiceTags", instance.tags())
                .with("Type", "")
                .with("Definition", Map.of()));
    }

    private Json withIndexes(Json object) {
        long index = from.row().registered().changedIndex();
        return object.with("CreateIndex", index).with("ModifyIndex", index);
    }
}
