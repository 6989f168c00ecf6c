package io.nemcon.spring.boot;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.node.GroupException;
import io.nemcon.spring.support.EarlyPostProcessor;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.PriorityOrdered;

/**
 * Collects the risks that are found during the start into one summary, and stops the start if one is refused, before
 * servers and listeners take work. A client that is created later, as a lazy bean, logs as it does without Spring.
 */
final class StartupSummary
        implements EarlyPostProcessor, PriorityOrdered, SmartLifecycle, ApplicationListener<ContextRefreshedEvent> {
    private static final int INCIDENTS_MAX = 10;

    private final BeanFactory beans;
    private volatile @Nullable Nemcon client;
    private volatile boolean running;
    private volatile boolean refreshed;

    StartupSummary(BeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Nemcon nemcon && client == null && !refreshed) {
            client = nemcon;
            RiskRegistry.of(nemcon.risks()).log().deferUntilSummary();
        }
        return bean;
    }

    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }

    @Override
    public void start() {
        Nemcon nemcon = client;
        if (nemcon != null && !refreshed) {
            RiskRegistry.of(nemcon.risks()).requireNoneRefused();
        }
        running = true;
    }

    @Override
    public void stop() {
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Child contexts, such as Feign's, send this event too. */
    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {
        Nemcon nemcon = client;
        if (event.getApplicationContext().getAutowireCapableBeanFactory() == beans) {
            refreshed = true;
            if (nemcon != null) {
                RiskRegistry.of(nemcon.risks()).log().summarize(openIncidents(nemcon));
            }
        }
    }

    /** A group's incidents concern all its applications, and its operators are told of them. */
    private static List<String> openIncidents(Nemcon nemcon) {
        try {
            return !nemcon.agentPort().isEmbedded()
                    ? List.of()
                    : nemcon.incidents().open().stream()
                            .limit(INCIDENTS_MAX)
                            .map(incident -> "open " + incident.description())
                            .toList();
        } catch (GroupException unanswered) {
            return List.of("the open incidents could not be listed: " + unanswered.getMessage());
        }
    }
}
