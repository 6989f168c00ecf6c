package io.nemcon.spring.boot.services;

import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Whether the application calls services in its transactions, or is such a service. */
final class ServicesTakePart implements Condition {

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        return new ServicesAreCalled().matches(context, metadata) || new RequestsJoin().matches(context, metadata);
    }
}
