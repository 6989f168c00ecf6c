package io.nemcon.boot.queue;

import static io.nemcon.boot.queue.ListeningApplication.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;

import io.nemcon.boot.queue.ListeningApplication.Setup;
import jakarta.jms.MessageListener;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.util.backoff.FixedBackOff;

/** A listener's transaction commits after the listener has released its Java locks. */
class ListenerLocksIT {
    private static Broker broker;
    private static ListeningApplication application;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        broker = new Broker.Artemis(folder);
        broker.start();
        application = new ListeningApplication(broker, Setup.STARTER);
    }

    @AfterAll
    static void stop() throws Exception {
        application.close();
        broker.stop();
    }

    @AfterEach
    void reset() {
        application.reset();
    }

    private static void transactional(Runnable work) {
        application.transactional(PROPAGATION_REQUIRED).executeWithoutResult(status -> work.run());
    }

    private static void book() {
        transactional(() -> application.database.update("INSERT INTO handled(number) VALUES (1)"));
    }

    private synchronized void bookUnderALock() {
        book();
    }

    @Test
    void aListenerThatWritesUnderALockIsRefusedAndItsMessagesStayInTheirQueue() {
        List<Throwable> failures = new CopyOnWriteArrayList<>();
        AtomicInteger restarts = new AtomicInteger();
        application.messages.convertAndSend("locked", "first");
        application.messages.convertAndSend("locked", "second");

        DefaultMessageListenerContainer refused = application.listen(
                "locked",
                container -> {
                    container.setErrorHandler(failures::add);
                    container.setBackOff(() -> {
                        restarts.incrementAndGet();
                        return new FixedBackOff(10, FixedBackOff.UNLIMITED_ATTEMPTS).start();
                    });
                },
                (MessageListener) message -> bookUnderALock());
        await().atMost(SOON).until(() -> restarts.get() > 2 * Broker.DELIVERIES);

        assertThat(failures)
                .singleElement()
                .satisfies(failure -> assertThat(failure).hasMessageContaining("refused risk lock-released-early"));
        assertThat(application.handled()).isEmpty();

        refused.shutdown();
        application.listen("locked", container -> {}, (MessageListener) message -> book());
        await().atMost(SOON).until(() -> application.handled().size() == 2);
    }

    @Test
    void aLockInsideTheListenersOwnTransactionalMethodIsItsOwnLogic() {
        application.messages.convertAndSend("inside", "first");

        application.listen("inside", container -> {}, (MessageListener) message -> transactional(this::bookUnderALock));

        await().atMost(SOON).until(() -> application.handled().size() == 1);
    }
}
