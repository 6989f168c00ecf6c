package io.nemcon.springcloud;

import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** An application's own load balancer configuration, which asks for the cache. */
class HintedLoadBalancer {

    @Bean
    ServiceInstanceListSupplier ownSupplier(ConfigurableApplicationContext context) {
        return ServiceInstanceListSupplier.builder()
                .withBlockingDiscoveryClient()
                .withCaching()
                .withHints()
                .build(context);
    }
}
