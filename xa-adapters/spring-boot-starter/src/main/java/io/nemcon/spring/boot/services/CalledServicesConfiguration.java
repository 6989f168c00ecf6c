package io.nemcon.spring.boot.services;

import io.nemcon.client.Nemcon;
import io.nemcon.services.CalledServices;
import io.nemcon.services.feign.PropagatingFeign;
import io.nemcon.services.grpc.PropagatingGrpcCalls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.grpc.client.GlobalClientInterceptor;

/**
 * Declares which services take part, for Dubbo, Feign and gRPC. A service that names none gets these beans too, so that
 * its code may depend on them.
 */
@Configuration(proxyBeanMethods = false)
@Conditional(ServicesTakePart.class)
class CalledServicesConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(CalledServicesConfiguration.class);

    /** Also used by Dubbo's filter, which asks for it by this name. */
    @Bean
    @ConditionalOnMissingBean
    CalledServices nemconCalledServices(Nemcon nemcon, ServicesProperties properties) {
        try {
            CalledServices called = CalledServices.named(nemcon, properties.called());
            if (properties.called().isEmpty()) {
                LOG.info("This service joins its callers' transactions, but passes them on to no other service, because"
                        + " nemcon.services.called is empty");
                return called;
            }
            LOG.info(
                    "Transactions span {}. Those services must use the same coordinator group as this application,"
                            + " which uses {}",
                    called,
                    nemcon.describe());
            return called;
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException("nemcon.services.called: " + wrong.getMessage(), wrong);
        }
    }

    /** Spring Cloud gives it to each of its Feign clients. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "feign.Capability")
    static class FeignClients {

        @Bean
        @ConditionalOnMissingBean
        PropagatingFeign nemconFeignClients(CalledServices called) {
            return new PropagatingFeign(called);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "io.grpc.ClientInterceptor")
    static class GrpcClients {

        @Bean
        @GlobalClientInterceptor
        @ConditionalOnMissingBean
        PropagatingGrpcCalls nemconPropagatingGrpcCalls(CalledServices called) {
            return new PropagatingGrpcCalls(called);
        }
    }
}
