package io.nemcon.spring.boot.outbox;

import io.nemcon.agent.outbox.OutboxTarget;
import io.nemcon.client.Nemcon;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.env.Environment;

/**
 * Reserves the application's messages for its own deliveries as soon as the client exists. Beans may send messages
 * during their initialization, long before the deliveries start, and no standalone agent may take these.
 */
record OwnerAssignment(Environment environment, ListableBeanFactory beans) implements BeanPostProcessor {

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Nemcon nemcon) {
            String owner = OutboxProperties.of(environment).owner();
            if (owner != null || beans.getBeanNamesForType(OutboxTarget.class, true, false).length > 0) {
                nemcon.agentPort().assignOutboxes(owner);
            }
        }
        return bean;
    }
}
