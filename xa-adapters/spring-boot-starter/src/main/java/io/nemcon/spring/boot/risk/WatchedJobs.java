package io.nemcon.spring.boot.risk;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.jta.internal.UnfinishedTransactions;
import io.nemcon.client.risk.RiskKind;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.util.ClassUtils;

/**
 * Tells {@link UnfinishedTransactions} of each run of a {@code @Scheduled} method. It uses Spring's observations,
 * because a proxy would not reach private methods, and libraries look at the class of a scheduler's tasks. Thread-safe.
 */
public final class WatchedJobs implements SchedulingConfigurer, ApplicationListener<ApplicationStartedEvent> {
    private static final String OBSERVATION = "tasks.scheduled.execution";

    private final RiskRegistry risks;
    private final UnfinishedTransactions unfinished;
    private final ObjectProvider<ObservationRegistry> registryBean;
    private final Set<ObservationRegistry> watched = Collections.newSetFromMap(new IdentityHashMap<>());
    private @Nullable ScheduledTaskRegistrar jobs;

    public WatchedJobs(Nemcon nemcon, UnfinishedTransactions unfinished, BeanFactory beans) {
        this.risks = RiskRegistry.of(nemcon.risks());
        this.unfinished = unfinished;
        this.registryBean = beans.getBeanProvider(ObservationRegistry.class);
    }

    /** Spring Boot may set its registry after this call, and before the first run. */
    @Override
    public synchronized void configureTasks(ScheduledTaskRegistrar registrar) {
        jobs = registrar;
        registryBean.ifUnique(this::watch);
        watchRegistryOf(registrar);
    }

    /** Looks at the registry that the last configurer has left. */
    @Override
    public synchronized void onApplicationEvent(ApplicationStartedEvent event) {
        if (jobs == null || !jobs.hasTasks()) {
            return;
        }
        if (!observesJobs(watchRegistryOf(jobs))) {
            risks.notChecked(
                    RiskKind.UNFINISHED_TRANSACTION,
                    "scheduled-methods",
                    "A transaction that a @Scheduled method leaves open is not rolled back, because the observation "
                            + OBSERVATION + " is turned off; see management.observations.enable");
        }
    }

    /** An observation that is turned off drops its context. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean observesJobs(ObservationRegistry registry) {
        Observation.Context probe = new Observation.Context();
        return Observation.createNotStarted(OBSERVATION, () -> probe, registry).getContext() == probe;
    }

    @SuppressWarnings("ReferenceEquality") // The constant stands for no registry.
    private ObservationRegistry watchRegistryOf(ScheduledTaskRegistrar registrar) {
        ObservationRegistry registry = registrar.getObservationRegistry();
        if (registry == null || registry == ObservationRegistry.NOOP) {
            registry = ObservationRegistry.create();
            registrar.setObservationRegistry(registry);
        }
        watch(registry);
        return registry;
    }

    private void watch(ObservationRegistry registry) {
        if (watched.add(registry)) {
            registry.observationConfig().observationHandler(new Runs(unfinished));
        }
    }

    /** A reactive method can end on another thread, and has no transactions of Nemcon. */
    private record Runs(UnfinishedTransactions unfinished)
            implements ObservationHandler<ScheduledTaskObservationContext> {
        @Override
        public boolean supportsContext(Observation.Context context) {
            return context instanceof ScheduledTaskObservationContext;
        }

        @Override
        public void onStart(ScheduledTaskObservationContext run) {
            if (!KotlinDetector.isSuspendingFunction(run.getMethod())
                    && ReactiveAdapterRegistry.getSharedInstance()
                                    .getAdapter(run.getMethod().getReturnType())
                            == null) {
                unfinished.beforeCall(run);
            }
        }

        @Override
        public void onStop(ScheduledTaskObservationContext run) {
            unfinished.afterCall(
                    run,
                    ClassUtils.getQualifiedMethodName(run.getMethod(), ClassUtils.getUserClass(run.getTargetClass())));
        }
    }
}
