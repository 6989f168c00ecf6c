package io.nemcon.spring.boot.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.GenericApplicationContext;

class RequestsEndBeforeDubboTest {

    private final List<String> events = new CopyOnWriteArrayList<>();

    private final class Server implements SmartLifecycle {
        private volatile boolean running;

        @Override
        public void start() {
            running = true;
        }

        @Override
        public void stop() {
            throw new AssertionError("Spring Boot's bean can only be stopped with a callback");
        }

        @Override
        public void stop(Runnable callback) {
            running = false;
            new Thread(() -> {
                        events.add("requests ended");
                        callback.run();
                    })
                    .start();
        }

        @Override
        public boolean isRunning() {
            return running;
        }
    }

    /** Has the lowest precedence, as Dubbo's listener has. */
    private final class Dubbo implements ApplicationListener<ContextClosedEvent> {
        @Override
        public void onApplicationEvent(ContextClosedEvent event) {
            events.add("Dubbo stopped");
        }
    }

    @Test
    void theWebServerIsStoppedOnceAndBeforeDubbo() {
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            context.registerBean(Dubbo.class, Dubbo::new);
            context.registerBean(RequestsEndBeforeDubbo.GRACEFUL_SHUTDOWN, Server.class, Server::new);
            context.registerBean(
                    RequestsEndBeforeDubbo.class, () -> new RequestsEndBeforeDubbo(context, Duration.ofMinutes(1)));
            context.refresh();
        }

        assertThat(events).containsExactly("requests ended", "Dubbo stopped");
    }
}
