package io.nemcon.spring.boot.cloud;

import io.nemcon.client.registry.OwnInstance;
import io.nemcon.core.protocol.Health;

/**
 * An instance that was registered through Spring Cloud. A status that an operator has set takes precedence over the
 * health that the application reports. Thread-safe.
 */
final class ManagedInstance {

    private final OwnInstance own;
    private Health reported;

    /** {@link Health#UP} if the operator has set nothing else. */
    private Health overridden = Health.UP;

    ManagedInstance(OwnInstance own) {
        this.own = own;
        this.reported = own.instance().health();
    }

    synchronized void report(Health health) {
        reported = health;
        publish();
    }

    /** With {@link Health#UP} the reported health applies again. */
    synchronized void override(Health health) {
        overridden = health;
        publish();
    }

    private void publish() {
        own.setHealth(overridden == Health.UP ? reported : overridden);
    }

    Health health() {
        return own.instance().health();
    }

    /** Whether the group has the current health. */
    boolean isAcknowledged() {
        return own.isRegistered();
    }

    void deregister() {
        own.close();
    }
}
