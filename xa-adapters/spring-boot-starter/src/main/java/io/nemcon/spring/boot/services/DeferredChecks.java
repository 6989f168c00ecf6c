package io.nemcon.spring.boot.services;

import io.nemcon.client.Nemcon;
import io.nemcon.services.IndependentWork;
import io.nemcon.spring.boot.risk.PartialCommits;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;

/**
 * Gives out the checks as soon as Nemcon's client exists. Clients and executors may be used while beans are created,
 * and must not create it then. Thread-safe.
 */
final class DeferredChecks implements BeanPostProcessor, PriorityOrdered, SmartInitializingSingleton {

    private final BeanFactory beans;
    private volatile @Nullable IndependentWork work;
    private volatile @Nullable PartialCommits partialCommits;

    DeferredChecks(BeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Nemcon nemcon && work == null) {
            work = IndependentWork.of(nemcon);
        } else if (bean instanceof PartialCommits commits) {
            partialCommits = commits;
        }
        return bean;
    }

    @Override
    public void afterSingletonsInstantiated() {
        work = beans.getBean(IndependentWork.class);
        partialCommits = beans.getBeanProvider(PartialCommits.class).getIfAvailable();
    }

    /** Returns null until that bean exists. */
    @Nullable
    PartialCommits partialCommits() {
        return partialCommits;
    }

    /** Returns null if the calling thread works for no transaction. */
    @Nullable
    IndependentWork inTransaction() {
        IndependentWork current = work;
        return current != null && current.ofThisThread().isInTransaction() ? current : null;
    }
}
