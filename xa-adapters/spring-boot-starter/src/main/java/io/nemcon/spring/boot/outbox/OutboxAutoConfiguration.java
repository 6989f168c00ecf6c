package io.nemcon.spring.boot.outbox;

import io.micrometer.core.instrument.MeterRegistry;
import io.nemcon.agent.outbox.OutboxTarget;
import io.nemcon.agent.outbox.TargetProvider;
import io.nemcon.client.Nemcon;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import io.nemcon.spring.boot.datasource.PropertyNames;
import io.nemcon.spring.boot.resource.ClosedLast;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/** Starts a delivery for each database of the application, if there is a target for messages. */
@AutoConfiguration(after = NemconAutoConfiguration.class)
@ConditionalOnBean(Nemcon.class)
public class OutboxAutoConfiguration {

    private static final String TARGET = "nemcon.outbox.target";
    private static final String SETTINGS = "nemcon.outbox.settings";

    private static final String HEALTH_WANTED =
            "${management.health.nemcon.enabled:${management.health.defaults.enabled:true}}";

    private static final String HEALTH_4 = "org.springframework.boot.health.contributor.HealthIndicator";

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnProperty(TARGET)
    OutboxTarget nemconOutboxTarget(Environment environment) {
        String name = environment.getRequiredProperty(TARGET);
        Map<String, String> settings = PropertyNames.settings(environment, SETTINGS);
        List<TargetProvider> known = ServiceLoader.load(TargetProvider.class).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
        return known.stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        TARGET + "=" + name + ": no library on the class path provides this outbox target; for kafka"
                                + " add nemcon-kafka"))
                .open(settings);
    }

    @Bean
    static OwnerAssignment nemconOutboxOwnerAssignment(Environment environment, ListableBeanFactory beans) {
        return new OwnerAssignment(environment, beans);
    }

    /** Is never lazy, because no other bean would ever ask for it. */
    @Bean
    @Lazy(false)
    OutboxDeliveries nemconOutboxDeliveries(
            Nemcon nemcon,
            ObjectProvider<OutboxTarget> target,
            ListableBeanFactory beans,
            ClosedLast opened,
            Environment environment) {
        return new OutboxDeliveries(
                nemcon,
                target.getIfAvailable(),
                OutboxProperties.of(environment).settings(),
                beans,
                opened);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterRegistry.class)
    @ConditionalOnBean(Nemcon.class)
    static class Metrics {

        @Bean
        static OutboxMeters nemconOutboxMeters(OutboxDeliveries deliveries, ObjectProvider<MeterRegistry> registry) {
            return new OutboxMeters(deliveries, registry);
        }
    }

    /** Holds for an application that delivers messages. */
    static final class HasTarget extends AnyNestedCondition {

        HasTarget() {
            super(ConfigurationPhase.REGISTER_BEAN);
        }

        @ConditionalOnBean(OutboxTarget.class)
        static final class OwnTarget {}

        @ConditionalOnProperty(TARGET)
        static final class NamedTarget {}
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
    @ConditionalOnMissingClass(HEALTH_4)
    @ConditionalOnExpression(HEALTH_WANTED)
    @ConditionalOnBean(Nemcon.class)
    @Conditional(HasTarget.class)
    static class HealthOfSpringBoot3 {

        @Bean
        org.springframework.boot.actuate.health.HealthIndicator nemconOutboxHealthIndicator(
                ObjectProvider<OutboxDeliveries> deliveries) {
            return () -> {
                OutboxReport report = OutboxReport.of(deliveries.getObject().health());
                return org.springframework.boot.actuate.health.Health.status(report.status())
                        .withDetails(report.details())
                        .build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = HEALTH_4)
    @ConditionalOnExpression(HEALTH_WANTED)
    @ConditionalOnBean(Nemcon.class)
    @Conditional(HasTarget.class)
    static class HealthOfSpringBoot4 {

        @Bean
        org.springframework.boot.health.contributor.HealthIndicator nemconOutboxHealthIndicator(
                ObjectProvider<OutboxDeliveries> deliveries) {
            return () -> {
                OutboxReport report = OutboxReport.of(deliveries.getObject().health());
                return org.springframework.boot.health.contributor.Health.status(report.status())
                        .withDetails(report.details())
                        .build();
            };
        }
    }
}
