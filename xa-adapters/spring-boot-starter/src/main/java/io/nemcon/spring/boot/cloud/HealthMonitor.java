package io.nemcon.spring.boot.cloud;

import io.nemcon.core.protocol.Health;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/** Checks the application's health at an interval, on a thread of its own, from its creation until it is closed. */
final class HealthMonitor implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HealthMonitor.class);

    private final Supplier<Health> check;

    private final ScheduledExecutorService thread;

    /** Used by the monitor's thread only. */
    private boolean failing;

    private HealthMonitor(Supplier<Health> check) {
        this.check = check;
        CustomizableThreadFactory threads = new CustomizableThreadFactory("nemcon-health-");
        threads.setDaemon(true);
        this.thread = Executors.newSingleThreadScheduledExecutor(threads);
    }

    /** The first check begins at once. */
    static HealthMonitor start(Supplier<Health> check, Duration interval, Consumer<Health> listener) {
        HealthMonitor monitor = new HealthMonitor(check);
        var unused = monitor.thread.scheduleWithFixedDelay(
                () -> listener.accept(monitor.checkOnce()), 0, interval.toMillis(), TimeUnit.MILLISECONDS);
        return monitor;
    }

    private Health checkOnce() {
        try {
            Health health = check.get();
            failing = false;
            return health;
        } catch (RuntimeException | LinkageError failure) { // an escaping failure would end the checks for good
            if (!failing) {
                LOG.warn("A health indicator has failed, so this instance is registered as down", failure);
            }
            failing = true;
            return Health.DOWN;
        }
    }

    /** Does not interrupt a check in progress, because that could close the files of an embedded database. */
    @Override
    public void close() {
        thread.shutdown();
    }
}
