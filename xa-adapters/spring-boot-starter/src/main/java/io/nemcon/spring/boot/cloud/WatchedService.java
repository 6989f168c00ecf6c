package io.nemcon.spring.boot.cloud;

import static java.util.Objects.requireNonNull;

import io.nemcon.client.registry.ServiceDirectory;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.RegisteredInstance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

/** The local copy of one service, as Spring Cloud's instances. It is converted once after each change. Thread-safe. */
final class WatchedService implements AutoCloseable {

    /** Metadata entry that the load balancer's zone preference reads. */
    static final String ZONE = "zone";

    /** Metadata entry that the load balancer's weighted configuration reads. */
    private static final String WEIGHT = "weight";

    private static final Logger LOG = LoggerFactory.getLogger(WatchedService.class);

    private final ServiceDirectory directory;
    private volatile Snapshot snapshot = new Snapshot(List.of(), List.of(), Set.of());
    private volatile boolean hasHadInstances;

    /** @param skipped addresses that were logged as unusable */
    private record Snapshot(List<RegisteredInstance> source, List<ServiceInstance> available, Set<String> skipped) {}

    WatchedService(ServiceDirectory directory) {
        this.directory = directory;
    }

    /** Whether {@link #instances} returns without blocking. */
    boolean isLoaded() {
        return directory.isLoaded();
    }

    /** Whether the service is known to have no instance, whatever its health. */
    boolean isEmpty() {
        return directory.isLoaded() && directory.instances().isEmpty();
    }

    /** Whether {@link #instances} has ever returned an instance. */
    boolean hasHadInstances() {
        return hasHadInstances;
    }

    /**
     * Returns the instances that should get requests, by the rules of {@link ServiceDirectory#choose} without a zone.
     * Blocks up to the request timeout until the copy is loaded.
     */
    @SuppressWarnings("ReferenceEquality") // the directory returns the same list until something changes
    List<ServiceInstance> instances() {
        List<RegisteredInstance> registered = directory.instances();
        Snapshot current = snapshot;
        if (current.source() != registered) {
            current = convert(registered, current.skipped());
            snapshot = current;
        }
        if (!hasHadInstances && !current.available().isEmpty()) {
            hasHadInstances = true;
        }
        return current.available();
    }

    private static Snapshot convert(List<RegisteredInstance> registered, Set<String> logged) {
        List<RegisteredInstance> callable = new ArrayList<>();
        Set<String> skipped = new HashSet<>();
        for (RegisteredInstance one : registered) {
            String address = one.instance().address();
            if (HttpAddress.parse(address) != null) {
                callable.add(one);
            } else if (skipped.add(address) && !logged.contains(address)) {
                LOG.warn(
                        "Instance {} is skipped, because its address is neither host:port nor an HTTP or HTTPS URL"
                                + " without a path",
                        one.key());
            }
        }
        List<RegisteredInstance> available = available(callable);
        // Spring's weights start at 1 and Nemcon's default is 100, so the two scales must not be mixed in one service.
        boolean addWeights =
                available.stream().noneMatch(one -> one.instance().metadata().containsKey(WEIGHT));
        return new Snapshot(
                registered,
                available.stream()
                        .map(one -> toSpring(one.instance(), addWeights))
                        .toList(),
                skipped);
    }

    private static List<RegisteredInstance> available(List<RegisteredInstance> instances) {
        List<RegisteredInstance> maybeUp = instances.stream()
                .filter(one ->
                        one.instance().health() == Health.UP || one.instance().health() == Health.UNKNOWN)
                .toList();
        return prefer(
                prefer(maybeUp, RegisteredInstance::isUp), one -> one.instance().weight() > 0);
    }

    private static List<RegisteredInstance> prefer(List<RegisteredInstance> all, Predicate<RegisteredInstance> better) {
        List<RegisteredInstance> preferred = all.stream().filter(better).toList();
        return preferred.isEmpty() ? all : preferred;
    }

    private static ServiceInstance toSpring(Instance instance, boolean addWeight) {
        Map<String, String> metadata = new LinkedHashMap<>(instance.metadata());
        if (!instance.zone().isEmpty()) {
            metadata.put(ZONE, instance.zone());
        }
        if (addWeight) {
            metadata.put(WEIGHT, Integer.toString(instance.weight()));
        }
        HttpAddress address = requireNonNull(HttpAddress.parse(instance.address()));
        return new DefaultServiceInstance(
                instance.key().id(),
                instance.key().service().value(),
                address.host(),
                address.port(),
                address.secure(),
                Collections.unmodifiableMap(metadata));
    }

    @Override
    public void close() {
        directory.close();
    }
}
