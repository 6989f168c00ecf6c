package io.nemcon.spring.boot.services;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.services.IndependentWork;
import io.nemcon.spring.boot.risk.PartialCommits;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;

/**
 * Gives out the {@link IndependentWork} bean once all singletons exist. Clients and executors may be used while beans
 * are created, and must not create Nemcon's client then. Thread-safe.
 */
final class DeferredChecks implements SmartInitializingSingleton {

    private final BeanFactory beans;
    private volatile @Nullable IndependentWork work;
    private volatile @Nullable PartialCommits partialCommits;

    DeferredChecks(BeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public void afterSingletonsInstantiated() {
        work = beans.getBean(IndependentWork.class);
        partialCommits = beans.getBeanProvider(PartialCommits.class).getIfAvailable();
    }

    /** Returns null during start-up. */
    @Nullable
    PartialCommits partialCommits() {
        return partialCommits;
    }

    /** Returns null during start-up, and if the calling thread works for no transaction. */
    @Nullable
    IndependentWork inTransaction() {
        IndependentWork current = work;
        return current != null && current.ofThisThread().isInTransaction() ? current : null;
    }

    /** Only once all singletons exist. */
    void notChecked(RiskKind kind, String subject, String reason) {
        RiskRegistry.of(beans.getBean(Nemcon.class).risks()).notChecked(kind, subject, reason);
    }
}
