package io.nemcon.spring.boot.cloud;

import io.nemcon.core.protocol.Health;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.cloud.client.discovery.event.InstancePreRegisteredEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;

/**
 * Registers this application, and keeps its registered health current. Thread-safe.
 *
 * <pre>
 * the web server listens                  registered as DOWN
 * the application accepts traffic         the result of the latest health check
 * it refuses traffic, or begins to stop   DRAINING
 * </pre>
 *
 * <p>It has the default lifecycle phase, so it starts after the web server and stops before that server's graceful
 * shutdown. The instance is deregistered later, when {@link NemconServiceRegistry} is closed.
 */
final class AutoRegistration
        implements AutoServiceRegistration, SmartLifecycle, ApplicationListener<AvailabilityChangeEvent<?>> {

    /** How long a shutdown waits for the group to record that the instance drains. Covers a leader election. */
    private static final Duration ACKNOWLEDGEMENT_TIMEOUT = Duration.ofSeconds(5);

    private static final long POLL_INTERVAL_MS = 10;
    private static final Logger LOG = LoggerFactory.getLogger(AutoRegistration.class);

    private final NemconServiceRegistry registry;
    private final LocalRegistration registration;
    private final Duration healthInterval;
    private final Duration drainTime;
    private final Supplier<Health> healthCheck;
    private final ApplicationEventPublisher events;

    private @Nullable ManagedInstance instance;
    private @Nullable HealthMonitor monitor;

    /** Null while the application starts. */
    private @Nullable ReadinessState readiness;

    private Health checked = Health.DOWN;
    private volatile boolean running;

    AutoRegistration(
            NemconServiceRegistry registry,
            LocalRegistration registration,
            DiscoveryProperties properties,
            Supplier<Health> healthCheck,
            ApplicationEventPublisher events) {
        this.registry = registry;
        this.registration = registration;
        this.healthInterval = properties.healthInterval();
        this.drainTime = properties.drainTime();
        this.healthCheck = healthCheck;
        this.events = events;
        if (healthInterval.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "nemcon.discovery.health-interval must be at least 1ms, but is " + healthInterval);
        }
        if (drainTime.isNegative()) {
            throw new IllegalArgumentException("nemcon.discovery.drain-time must not be negative, but is " + drainTime);
        }
    }

    @Override
    public void start() {
        if (registration.getPort() == 0) {
            LOG.debug("This application is not registered as a service, because it has no web server");
            return;
        }
        if (registration.getServiceId().isBlank()) {
            LOG.warn("This application is not registered as a service, because spring.application.name is not set");
            return;
        }
        registration.addManagementPort();
        events.publishEvent(new InstancePreRegisteredEvent(this, registration));
        register();
        LOG.info(
                "Registered as an instance of the service {} at {}",
                registration.getServiceId(),
                registration.getUri());
        events.publishEvent(new InstanceRegisteredEvent<>(this, registration));
    }

    private synchronized void register() {
        if (instance != null) { // the context was stopped and started again, possibly on another port
            registry.deregister(instance);
        }
        instance = registry.register(registration, Health.DOWN);
        checked = Health.DOWN;
        running = true;
        update();
    }

    @Override
    public synchronized void onApplicationEvent(AvailabilityChangeEvent<?> event) {
        if (event.getState() instanceof ReadinessState state) {
            readiness = state;
            update();
        }
    }

    private synchronized void onHealthChecked(Health health) {
        checked = health;
        update();
    }

    private void update() {
        if (instance == null) {
            return;
        }
        if (running && readiness != null && monitor == null) {
            monitor = HealthMonitor.start(healthCheck, healthInterval, this::onHealthChecked);
        }
        instance.report(!running || readiness == ReadinessState.REFUSING_TRAFFIC ? Health.DRAINING : checked);
    }

    /** Blocks until callers have had time to learn that the instance drains. */
    @Override
    public void stop() {
        ManagedInstance draining = beginDraining();
        if (draining == null) {
            return;
        }
        try {
            if (awaitAcknowledgement(draining)) {
                Thread.sleep(drainTime.toMillis());
            } else {
                LOG.warn(
                        "The group has not recorded within {} s that this instance drains, so callers may still send"
                                + " requests while it shuts down",
                        ACKNOWLEDGEMENT_TIMEOUT.toSeconds());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns null if no caller can have chosen the instance. */
    private synchronized @Nullable ManagedInstance beginDraining() {
        running = false;
        update();
        if (monitor == null) {
            return null;
        }
        monitor.close();
        monitor = null;
        return instance;
    }

    private static boolean awaitAcknowledgement(ManagedInstance draining) throws InterruptedException {
        long startNs = System.nanoTime();
        while (!draining.isAcknowledged()) {
            if (System.nanoTime() - startNs > ACKNOWLEDGEMENT_TIMEOUT.toNanos()) {
                return false;
            }
            Thread.sleep(POLL_INTERVAL_MS);
        }
        return true;
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
