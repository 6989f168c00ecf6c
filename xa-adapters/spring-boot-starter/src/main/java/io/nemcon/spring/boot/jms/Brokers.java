package io.nemcon.spring.boot.jms;

import io.nemcon.client.Nemcon;
import io.nemcon.jms.NemconConnectionFactory;
import io.nemcon.jms.internal.BrokerRecovery;
import io.nemcon.spring.boot.resource.ClosedLast;
import io.nemcon.spring.boot.resource.Recoverables;
import io.nemcon.spring.boot.resource.ResourceNames;
import jakarta.jms.XAConnectionFactory;
import org.messaginghub.pooled.jms.JmsPoolConnectionFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Makes brokers take part in transactions, and has the client's agent recover them. */
final class Brokers {

    /** Prefix of the pool's properties. */
    private static final String PREFIX = "nemcon.jms";

    private final Nemcon nemcon;
    private final ResourceNames names;
    private final Binder binder;
    private final Recoverables recoverables;
    private final ClosedLast closedLast;
    private volatile boolean any;

    Brokers(
            Nemcon nemcon,
            ResourceNames names,
            Environment environment,
            Recoverables recoverables,
            ClosedLast closedLast) {
        this.nemcon = nemcon;
        this.names = names;
        this.binder = Binder.get(environment);
        this.recoverables = recoverables;
        this.closedLast = closedLast;
    }

    /** Whether a broker has been enlisted. */
    boolean hasAny() {
        return any;
    }

    /**
     * Returns connections that take part in transactions. The broker need not be there yet.
     *
     * @param which tells the application's brokers apart
     */
    EnlistedConnections enlist(XAConnectionFactory broker, String which) {
        String resource = names.of("-" + which);
        NemconConnectionFactory connections = NemconConnectionFactory.builder(nemcon, resource)
                .broker(broker)
                .pool(pool -> binder.bind(
                        PREFIX, Bindable.of(JmsPoolConnectionFactory.class).withExistingValue(pool)))
                .build();
        recoverables.add(() -> BrokerRecovery.of(resource, broker, null, null));
        closedLast.add(connections);
        any = true;
        return new EnlistedConnections(connections, broker);
    }
}
