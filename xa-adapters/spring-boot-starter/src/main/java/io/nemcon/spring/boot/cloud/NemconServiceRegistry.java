package io.nemcon.spring.boot.cloud;

import io.nemcon.client.registry.Registry;
import io.nemcon.core.protocol.Health;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;

/**
 * Registers instances for as long as this process has a session. Accepts any implementation of {@link Registration}.
 * Thread-safe.
 */
final class NemconServiceRegistry implements ServiceRegistry<Registration>, AutoCloseable {

    private static final String OUT_OF_SERVICE = "OUT_OF_SERVICE";

    private final Registry registry;
    private final Map<Key, ManagedInstance> instances = new ConcurrentHashMap<>();

    private record Key(String service, String id) {

        static Key of(Registration registration) {
            String id = registration.getInstanceId();
            return new Key(registration.getServiceId(), id == null ? address(registration) : id);
        }
    }

    NemconServiceRegistry(Registry registry) {
        this.registry = registry;
    }

    @Override
    public void register(Registration registration) {
        register(registration, Health.UP);
    }

    /**
     * Blocks until the group has the instance.
     *
     * @throws IllegalArgumentException if no HTTP client could call its address
     */
    ManagedInstance register(Registration registration, Health health) {
        Key key = Key.of(registration);
        String address = address(registration);
        if (HttpAddress.parse(address) == null) {
            throw new IllegalArgumentException("service " + key.service() + " cannot be registered at " + address
                    + ": use an IP address or a host name without underscores, and a port from 1 to 65535."
                    + " The properties for this are nemcon.discovery.host and nemcon.discovery.port");
        }
        Map<String, String> metadata = Objects.requireNonNullElse(registration.getMetadata(), Map.of());
        ManagedInstance instance =
                new ManagedInstance(registry.register(io.nemcon.client.registry.Registration.of(key.service(), address)
                        .id(key.id())
                        .zone(metadata.getOrDefault(WatchedService.ZONE, ""))
                        .metadata(metadata)
                        .health(health)));
        instances.put(key, instance);
        return instance;
    }

    private static String address(Registration registration) {
        return HttpAddress.of(registration.getHost(), registration.getPort(), registration.isSecure())
                .toString();
    }

    @Override
    public void deregister(Registration registration) {
        ManagedInstance instance = instances.get(Key.of(registration));
        if (instance != null) {
            deregister(instance);
        }
    }

    void deregister(ManagedInstance instance) {
        instances.values().remove(instance);
        instance.deregister();
    }

    @Override
    public void setStatus(Registration registration, String status) {
        Health health = switch (status.toUpperCase(Locale.ROOT)) {
            case "UP" -> Health.UP;
            case "DOWN" -> Health.DOWN;
            case OUT_OF_SERVICE, "DRAINING" -> Health.DRAINING;
            default ->
                throw new IllegalArgumentException("status must be UP, DOWN or OUT_OF_SERVICE, but is " + status);
        };
        Key key = Key.of(registration);
        ManagedInstance instance = instances.get(key);
        if (instance == null) {
            throw new IllegalStateException("the status of instance " + key.id() + " of service " + key.service()
                    + " cannot be set, because this application has not registered it");
        }
        instance.override(health);
    }

    /** Returns the status as a string, which is {@code UNKNOWN} if this application has not registered the instance. */
    @Override
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the signature is Spring Cloud's
    public <T> T getStatus(Registration registration) {
        ManagedInstance instance = instances.get(Key.of(registration));
        Health health = instance == null ? Health.UNKNOWN : instance.health();
        return (T) (health == Health.DRAINING ? OUT_OF_SERVICE : health.name());
    }

    /** Deregisters all instances. Spring calls it after the web server has stopped, and before the client closes. */
    @Override
    public void close() {
        instances.values().forEach(this::deregister);
    }
}
