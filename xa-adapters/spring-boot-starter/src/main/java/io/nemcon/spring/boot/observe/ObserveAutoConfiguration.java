package io.nemcon.spring.boot.observe;

import io.micrometer.core.instrument.MeterRegistry;
import io.nemcon.client.Nemcon;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Creates each kind of observation whose library is there. Health indicators have one interface in Spring Boot 3 and
 * another one in 4.
 */
@AutoConfiguration
@ConditionalOnProperty(prefix = "nemcon", name = "enabled", matchIfMissing = true)
public class ObserveAutoConfiguration {

    private static final String HEALTH_WANTED =
            "${management.health.nemcon.enabled:${management.health.defaults.enabled:true}}";

    private static final String ENDPOINT_WANTED = "${management.endpoint." + IncidentsEndpoint.ID
            + ".enabled:${management.endpoints.enabled-by-default:true}}";
    private static final String HEALTH_4 = "org.springframework.boot.health.contributor.HealthIndicator";

    @Bean
    static TransactionIdInLogs nemconTransactionIdInLogs() {
        return new TransactionIdInLogs();
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterRegistry.class)
    static class Metrics {

        @Bean
        static TransactionMeters nemconTransactionMeters(ObjectProvider<Nemcon> nemcon) {
            return new TransactionMeters(nemcon::getObject);
        }
    }

    /** Spring Boot applies its rules for exposure and access. Before 3.4, {@code enabled} needs this condition. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.endpoint.annotation.Endpoint")
    @ConditionalOnExpression(ENDPOINT_WANTED)
    static class Endpoints {

        @Bean
        IncidentsEndpoint nemconIncidentsEndpoint(ObjectProvider<Nemcon> nemcon, Environment environment) {
            return "unrestricted".equalsIgnoreCase(environment.getProperty(IncidentsEndpoint.ACCESS))
                    ? new WritableIncidentsEndpoint(nemcon::getObject)
                    : new IncidentsEndpoint(nemcon::getObject);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(OpenTelemetry.class)
    static class Spans {

        private static final String AGENT = "io.opentelemetry.javaagent.OpenTelemetryAgent";

        @Bean
        static TransactionSpans nemconTransactionSpans(ObjectProvider<OpenTelemetry> telemetry) {
            return new TransactionSpans(() -> telemetry.getIfAvailable(Spans::withoutBean));
        }

        /**
         * Returns the global OpenTelemetry only if the Java agent has set it. Otherwise asking for it would keep the
         * application from setting its own.
         */
        private static OpenTelemetry withoutBean() {
            return ClassUtils.isPresent(AGENT, ClassLoader.getSystemClassLoader())
                    ? GlobalOpenTelemetry.get()
                    : OpenTelemetry.noop();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
    @ConditionalOnMissingClass(HEALTH_4)
    @ConditionalOnExpression(HEALTH_WANTED)
    static class HealthOfSpringBoot3 {

        @Bean
        static ClientHealth nemconClientHealth() {
            return new ClientHealth();
        }

        @Bean
        @ConditionalOnMissingBean(name = "nemconHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator nemconHealthIndicator(
                Nemcon nemcon, ClientHealth client) {
            return () -> (client.isUp()
                            ? org.springframework.boot.actuate.health.Health.up()
                            : org.springframework.boot.actuate.health.Health.down())
                    .withDetails(client.details(nemcon))
                    .build();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = HEALTH_4)
    @ConditionalOnExpression(HEALTH_WANTED)
    static class HealthOfSpringBoot4 {

        @Bean
        static ClientHealth nemconClientHealth() {
            return new ClientHealth();
        }

        @Bean
        @ConditionalOnMissingBean(name = "nemconHealthIndicator")
        org.springframework.boot.health.contributor.HealthIndicator nemconHealthIndicator(
                Nemcon nemcon, ClientHealth client) {
            return () -> (client.isUp()
                            ? org.springframework.boot.health.contributor.Health.up()
                            : org.springframework.boot.health.contributor.Health.down())
                    .withDetails(client.details(nemcon))
                    .build();
        }
    }
}
