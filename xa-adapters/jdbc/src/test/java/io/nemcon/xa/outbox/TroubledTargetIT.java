package io.nemcon.xa.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.agent.outbox.OutboxDelivery;
import io.nemcon.agent.outbox.OutboxMessage;
import io.nemcon.agent.outbox.OutboxSettings;
import io.nemcon.agent.outbox.OutboxTarget;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.outbox.Outbox;
import java.io.IOException;
import java.net.UnknownHostException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Targets that hang or refuse hold up as little as they have to. */
class TroubledTargetIT {

    private static final Duration SOON = Duration.ofSeconds(30);

    private final JdbcDataSource database = new JdbcDataSource();
    private final List<String> received = new CopyOnWriteArrayList<>();
    private final AtomicInteger hanging = new AtomicInteger();

    /** Lets the calls that hang return. */
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    private Connection open;
    private Nemcon nemcon;
    private Outbox outbox;
    private OutboxDelivery delivery;

    @BeforeEach
    void open() throws SQLException {
        database.setURL("jdbc:h2:mem:" + UUID.randomUUID());
        open = database.getConnection();
        nemcon = Nemcon.open(NemconConfig.inMemory());
        outbox = nemcon.outbox(database).alsoWithoutTransaction();
    }

    @AfterEach
    void close() throws SQLException {
        released.complete(null);
        delivery.close();
        nemcon.close();
        open.close();
    }

    private void deliver(OutboxTarget target) {
        delivery = OutboxDelivery.start(nemcon, "orders", database, target);
    }

    private void deliver(Duration timeout, OutboxTarget target) {
        deliver(new OutboxTarget() {
            @Override
            public void deliver(OutboxMessage message) throws Exception {
                target.deliver(message);
            }

            @Override
            public Duration timeout() {
                return timeout;
            }

            @Override
            public boolean isInterruptible() {
                return target.isInterruptible();
            }
        });
    }

    private void receive(OutboxMessage message) throws IOException {
        if (message.text().equals("poison")) {
            throw new IOException("not sent", new UnknownHostException("mail.invalid"));
        }
        if (message.text().equals("hangs")) {
            hanging.incrementAndGet();
            released.join(); // ignores interrupts, as a read from a socket does
        }
        received.add(message.text());
    }

    private void awaitReceived(String... texts) {
        await().atMost(SOON).untilAsserted(() -> assertThat(received).containsExactly(texts));
    }

    private void awaitFailure(String text) {
        await().atMost(SOON).untilAsserted(() -> {
            try (Statement statement = open.createStatement();
                    ResultSet row = statement.executeQuery("SELECT MAX(failure) FROM PUBLIC.NEMCON_OUTBOX")) {
                row.next();
                assertThat(row.getString(1)).contains(text);
            }
        });
    }

    @Test
    void aCallThatHangsHoldsUpItsOwnKeyAlone() throws Exception {
        outbox.send("partner", "a", "hangs");
        outbox.send("partner", "a", "same key");
        outbox.send("mails", "a", "other topic");
        outbox.send("partner", "b", "other key");
        deliver(this::receive);
        awaitReceived("other topic", "other key");

        released.complete(null);
        awaitReceived("other topic", "other key", "hangs", "same key");
    }

    @Test
    void withSeveralThreadsHangingAndRefusedMessagesHoldUpTheirOwnKeysAlone() throws Exception {
        for (int key = 0; key < 10; key++) { // more than the slow calls that a single thread allows
            outbox.send("partner", "key " + key, "hangs");
        }
        for (int i = 0; i < 600; i++) { // more than one batch
            outbox.send("partner", "key 0", "same key");
        }
        outbox.send("partner", "refused", "poison");
        outbox.send("partner", "refused", "after the poison");
        outbox.send("partner", "good", "other key");
        delivery = OutboxDelivery.start(
                nemcon,
                "orders",
                database,
                this::receive,
                OutboxSettings.defaults().concurrency(12));
        awaitReceived("other key");
        assertThat(hanging).hasValue(10);

        released.complete(null);
        await().atMost(SOON).until(() -> received.size() >= 611);
        assertThat(received).hasSize(611).doesNotContain("after the poison");
    }

    private interface InterruptibleTarget extends OutboxTarget {
        @Override
        default boolean isInterruptible() {
            return true;
        }
    }

    @Test
    void aCallThatMayBeInsideADriverIsNotInterruptedAndItsMessageIsTriedAgain() throws Exception {
        outbox.send("partner", "a", "first");
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        deliver(Duration.ofMillis(100), message -> {
            if (hanging.getAndIncrement() == 0) {
                released.join();
                interrupted.complete(Thread.currentThread().isInterrupted());
            } else {
                received.add(message.text());
            }
        });
        await().atMost(SOON).until(() -> received.contains("first"));

        delivery.close();
        released.complete(null);

        assertThat(interrupted).succeedsWithin(SOON).isEqualTo(false);
    }

    @Test
    void aCallOfAnInterruptibleTargetIsInterruptedAtItsTimeoutAndItsMessageIsTriedAgain() throws Exception {
        outbox.send("partner", "a", "first");
        outbox.send("partner", "a", "second");
        CompletableFuture<Void> interrupted = new CompletableFuture<>();
        deliver(Duration.ofMillis(500), (InterruptibleTarget) message -> {
            if (hanging.getAndIncrement() == 0) {
                try {
                    released.get();
                } catch (InterruptedException timeout) {
                    interrupted.complete(null);
                    throw timeout;
                }
            }
            received.add(message.text());
        });

        awaitReceived("first", "second");
        assertThat(interrupted).succeedsWithin(SOON);
    }

    @Test
    void goodMessagesPassManyPoisonMessagesWhoseRootCauseIsShown() throws Exception {
        for (int key = 0; key < 130; key++) {
            outbox.send("mails", "key " + key, "poison");
        }
        outbox.send("mails", "good", "first");
        outbox.send("mails", "good", "second");
        deliver(this::receive);

        awaitReceived("first", "second");
        awaitFailure("not sent: java.net.UnknownHostException: mail.invalid");
    }

    @Test
    @Tag("release")
    void aTopicWhoseCallsAllHangTakesFewThreadsAndLetsOthersPass() throws Exception {
        for (int key = 0; key < 600; key++) { // more than one batch
            outbox.send("partner", "key " + key, "hangs");
        }
        outbox.send("mails", "a", "first");
        deliver(this::receive);
        awaitReceived("first");

        await().atMost(Duration.ofMinutes(2)).until(() -> !delivery.health().isHealthy());
        assertThat(delivery.health().fault()).contains("has not answered", "to partner with key key 0");
        assertThat(hanging).hasValue(8);
        outbox.send("mails", "a", "second");
        awaitReceived("first", "second");
    }

    @Test
    void aMessageWhoseCallsIgnoreTheirTimeoutTakesFewThreads() throws Exception {
        outbox.send("partner", "a", "hangs");
        deliver(Duration.ofMillis(100), this::receive);

        awaitFailure("have never returned");
        assertThat(hanging).hasValue(3);
    }

    @Test
    void nothingIsDeliveredFromATableWhoseRowsCanNotBeRemoved() throws Exception {
        outbox.send("mails", null, "hello");
        try (Statement statement = open.createStatement()) {
            statement.execute("CREATE USER reader PASSWORD ''; GRANT SELECT ON PUBLIC.NEMCON_OUTBOX TO reader");
        }
        database.setUser("reader");
        deliver(this::receive);

        await().atMost(SOON).until(() -> !delivery.health().isHealthy());
        assertThat(received).isEmpty();
    }
}
