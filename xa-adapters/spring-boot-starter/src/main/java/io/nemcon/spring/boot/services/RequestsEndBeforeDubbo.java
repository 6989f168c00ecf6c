package io.nemcon.spring.boot.services;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/**
 * Lets the web server finish its requests before Dubbo shuts down. Dubbo destroys its references as soon as the context
 * begins to close, and Spring Boot waits for requests only later, so their transactions would fail at the next call.
 */
record RequestsEndBeforeDubbo(ApplicationContext context, Duration timeout)
        implements ApplicationListener<ContextClosedEvent>, Ordered {

    /** The bean by which Spring Boot shuts its web server down gracefully. */
    static final String GRACEFUL_SHUTDOWN = "webServerGracefulShutdown";

    private static final Logger LOG = LoggerFactory.getLogger(RequestsEndBeforeDubbo.class);

    /** Comes after the listeners that deregister the instance, and just before Dubbo's. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE - 1;
    }

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        if (!event.getApplicationContext().equals(context)
                || !context.containsLocalBean(GRACEFUL_SHUTDOWN)
                || !(context.getBean(GRACEFUL_SHUTDOWN) instanceof SmartLifecycle server)
                || !server.isRunning()) {
            return;
        }
        CountDownLatch stopped = new CountDownLatch(1);
        server.stop(stopped::countDown);
        try {
            if (!stopped.await(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn("Requests are still running after {} s, and Dubbo shuts down now", timeout.toSeconds());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
