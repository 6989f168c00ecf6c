package io.nemcon.spring.boot.cloud;

import io.nemcon.client.registry.Registry;
import io.nemcon.core.id.ServiceName;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The services that this application has looked up. Each is watched from its first lookup on. Thread-safe. */
final class WatchedServices implements AutoCloseable {

    static final int WATCHED_SERVICES_MAX = 500;

    private final Registry registry;
    private final Map<String, WatchedService> services = new ConcurrentHashMap<>();

    WatchedServices(Registry registry) {
        this.registry = registry;
    }

    /**
     * Returns the copy of a service without waiting for the group; null if no service can have this name.
     *
     * @throws IllegalStateException at the limit of watched services
     */
    @Nullable
    WatchedService get(String name) {
        WatchedService known = services.get(name);
        return known != null || !isValid(name) ? known : watch(name);
    }

    private static boolean isValid(String name) {
        try {
            var unused = new ServiceName(name);
            return true;
        } catch (IllegalArgumentException invalid) {
            return false;
        }
    }

    private synchronized WatchedService watch(String name) {
        WatchedService known = services.get(name);
        if (known != null) {
            return known;
        }
        if (services.size() >= WATCHED_SERVICES_MAX) {
            dropEmptyServices();
        }
        if (services.size() >= WATCHED_SERVICES_MAX) {
            throw new IllegalStateException("service " + name + " cannot be looked up: limit watchedServicesMax of "
                    + WATCHED_SERVICES_MAX + " reached. Read further services with nemcon.registry().instances(..)");
        }
        WatchedService service = new WatchedService(registry.directory(name, ""));
        services.put(name, service);
        return service;
    }

    /** Keeps lookups of names that do not exist, such as a gateway gets, from using up the limit. */
    private void dropEmptyServices() {
        services.forEach((name, service) -> {
            if (service.isEmpty()) {
                services.remove(name);
                service.close();
            }
        });
    }

    /** Whether a lookup of this service has ever been answered with instances from Nemcon. */
    boolean provides(String name) {
        WatchedService service = services.get(name);
        return service != null && service.hasHadInstances();
    }

    @Override
    public synchronized void close() {
        services.values().forEach(WatchedService::close);
    }
}
