package io.nemcon.spring.boot.cloud;

import java.net.InetAddress;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.commons.util.InetUtils;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Describes this application as an instance. The ports are read from the properties that Spring Boot sets when a web
 * server has started, because the events for that differ between Spring Boot 3 and 4. Thread-safe.
 */
final class LocalRegistration implements Registration {

    private static final String MANAGEMENT_PORT = "management.port";

    private final DiscoveryProperties properties;
    private final Environment environment;
    private final SingletonSupplier<String> host;
    private final Map<String, String> metadata;

    LocalRegistration(DiscoveryProperties properties, Environment environment, Supplier<InetUtils> network) {
        this.properties = properties;
        this.environment = environment;
        this.host = SingletonSupplier.of(() -> findHost(properties, environment, network));
        this.metadata = new ConcurrentHashMap<>(properties.metadata());
        String zone = environment.getProperty("spring.cloud.loadbalancer.zone");
        if (StringUtils.hasText(zone)) {
            metadata.putIfAbsent(WatchedService.ZONE, zone);
        }
    }

    private static String findHost(
            DiscoveryProperties properties, Environment environment, Supplier<InetUtils> network) {
        String configured = properties.host();
        if (configured != null && !configured.isBlank()) {
            return configured;
        }
        InetAddress bound = Binder.get(environment)
                .bind("server.address", InetAddress.class)
                .orElse(null);
        InetAddress address =
                bound == null || bound.isAnyLocalAddress() ? network.get().findFirstNonLoopbackAddress() : bound;
        if (address == null) {
            throw new IllegalStateException("the address of this machine is unknown: set nemcon.discovery.host");
        }
        return address.getHostAddress();
    }

    /** Adds the actuator's port to the metadata, if it has one of its own. To be called when the servers listen. */
    void addManagementPort() {
        String port = environment.getProperty("local.management.port");
        boolean separate = port != null && !port.equals(environment.getProperty("local.server.port"));
        if (separate && !properties.metadata().containsKey(MANAGEMENT_PORT)) {
            metadata.put(MANAGEMENT_PORT, port);
        }
    }

    /** Returns an empty string if the application has no name. */
    @Override
    public String getServiceId() {
        return environment.getProperty("spring.application.name", "");
    }

    @Override
    public String getInstanceId() {
        String id = properties.instanceId();
        return id == null || id.isBlank() ? address().toString() : id;
    }

    @Override
    public String getHost() {
        return host.obtain();
    }

    /** Returns 0 if no port is configured and no web server has started. */
    @Override
    public int getPort() {
        Integer port = properties.port();
        return port != null ? port : Math.max(0, environment.getProperty("local.server.port", Integer.class, 0));
    }

    @Override
    public boolean isSecure() {
        Boolean secure = properties.secure();
        if (secure != null) {
            return secure;
        }
        Binder server = Binder.get(environment);
        return server.bind("server.ssl.enabled", Boolean.class)
                .orElseGet(() -> server.bind("server.ssl", Bindable.mapOf(String.class, Object.class))
                        .isBound());
    }

    @Override
    public URI getUri() {
        return address().uri();
    }

    private HttpAddress address() {
        return HttpAddress.of(getHost(), getPort(), isSecure());
    }

    /** A listener of {@code InstancePreRegisteredEvent} may change the map. */
    @Override
    public Map<String, String> getMetadata() {
        return metadata;
    }
}
