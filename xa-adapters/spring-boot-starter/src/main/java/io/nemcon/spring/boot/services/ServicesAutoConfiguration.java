package io.nemcon.spring.boot.services;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.services.JoinedCalls;
import io.nemcon.services.grpc.JoiningGrpcCalls;
import io.nemcon.servlet.TransactionFilter;
import io.nemcon.servlet.UnlistedHeaders;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import io.nemcon.spring.boot.services.ServicesProperties.Join;
import io.nemcon.spring.joined.SynchronizationOpener;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.grpc.server.GlobalServerInterceptor;

/**
 * Lets transactions span several services, as {@link ServicesProperties} say: {@link CallingConfiguration} for those
 * that the application calls, and the rest for the requests that it gets.
 */
@AutoConfiguration(after = NemconAutoConfiguration.class)
@ConditionalOnBean(Nemcon.class)
@EnableConfigurationProperties(ServicesProperties.class)
@Import({CalledServicesConfiguration.class, CallingConfiguration.class})
public class ServicesAutoConfiguration {

    /** Instances may have client names of their own, but they share the name by which load balancers find them. */
    @Bean
    @Lazy(false)
    InitializingBean nemconServiceName(Nemcon nemcon, Environment environment) {
        String name = environment.getProperty("spring.application.name", "");
        return () -> {
            if (!name.isBlank()) {
                nemcon.propagation().setServiceName(name);
            }
        };
    }

    /**
     * Lets the joined transactions finish, which may need further calls, before the servers and Dubbo stop. Only Nemcon's
     * own service registration comes earlier, so that callers have stopped choosing this instance.
     */
    @Bean
    AtShutdown nemconDrainAtShutdown(ApplicationContext context, Nemcon nemcon) {
        return new AtShutdown(context, Ordered.HIGHEST_PRECEDENCE + 1, nemcon.propagation()::drain);
    }

    @Bean
    UnjoinedCalls nemconUnjoinedCalls(Nemcon nemcon, Environment environment) {
        UnjoinedCalls calls = new UnjoinedCalls(
                nemcon,
                Binder.get(environment).bind("nemcon.services.join", Join.class).orElse(null));
        nemcon.propagation().addJoinListener(calls);
        return calls;
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(Filter.class)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    static class UnjoinedServlets {

        @Bean
        FilterRegistrationBean<UnjoinedRequests> nemconUnjoinedRequests(UnjoinedCalls calls) {
            FilterRegistrationBean<UnjoinedRequests> filter = new FilterRegistrationBean<>(new UnjoinedRequests(calls));
            filter.setDispatcherTypes(DispatcherType.REQUEST);
            filter.setOrder(Ordered.LOWEST_PRECEDENCE - 11);
            return filter;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "io.grpc.ServerInterceptor")
    @ConditionalOnProperty(name = "nemcon.services.join", havingValue = "never", matchIfMissing = true)
    static class UnjoinedGrpcServers {

        @Bean
        @GlobalServerInterceptor
        UnjoinedGrpcCalls nemconUnjoinedGrpcCalls(UnjoinedCalls calls) {
            return new UnjoinedGrpcCalls(calls);
        }
    }

    /** Also used by Dubbo's filter, which asks for it by this name. */
    @Configuration(proxyBeanMethods = false)
    @Conditional(RequestsJoin.class)
    static class Joining {

        @Bean
        @ConditionalOnMissingBean
        JoinedCalls nemconJoinedCalls(Nemcon nemcon, ServicesProperties properties) {
            return properties.join() == Join.REQUIRED ? JoinedCalls.required(nemcon) : JoinedCalls.supported(nemcon);
        }

        /** Is created with the other singletons, so before any server accepts calls. */
        @Bean
        @Lazy(false)
        SynchronizationOpener nemconSynchronizationOpener(
                Nemcon nemcon, ServicesProperties properties, ListableBeanFactory beans) {
            SynchronizationOpener opener =
                    properties.persistenceContext() == ServicesProperties.PersistenceContext.TRANSACTION
                            ? SynchronizationOpener.sharingEntityManagers(nemcon, beans)
                            : new SynchronizationOpener(nemcon);
            nemcon.propagation().addJoinListener(opener);
            return opener;
        }

        @Bean
        LocalManagerCheck nemconLocalManagerCheck(ListableBeanFactory beans) {
            return new LocalManagerCheck(beans);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Conditional(RequestsJoin.class)
    @ConditionalOnClass(name = {"jakarta.persistence.EntityManagerFactory", "org.springframework.orm.jpa.JpaDialect"})
    static class Jpa {

        @Bean
        JpaFlushCheck nemconJpaFlushCheck(ListableBeanFactory beans, ServicesProperties properties) {
            return new JpaFlushCheck(beans, properties.persistenceContext());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Conditional(RequestsJoin.class)
    @ConditionalOnClass(Filter.class)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    static class Servlets {

        /** Comes after filters that only look at a request, such as those for its size or its user. */
        @Bean
        @ConditionalOnMissingBean(name = "nemconTransactionFilter")
        FilterRegistrationBean<TransactionFilter> nemconTransactionFilter(
                Nemcon nemcon, ServicesProperties properties) {
            TransactionFilter filter = properties.join() == Join.REQUIRED
                    ? TransactionFilter.required(nemcon.propagation())
                    : TransactionFilter.supported(nemcon.propagation());
            return onJoinPaths(filter, Ordered.LOWEST_PRECEDENCE - 10, properties);
        }

        @Bean
        FilterRegistrationBean<UnlistedHeaders> nemconUnlistedHeaders(ServicesProperties properties) {
            return onJoinPaths(new UnlistedHeaders(), Ordered.HIGHEST_PRECEDENCE, properties);
        }

        /** Runs inside of the transaction. */
        @Bean
        FilterRegistrationBean<FailedCallsRollBack> nemconServerErrorsRollBack(
                Nemcon nemcon, ServicesProperties properties) {
            return onJoinPaths(new FailedCallsRollBack(nemcon), Ordered.LOWEST_PRECEDENCE - 9, properties);
        }

        private static <F extends Filter> FilterRegistrationBean<F> onJoinPaths(
                F filter, int order, ServicesProperties properties) {
            FilterRegistrationBean<F> registration = new FilterRegistrationBean<>(filter);
            registration.setUrlPatterns(properties.joinPaths());
            registration.setDispatcherTypes(DispatcherType.REQUEST);
            registration.setOrder(order);
            return registration;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Conditional(RequestsJoin.class)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    static class ReactiveServers {

        @Bean
        UnjoinedReactiveRequests nemconUnjoinedReactiveRequests(Nemcon nemcon) {
            return new UnjoinedReactiveRequests(RiskRegistry.of(nemcon.risks()));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Conditional(RequestsJoin.class)
    @ConditionalOnClass(name = "io.grpc.ServerInterceptor")
    static class GrpcServers {

        @Bean
        @GlobalServerInterceptor
        @ConditionalOnMissingBean
        JoiningGrpcCalls nemconJoiningGrpcCalls(JoinedCalls joined) {
            return new JoiningGrpcCalls(joined);
        }
    }
}
