package io.nemcon.spring.boot.locking;

import io.nemcon.client.Nemcon;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * Runs the methods with {@code @ScheduledOnce}. Offers locks to ShedLock and Spring Integration, unless the application
 * or another starter has its own. Those beans are lazy, so that an application which has the library but needs no locks
 * starts without a group.
 */
@AutoConfiguration
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@EnableConfigurationProperties(LockProperties.class)
public class LocksAutoConfiguration {

    /** Keeps annotated methods from running without their locks. Otherwise the main configuration has this bean. */
    @Bean
    @ConditionalOnProperty(prefix = "nemcon", name = "enabled", havingValue = "false")
    static TransactionLockPostProcessor nemconDisabledTransactionLocks(BeanFactory beans, Environment environment) {
        return new TransactionLockPostProcessor(beans, environment);
    }

    @Bean
    @ConditionalOnProperty(prefix = "nemcon", name = "enabled", matchIfMissing = true)
    static FreshReads nemconFreshReads() {
        return new FreshReads();
    }

    /** Is never lazy, because no other bean would ever ask for it. */
    @Bean
    @Lazy(false)
    @ConditionalOnProperty(prefix = "nemcon", name = "enabled", matchIfMissing = true)
    JobScheduler nemconJobScheduler(ConfigurableListableBeanFactory beans, Environment environment) {
        return new JobScheduler(beans, environment);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnProperty(prefix = "nemcon", name = "enabled", matchIfMissing = true)
    @ConditionalOnClass(name = "net.javacrumbs.shedlock.core.LockProvider")
    static class ShedLock {

        @Bean
        @Lazy
        @ConditionalOnMissingBean
        LockProvider nemconLockProvider(Nemcon nemcon, Environment environment) {
            GroupRequirement.check(environment, "ShedLock");
            return new ShedLockProvider(nemcon.locks());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnProperty(prefix = "nemcon", name = "enabled", matchIfMissing = true)
    @ConditionalOnClass(name = "org.springframework.integration.support.locks.LockRegistry")
    static class Integration {

        @Bean
        @Lazy
        @ConditionalOnMissingBean
        LockRegistry nemconLockRegistry(Nemcon nemcon, Environment environment) {
            GroupRequirement.check(environment, "Spring Integration's LockRegistry");
            return new IntegrationLockRegistry(nemcon.locks());
        }
    }
}
