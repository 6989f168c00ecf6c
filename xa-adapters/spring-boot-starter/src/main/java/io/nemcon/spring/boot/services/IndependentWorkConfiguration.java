package io.nemcon.spring.boot.services;

import io.nemcon.client.Nemcon;
import io.nemcon.services.CalledServices;
import io.nemcon.services.IndependentWork;
import io.nemcon.services.feign.PropagatingFeign;
import io.nemcon.services.grpc.PropagatingGrpcCalls;
import io.nemcon.spring.boot.code.ApplicationPackages;
import io.nemcon.spring.boot.code.BeanFields;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.grpc.client.GlobalClientInterceptor;
import org.springframework.web.client.RestOperations;

/**
 * Applies {@link IndependentWork} to the clients and executors of every application, whatever its settings for
 * services are, because the usual mistake is to have none. No request is changed.
 */
@Configuration(proxyBeanMethods = false)
@Import(ClientCustomizers.Checking.class)
class IndependentWorkConfiguration {

    /** Also used by Dubbo's filter, which asks for it by this name. */
    @Bean
    IndependentWork nemconIndependentWork(Nemcon nemcon) {
        return IndependentWork.of(nemcon);
    }

    @Bean
    @Lazy(false)
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static DeferredChecks nemconDeferredChecks(BeanFactory beans) {
        return new DeferredChecks(beans);
    }

    @Bean
    static ReportingExecutors nemconReportingExecutors(DeferredChecks checks) {
        return new ReportingExecutors(checks);
    }

    @Bean
    static ReportingAsyncMethods nemconReportingAsyncMethods(DeferredChecks checks) {
        return new ReportingAsyncMethods(checks);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.web.client.RestClient")
    static class BlockingHttpClients {

        @Bean
        static RestClientCheck nemconRestClientCheck(DeferredChecks checks) {
            return new RestClientCheck(checks);
        }

        /** A template in a field can be watched like a bean, because it is mutable. */
        @Bean
        SmartInitializingSingleton nemconRestTemplatesInFields(
                RestClientCheck check,
                ObjectProvider<ApplicationPackages> application,
                ConfigurableListableBeanFactory beans) {
            return () -> application.ifAvailable(packages ->
                    BeanFields.of(beans, packages, RestOperations.class).forEach(field -> check.addTo(field.value())));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = MailSenders.TYPE)
    static class Mail {

        @Bean
        static MailSenders nemconMailSenders(DeferredChecks checks) {
            return new MailSenders(checks);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.web.reactive.function.client.WebClient")
    static class ReactiveHttpClients {

        @Bean
        static WebClientCheck nemconWebClientCheck(DeferredChecks checks) {
            return new WebClientCheck(checks);
        }
    }

    /** Clients that propagate transactions check their calls themselves. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "feign.Capability")
    static class FeignClients {

        @Bean
        @ConditionalOnMissingBean({CalledServices.class, PropagatingFeign.class})
        FeignCheck nemconFeignCheck(DeferredChecks checks) {
            return new FeignCheck(checks);
        }
    }

    /** Like {@link FeignClients}. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "io.grpc.ClientInterceptor")
    static class GrpcClients {

        @Bean
        @GlobalClientInterceptor
        @ConditionalOnMissingBean({CalledServices.class, PropagatingGrpcCalls.class})
        GrpcCheck nemconGrpcCheck(DeferredChecks checks) {
            return new GrpcCheck(checks);
        }
    }
}
