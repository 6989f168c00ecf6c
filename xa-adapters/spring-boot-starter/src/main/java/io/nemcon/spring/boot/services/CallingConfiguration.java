package io.nemcon.spring.boot.services;

import io.nemcon.services.CalledServices;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.context.LifecycleProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.InterceptingClientHttpRequestFactory;
import org.springframework.http.client.reactive.ClientHttpConnector;

/** Makes the clients that Spring gives out carry transactions to the services that the application names. */
@Configuration(proxyBeanMethods = false)
@Conditional(ServicesAreCalled.class)
@Import({ClientCustomizers.class, LoadBalancingConfiguration.class})
class CallingConfiguration {

    @Bean
    @ConditionalOnClass(name = "org.apache.dubbo.config.spring.context.DubboDeployApplicationListener")
    RequestsEndBeforeDubbo nemconRequestsEndBeforeDubbo(ApplicationContext context, Environment environment) {
        Duration timeout = Binder.get(environment)
                .bind("spring.lifecycle.timeout-per-shutdown-phase", Duration.class)
                .orElseGet(() -> new LifecycleProperties().getTimeoutPerShutdownPhase());
        return new RequestsEndBeforeDubbo(context, timeout);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.web.client.RestClient")
    static class BlockingHttpClients {

        @Bean
        static RestClientCheck nemconRestClientCheck(BeanFactory beans) {
            return new RestClientCheck(beans);
        }

        @Bean
        @ConditionalOnClass(name = CheckedRedirects.BUILDER)
        static RedirectingBuilders<ClientHttpRequestFactory> nemconCheckedRedirects(BeanFactory beans) {
            Predicate<URI> takesPart =
                    address -> beans.getBean(CalledServices.class).takesPart(address);
            return new RedirectingBuilders<>(
                    CheckedRedirects.BUILDER,
                    ClientHttpRequestFactory.class,
                    (usual, direct) -> new InterceptingClientHttpRequestFactory(
                            usual, List.of(new CheckedRedirects(direct, takesPart))));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.web.reactive.function.client.WebClient")
    static class ReactiveHttpClients {

        @Bean
        static WebClientCheck nemconWebClientCheck(BeanFactory beans) {
            return new WebClientCheck(beans);
        }

        @Bean
        @ConditionalOnClass(name = RefusedRedirects.BUILDER)
        static RedirectingBuilders<ClientHttpConnector> nemconRefusedRedirects() {
            return new RedirectingBuilders<>(
                    RefusedRedirects.BUILDER, ClientHttpConnector.class, RefusedRedirects::new);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = PropagatingCircuitBreakers.FACTORY)
    static class CircuitBreakers {

        @Bean
        static PropagatingCircuitBreakers nemconCircuitBreakers(ConfigurableListableBeanFactory beans) {
            return new PropagatingCircuitBreakers(beans);
        }
    }
}
