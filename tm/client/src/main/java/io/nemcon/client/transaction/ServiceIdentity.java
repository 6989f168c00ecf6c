package io.nemcon.client.transaction;

import io.nemcon.client.context.Participant;
import io.nemcon.client.context.ServiceCall;
import io.nemcon.client.session.Sessions;
import io.nemcon.core.id.ResourceName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Computes the hashes by which the instances of a service recognize each other. Two processes are instances of one
 * service if they have the same client name and a resource in common, or the same service name and a database in
 * common. Names alone are not enough, because the shards of a service share them. Thread-safe.
 */
public final class ServiceIdentity {

    public static final String WRONG_INSTANCE_MESSAGE =
            "another instance of that service has work in the transaction, and the two would"
                    + " not see each other's changes. Send all calls of a transaction to the same instance: use a load"
                    + " balancer that Nemcon supports, or let your proxy hash on the header " + ServiceCall.ID_HEADER;

    /** The most resources that are hashed. The instances of a service have the same resources, so a few are enough. */
    private static final int RESOURCES_MAX = 8;

    /** Takes the place of a name in the hash of a database. */
    private static final String ANY_SERVICE = "\n";

    /** The most resources whose hashes are kept. */
    private static final int KEPT_MAX = 1_000;

    /**
     * The hashes of one resource, and the service name and places from which they were computed.
     *
     * @param ofInstance those by which the instances of this service recognize each other
     */
    private record Hashes(
            @Nullable String serviceName,
            List<String> places,
            List<Integer> ofInstance,
            int withoutServiceName,
            List<Integer> ofDatabase) {}

    private final Map<ResourceName, Hashes> kept = new ConcurrentHashMap<>();
    private final String clientName;
    private final Sessions sessions;
    private volatile @Nullable String serviceName;

    public ServiceIdentity(String clientName, Sessions sessions) {
        this.clientName = clientName;
        this.sessions = sessions;
    }

    public void setServiceName(String name) {
        serviceName = name;
    }

    /** Returns the name of the service, for messages. */
    public String name() {
        return Objects.requireNonNullElse(serviceName, clientName);
    }

    Set<ResourceName> resources() {
        return sessions.resources();
    }

    /** Returns the hashes by which the leader recognizes the instances of this service. */
    public List<Integer> hashesForAdmission() {
        Set<Integer> hashes = new LinkedHashSet<>();
        for (ResourceName resource : firstOf(new TreeSet<>(resources()))) {
            hashes.addAll(hashesOf(resource).ofInstance());
        }
        return List.copyOf(hashes);
    }

    /**
     * Returns the hashes with which request and reply headers state where this process has written.
     *
     * @param ofInstance the resources that other instances of this service have to stay out of
     * @param databases the resources whose databases are named to all services
     */
    Set<Integer> hashesForHeaders(Set<ResourceName> ofInstance, Set<ResourceName> databases) {
        Set<Integer> all = new HashSet<>();
        for (ResourceName resource : firstOf(ofInstance)) {
            Hashes hashes = hashesOf(resource);
            all.addAll(hashes.ofInstance());
            if (hashes.serviceName() == null) {
                all.add(hashes.withoutServiceName());
            }
        }
        for (ResourceName resource : firstOf(databases)) {
            all.add(hashesOfDatabase(resource).get(0));
        }
        return all;
    }

    private static Collection<ResourceName> firstOf(Set<ResourceName> resources) {
        return resources.size() <= RESOURCES_MAX
                ? resources
                : resources.stream().limit(RESOURCES_MAX).toList();
    }

    /** Whether the participant is an instance of this service and has written. */
    public boolean isWritingInstance(Participant other) {
        for (ResourceName resource : resources()) {
            if (!Collections.disjoint(other.written(), hashesOf(resource).ofInstance())) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns a resource of this process in which the participant has written, if that participant has no service name.
     */
    public Optional<ResourceName> resourceSharedWithUnnamedService(Participant other) {
        for (ResourceName resource : resources()) {
            Hashes hashes = hashesOf(resource);
            if (other.written().contains(hashes.withoutServiceName())) {
                return Collections.disjoint(other.written(), hashes.ofDatabase())
                        ? Optional.empty()
                        : Optional.of(resource);
            }
        }
        return Optional.empty();
    }

    /** Returns the hashes by which another process may know the resource's database, the most exact one first. */
    List<Integer> hashesOfDatabase(ResourceName resource) {
        return hashesOf(resource).ofDatabase();
    }

    /** Each call needs these several times, and they change only with the service name or after a failover. */
    private Hashes hashesOf(ResourceName resource) {
        String service = serviceName;
        List<String> places = sessions.placesOf(resource);
        Hashes hashes = kept.get(resource);
        if (hashes == null
                || !Objects.equals(hashes.serviceName(), service)
                || !hashes.places().equals(places)) {
            hashes = computeHashes(resource.value(), service, places);
            if (kept.size() >= KEPT_MAX) {
                kept.clear();
            }
            kept.put(resource, hashes);
        }
        return hashes;
    }

    private Hashes computeHashes(String resource, @Nullable String service, List<String> places) {
        List<Integer> ofInstance = new ArrayList<>(List.of(hash(clientName, resource)));
        if (service != null) {
            ofInstance.add(hash(service, resource));
            places.forEach(place -> ofInstance.add(hash(service, place)));
        }
        List<Integer> ofDatabase = Stream.concat(places.stream(), Stream.of(resource))
                .map(database -> hash(ANY_SERVICE, database))
                .toList();
        return new Hashes(service, places, List.copyOf(ofInstance), hash("", resource), ofDatabase);
    }

    private static int hash(String name, String resource) {
        CRC32 hash = new CRC32();
        hash.update((name + "\n" + resource).getBytes(StandardCharsets.UTF_8));
        return (int) hash.getValue();
    }
}
