package io.nemcon.spring.boot.services;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/** Runs an action when this context, and not a child of it, begins to close. That is before its servers stop. */
public record AtShutdown(ApplicationContext context, int order, Runnable action)
        implements ApplicationListener<ContextClosedEvent>, Ordered {

    @Override
    public int getOrder() {
        return order;
    }

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        if (event.getApplicationContext().equals(context)) {
            action.run();
        }
    }
}
