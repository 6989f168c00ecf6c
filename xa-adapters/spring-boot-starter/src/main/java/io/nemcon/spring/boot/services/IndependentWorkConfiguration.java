package io.nemcon.spring.boot.services;

import io.nemcon.client.Nemcon;
import io.nemcon.services.CalledServices;
import io.nemcon.services.IndependentWork;
import io.nemcon.services.feign.PropagatingFeign;
import io.nemcon.services.grpc.PropagatingGrpcCalls;
import org.springframework.beans.factory.BeanFactory;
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
    static ReportingExecutors nemconReportingExecutors(DeferredChecks checks, ConfigurableListableBeanFactory beans) {
        return new ReportingExecutors(checks, beans);
    }

    @Bean
    static ReportingAsyncMethods nemconReportingAsyncMethods(
            DeferredChecks checks, ConfigurableListableBeanFactory beans) {
        return new ReportingAsyncMethods(checks, beans);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.web.client.RestClient")
    static class BlockingHttpClients {

        @Bean
        static RestClientCheck nemconRestClientCheck(DeferredChecks checks, ConfigurableListableBeanFactory beans) {
            return new RestClientCheck(checks, beans);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = MailSenders.TYPE)
    static class Mail {

        @Bean
        static MailSenders nemconMailSenders(DeferredChecks checks, ConfigurableListableBeanFactory beans) {
            return new MailSenders(checks, beans);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.web.reactive.function.client.WebClient")
    static class ReactiveHttpClients {

        @Bean
        static WebClientCheck nemconWebClientCheck(DeferredChecks checks, ConfigurableListableBeanFactory beans) {
            return new WebClientCheck(checks, beans);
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
