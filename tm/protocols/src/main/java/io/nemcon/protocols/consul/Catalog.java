package io.nemcon.protocols.consul;

import io.nemcon.core.id.ServiceName;
import io.nemcon.protocols.http.Body;
import io.nemcon.protocols.http.Json;
import io.nemcon.protocols.registry.Listed;
import io.nemcon.protocols.registry.RegistryView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The registry as Consul's clients read it. Names of services are compared without case, as Consul does. The index of an
 * answer is a ledger index, so that it means the same at every node. Not thread-safe.
 */
final class Catalog implements RegistryView.Listener {
    /** Names the list of all services for {@link #onChange}. No service has this name. */
    static final String ALL_SERVICES = "";

    /** Names the checks of all services in the same way. No key has a capital letter. */
    static final String ALL_CHECKS = "CHECKS";

    /** Different queries of one service whose answers are kept until it changes. */
    private static final int CACHED_MAX = 8;

    /** The services of the registry whose names differ only in case. */
    private static final class Service {
        private final Map<ServiceName, Map<String, Entry>> parts = new TreeMap<>();
        private final Map<Object, Body> answers = new HashMap<>();
        private Map<String, Set<String>> tags = Map.of();
        private long index;

        private Stream<Entry> entries() {
            return parts.values().stream().flatMap(part -> part.values().stream());
        }
    }

    private final String datacenter;
    private final Consumer<String> onChange;
    private final Map<String, Service> services = new TreeMap<>();
    private final Set<String> changed = new HashSet<>();
    private @Nullable Body names;
    private long namesIndex;
    private final Map<String, Body> checksByState = new HashMap<>();
    private long checksIndex;

    /** The index of a service that does not exist: none has been removed since. */
    private long removalIndex;

    /** @param onChange receives the {@link #keyOf key} of each service that has changed, or {@link #ALL_SERVICES} */
    Catalog(String datacenter, Consumer<String> onChange) {
        this.datacenter = datacenter;
        this.onChange = onChange;
    }

    static String keyOf(String service) {
        return service.toLowerCase(Locale.ROOT);
    }

    @Override
    public void changed(ServiceName name, List<Listed> instances, long index) {
        String key = keyOf(name.value());
        Service service = services.computeIfAbsent(key, first -> new Service());
        Map<String, Entry> before = service.parts.getOrDefault(name, Map.of());
        Map<String, Entry> now = new LinkedHashMap<>();
        for (Listed listed : instances) {
            String id = listed.instance().key().id();
            Entry old = before.get(id);
            Entry entry = old != null && old.from().equals(listed) ? old : Entry.of(listed, datacenter);
            if (entry != null) {
                now.put(id, entry);
            }
        }
        service.parts.compute(name, (same, old) -> now.isEmpty() ? null : now);
        service.answers.clear();
        service.index = Math.max(service.index, index);
        changed.add(key);
        Map<String, Set<String>> tags = new TreeMap<>();
        service.entries()
                .forEach(entry -> tags.computeIfAbsent(entry.instance().service(), first -> new TreeSet<>())
                        .addAll(entry.instance().tags()));
        service.tags = tags;
        // As in Consul, also if the names and tags stay the same: clients take a new index for the sign of a
        // deployment.
        if (!haveSameRegistrations(before, now)) {
            changed.add(ALL_SERVICES);
        }
        if (service.parts.isEmpty()) {
            services.remove(key);
            removalIndex = Math.max(removalIndex, index);
        }
    }

    private static boolean haveSameRegistrations(Map<String, Entry> before, Map<String, Entry> now) {
        return before.size() == now.size()
                && now.entrySet().stream().allMatch(one -> one.getValue().isSameRegistration(before.get(one.getKey())));
    }

    @Override
    public void reached(long index) {
        if (namesIndex == 0) { // what was removed before this node started is not known
            removalIndex = index;
        }
        if (namesIndex == 0 || changed.contains(ALL_SERVICES)) {
            namesIndex = index;
            names = null;
        }
        if (checksIndex == 0 || !changed.isEmpty()) {
            checksIndex = index;
            checksByState.clear();
            changed.add(ALL_CHECKS);
        }
        List<String> keys = List.copyOf(changed);
        changed.clear();
        keys.forEach(onChange);
    }

    long indexOf(String key) {
        Service service = services.get(key);
        if (service != null) {
            return service.index;
        }
        return switch (key) {
            case ALL_SERVICES -> namesIndex;
            case ALL_CHECKS -> checksIndex;
            default -> removalIndex;
        };
    }

    /**
     * Returns all checks with this status, or with any. Consul's watches ignore an answer that is equal to the last one.
     * So the checks of the nodes carry the catalog's index, and tell of instances that have no check of their own.
     */
    Body checks(String state) {
        return checksByState.computeIfAbsent(state, first -> {
            Map<String, Json> ofNodes = new TreeMap<>();
            entries()
                    .forEach(entry -> ofNodes.computeIfAbsent(
                            entry.instance().caller(),
                            node -> entry.checkOfNode().with("ModifyIndex", namesIndex)));
            return Body.json(Json.write(
                    Stream.concat(ofNodes.values().stream(), entries().flatMap(entry -> entry.checks().stream()))
                            .filter(check -> state.equals("any") || state.equals(check.text("Status")))
                            .toList()));
        });
    }

    /** Returns the names of all services, with their tags. */
    Body names() {
        if (names == null) {
            Map<String, Set<String>> all = new TreeMap<>();
            services.values().forEach(service -> all.putAll(service.tags));
            names = Body.json(Json.write(all));
        }
        return names;
    }

    /** Returns the answer to a query about one service. Equal queries get the same answer until the service changes. */
    Body answer(String key, Object query, Function<List<Entry>, Stream<Json>> rows) {
        Service service = services.getOrDefault(key, new Service());
        if (service.answers.size() >= CACHED_MAX && !service.answers.containsKey(query)) {
            service.answers.clear();
        }
        return service.answers.computeIfAbsent(
                query, first -> Body.json(Json.write(rows.apply(listed(service)).toList())));
    }

    /** Leaves out a critical instance while another one with its id works: usually that has replaced it. */
    private static List<Entry> listed(Service service) {
        Set<String> working = service.entries()
                .filter(entry -> !entry.isCritical())
                .map(entry -> entry.instance().id())
                .collect(Collectors.toSet());
        return service.entries()
                .filter(entry -> !entry.isCritical()
                        || !working.contains(entry.instance().id()))
                .toList();
    }

    /** Returns every instance, also those that {@link #answer} leaves out. */
    Stream<Entry> entries() {
        return services.values().stream().flatMap(Service::entries);
    }

    Stream<Entry> entries(String key) {
        return services.getOrDefault(key, new Service()).entries();
    }
}
