package io.nemcon.spring.boot.cloud;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/** Takes the instance out of rotation before the application begins to refuse new transactions. */
record DrainRegistrationFirst(ApplicationContext context, AutoRegistration registration)
        implements ApplicationListener<ContextClosedEvent>, Ordered {

    @Override
    public int getOrder() {
        return Ordered.HIGHEST_PRECEDENCE;
    }

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        if (event.getApplicationContext().equals(context)) {
            registration.stop();
        }
    }
}
