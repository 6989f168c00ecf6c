package io.nemcon.spring.boot.services;

import io.nemcon.client.context.Propagation;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/**
 * Lets the joined transactions finish when the application begins to shut down. They may need further calls, so this
 * comes before the servers stop, and before Dubbo does.
 */
record DrainAtShutdown(ApplicationContext context, Propagation propagation)
        implements ApplicationListener<ContextClosedEvent>, Ordered {

    /** Only Nemcon's own service registration comes earlier, so that callers have stopped choosing this instance. */
    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE + 1;
    }

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        if (event.getApplicationContext().equals(context)) {
            propagation.drain();
        }
    }
}
