package io.nemcon.spring.boot.cloud;

import io.nemcon.client.Nemcon;
import io.nemcon.spring.boot.services.AtShutdown;
import io.nemcon.spring.boot.services.ServicesAutoConfiguration;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.client.ConditionalOnBlockingDiscoveryEnabled;
import org.springframework.cloud.client.ConditionalOnReactiveDiscoveryEnabled;
import org.springframework.cloud.commons.util.InetUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Fallback;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/**
 * Makes Nemcon the service registry of Spring Cloud, if {@link OnDiscoveryCondition} matches. It comes as late as
 * possible, so that the condition sees the beans of other registries. Spring Cloud injects only one bean of each
 * registration type, so Nemcon's are fallbacks.
 */
@AutoConfiguration(
        after = ServicesAutoConfiguration.class,
        beforeName = "org.springframework.cloud.client.serviceregistry.ServiceRegistryAutoConfiguration")
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass(name = "org.springframework.cloud.client.discovery.DiscoveryClient")
@ConditionalOnProperty(name = "spring.cloud.discovery.enabled", matchIfMissing = true)
@ConditionalOnBean(Nemcon.class)
@Conditional(OnDiscoveryCondition.class)
@EnableConfigurationProperties(DiscoveryProperties.class)
public class CloudAutoConfiguration {

    @Bean
    WatchedServices nemconWatchedServices(Nemcon nemcon) {
        return new WatchedServices(nemcon.registry());
    }

    @Bean
    ServiceNames nemconServiceNames(Nemcon nemcon) {
        return new ServiceNames(nemcon.registry());
    }

    @Bean
    @Fallback
    NemconServiceRegistry nemconServiceRegistry(Nemcon nemcon) {
        return new NemconServiceRegistry(nemcon.registry());
    }

    @Bean
    @ConditionalOnClass(name = LoadBalancerCacheBypass.MANAGER)
    static LoadBalancerCacheBypass nemconLoadBalancerCacheBypass(ConfigurableListableBeanFactory beans) {
        return new LoadBalancerCacheBypass(beans);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBlockingDiscoveryEnabled
    static class BlockingDiscovery {

        @Bean
        NemconDiscoveryClient nemconDiscoveryClient(WatchedServices services, ServiceNames names) {
            return new NemconDiscoveryClient(services, names);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnReactiveDiscoveryEnabled
    static class ReactiveDiscovery {

        @Bean
        NemconReactiveDiscoveryClient nemconReactiveDiscoveryClient(WatchedServices services, ServiceNames names) {
            return new NemconReactiveDiscoveryClient(services, names);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnProperty(name = "spring.cloud.service-registry.auto-registration.enabled", matchIfMissing = true)
    static class Registering {

        @Bean
        @Fallback
        LocalRegistration nemconRegistration(
                DiscoveryProperties properties, Environment environment, ObjectProvider<InetUtils> network) {
            return new LocalRegistration(properties, environment, network::getObject);
        }

        @Bean
        @Fallback
        AutoRegistration nemconAutoRegistration(
                NemconServiceRegistry registry,
                LocalRegistration registration,
                DiscoveryProperties properties,
                BeanFactory beans,
                ApplicationEventPublisher events) {
            return new AutoRegistration(
                    registry, registration, properties, new ActuatorHealth(beans, properties), events);
        }

        /** Takes the instance out of rotation before the application begins to refuse new transactions. */
        @Bean
        AtShutdown nemconDrainRegistrationFirst(ApplicationContext context, AutoRegistration registration) {
            return new AtShutdown(context, Ordered.HIGHEST_PRECEDENCE, registration::stop);
        }
    }
}
