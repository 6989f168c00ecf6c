package io.nemcon.spring.boot.services;

import io.nemcon.services.CalledServices;
import io.nemcon.services.spring.PropagatingRequests;
import io.nemcon.services.webflux.PropagatingWebClient;
import java.util.List;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

/** Makes the clients of Spring Cloud's load balancer carry transactions, with whichever registry they find services. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(
        name = {"org.springframework.cloud.client.loadbalancer.LoadBalanced", "reactor.core.publisher.Mono"})
@Conditional(ServicesAreCalled.class)
class LoadBalancingConfiguration {

    @Bean
    static AffinityLoadBalancing nemconAffinityLoadBalancing(BeanFactory beans) {
        return new AffinityLoadBalancing(SingletonSupplier.of(() -> beans.getBean(CalledServices.class)));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.web.client.RestClient")
    static class BlockingHttpClients {

        @Bean
        static LoadBalancedClients<RestClient.Builder> nemconLoadBalancedRestClients(
                ConfigurableListableBeanFactory beans) {
            return new LoadBalancedClients<>(
                    beans,
                    RestClient.Builder.class,
                    (builder, called) -> builder.requestInterceptors(interceptors -> addOnce(interceptors, called)));
        }

        @Bean
        static LoadBalancedClients<RestTemplate> nemconLoadBalancedRestTemplates(
                ConfigurableListableBeanFactory beans) {
            return new LoadBalancedClients<>(
                    beans, RestTemplate.class, (template, called) -> addOnce(template.getInterceptors(), called));
        }

        /** A client from Spring Boot's builders has the interceptor already. */
        private static void addOnce(List<? super PropagatingRequests> interceptors, CalledServices called) {
            if (interceptors.stream().noneMatch(PropagatingRequests.class::isInstance)) {
                interceptors.add(new PropagatingRequests(called));
            }
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.web.reactive.function.client.WebClient")
    static class ReactiveHttpClients {

        @Bean
        static LoadBalancedClients<WebClient.Builder> nemconLoadBalancedWebClients(
                ConfigurableListableBeanFactory beans) {
            return new LoadBalancedClients<>(
                    beans,
                    WebClient.Builder.class,
                    (builder, called) -> builder.apply(new PropagatingWebClient(called)));
        }
    }
}
