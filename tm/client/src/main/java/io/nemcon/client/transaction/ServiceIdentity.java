package io.nemcon.client.transaction;

import io.nemcon.client.context.Participant;
import io.nemcon.client.context.ServiceCall;
import io.nemcon.client.session.Sessions;
import io.nemcon.core.id.ResourceName;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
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
        return resources().stream()
                .sorted()
                .limit(RESOURCES_MAX)
                .flatMap(this::hashesOf)
                .distinct()
                .toList();
    }

    /**
     * Returns the hashes with which request and reply headers state that this process has written in these resources.
     */
    Set<Integer> hashesForHeaders(Stream<ResourceName> written) {
        return written.distinct()
                .limit(RESOURCES_MAX)
                .flatMap(resource -> Stream.concat(
                        hashesOf(resource),
                        serviceName == null ? Stream.of(hashWithoutServiceName(resource)) : Stream.empty()))
                .collect(Collectors.toSet());
    }

    /** Whether the participant is an instance of this service and has written. */
    public boolean isWritingInstance(Participant other) {
        return resources().stream().flatMap(this::hashesOf).anyMatch(other.written()::contains);
    }

    /**
     * Returns a resource of this process in which the participant has written, if that participant has no service name.
     */
    public Optional<ResourceName> resourceSharedWithUnnamedService(Participant other) {
        return resources().stream()
                .filter(resource -> other.written().contains(hashWithoutServiceName(resource)))
                .findFirst();
    }

    /** Returns the hashes with which headers state a write in these databases, whatever the service is called. */
    Stream<Integer> hashesOfDatabases(Stream<ResourceName> written) {
        return written.distinct().limit(RESOURCES_MAX).flatMap(resource -> hashesOfDatabase(resource)
                .limit(1));
    }

    /** Returns the hashes by which another process may know the resource's database, the most exact one first. */
    public Stream<Integer> hashesOfDatabase(ResourceName resource) {
        return Stream.concat(sessions.placesOf(resource).stream(), Stream.of(resource.value()))
                .map(database -> hash(ANY_SERVICE, database));
    }

    private Stream<Integer> hashesOf(ResourceName resource) {
        int byClientName = hash(clientName, resource.value());
        String service = serviceName;
        if (service == null) {
            return Stream.of(byClientName);
        }
        Stream<Integer> byDatabase = sessions.placesOf(resource).stream().map(databaseId -> hash(service, databaseId));
        return Stream.concat(Stream.of(byClientName, hash(service, resource.value())), byDatabase);
    }

    private static int hashWithoutServiceName(ResourceName resource) {
        return hash("", resource.value());
    }

    private static int hash(String name, String resource) {
        CRC32 hash = new CRC32();
        hash.update((name + "\n" + resource).getBytes(StandardCharsets.UTF_8));
        return (int) hash.getValue();
    }
}
