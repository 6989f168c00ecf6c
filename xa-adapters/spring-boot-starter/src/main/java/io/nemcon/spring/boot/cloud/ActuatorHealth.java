package io.nemcon.spring.boot.cloud;

import io.nemcon.core.protocol.Health;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;

/** Derives an instance's health from the actuator's health indicators. Without the health endpoint it is up. */
final class ActuatorHealth implements Supplier<Health> {

    /**
     * The first three depend on the group. If they counted, every instance would register as down when an outage of
     * the group ends. The readiness state is followed by its events instead.
     */
    private static final Set<String> ALWAYS_IGNORED =
            Set.of("nemcon", "discoveryComposite", "reactiveDiscoveryClients", "readinessState");

    private static final String ENDPOINT_3 = "org.springframework.boot.actuate.health.HealthEndpoint";
    private static final String ENDPOINT_4 = "org.springframework.boot.health.actuate.endpoint.HealthEndpoint";
    private static final int FIRST_HTTP_ERROR = 400;
    private static final Logger LOG = LoggerFactory.getLogger(ActuatorHealth.class);

    private final BeanFactory beans;
    private final List<String> ignored;
    private volatile List<IndicatorStatus> logged = List.of();

    /** @param httpStatus what the health endpoint answers for this code */
    private record IndicatorStatus(String name, String code, int httpStatus) {

        Health health() {
            if (code.equals("OUT_OF_SERVICE")) {
                return Health.DRAINING;
            }
            return code.equals("DOWN") || httpStatus >= FIRST_HTTP_ERROR ? Health.DOWN : Health.UP;
        }

        @Override
        public String toString() {
            return name + " is " + code;
        }
    }

    ActuatorHealth(BeanFactory beans, DiscoveryProperties properties) {
        this.beans = beans;
        this.ignored = List.copyOf(properties.ignoredHealthIndicators());
    }

    /** Calls the indicators, and blocks for as long as they do. */
    @Override
    public Health get() {
        List<IndicatorStatus> failing = statuses().stream()
                .filter(status -> status.health() != Health.UP)
                .toList();
        if (!failing.equals(logged)) {
            logged = failing;
            log(failing);
        }
        if (failing.isEmpty()) {
            return Health.UP;
        }
        return failing.stream().anyMatch(status -> status.health() == Health.DOWN) ? Health.DOWN : Health.DRAINING;
    }

    private static void log(List<IndicatorStatus> failing) {
        if (failing.isEmpty()) {
            LOG.info("The health indicators of this instance are up again");
        } else {
            LOG.warn(
                    "This instance gets no requests from the load balancer because of its health indicators: {}."
                            + " To ignore an indicator, list it in nemcon.discovery.ignored-health-indicators",
                    failing);
        }
    }

    private List<IndicatorStatus> statuses() {
        ClassLoader loader = ActuatorHealth.class.getClassLoader();
        if (ClassUtils.isPresent(ENDPOINT_3, loader)) {
            return SpringBoot3.statuses(beans, this::counts);
        }
        return ClassUtils.isPresent(ENDPOINT_4, loader) ? SpringBoot4.statuses(beans, this::counts) : List.of();
    }

    private boolean counts(String indicator) {
        return !ALWAYS_IGNORED.contains(indicator) && !ignored.contains(indicator) && !ignored.contains("*");
    }

    /** Loaded only with the actuator of Spring Boot 3, whose registry also contains the reactive indicators. */
    private static final class SpringBoot3 {

        static List<IndicatorStatus> statuses(BeanFactory beans, Predicate<String> counts) {
            var endpoint = beans.getBeanProvider(org.springframework.boot.actuate.health.HealthEndpoint.class)
                    .getIfAvailable();
            if (endpoint == null) {
                return List.of();
            }
            var mapper = beans.getBean(org.springframework.boot.actuate.health.HttpCodeStatusMapper.class);
            return beans.getBean(org.springframework.boot.actuate.health.HealthContributorRegistry.class).stream()
                    .map(indicator -> indicator.getName())
                    .filter(counts)
                    .flatMap(name -> Stream.ofNullable(endpoint.healthForPath(name))
                            .map(health -> health.getStatus())
                            .map(status -> new IndicatorStatus(name, status.getCode(), mapper.getStatusCode(status))))
                    .toList();
        }
    }

    /** Loaded only with the health module of Spring Boot 4. */
    private static final class SpringBoot4 {

        static List<IndicatorStatus> statuses(BeanFactory beans, Predicate<String> counts) {
            var endpoint = beans.getBeanProvider(org.springframework.boot.health.actuate.endpoint.HealthEndpoint.class)
                    .getIfAvailable();
            if (endpoint == null) {
                return List.of();
            }
            var mapper = beans.getBean(org.springframework.boot.health.actuate.endpoint.HttpCodeStatusMapper.class);
            return names(beans).stream()
                    .filter(counts)
                    .flatMap(name -> Stream.ofNullable(endpoint.healthForPath(name))
                            .map(health -> health.getStatus())
                            .map(status -> new IndicatorStatus(name, status.getCode(), mapper.getStatusCode(status))))
                    .toList();
        }

        private static Set<String> names(BeanFactory beans) {
            Set<String> names = new TreeSet<>();
            beans.getBean(org.springframework.boot.health.registry.HealthContributorRegistry.class)
                    .forEach(indicator -> names.add(indicator.name()));
            beans.getBeanProvider(org.springframework.boot.health.registry.ReactiveHealthContributorRegistry.class)
                    .ifAvailable(reactive -> reactive.forEach(indicator -> names.add(indicator.name())));
            return names;
        }
    }
}
