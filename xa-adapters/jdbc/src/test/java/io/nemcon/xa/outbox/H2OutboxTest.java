package io.nemcon.xa.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.agent.outbox.OutboxDelivery;
import io.nemcon.agent.outbox.OutboxSettings;
import io.nemcon.agent.outbox.OutboxTarget;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class H2OutboxTest extends OutboxConformance {

    private final CompletableFuture<String> mailed = new CompletableFuture<>();

    private void mail(String id, String text) {
        mailed.complete(id + " " + text);
    }

    /** As docs/guides/outbox.md has it. */
    @Test
    void anyFunctionCanBeTheTarget() throws Exception {
        try (OutboxDelivery delivery =
                OutboxDelivery.start(nemcon, "orders", orders, message -> mail(message.id(), message.text()))) {
            String id = outbox.alsoWithoutTransaction().send("mails", null, "hello");

            assertThat(mailed.get(1, TimeUnit.MINUTES)).isEqualTo(id + " hello");
            assertThat(delivery.health().isHealthy()).isTrue();
        }
    }

    /** As docs/guides/outbox.md has it. */
    @Test
    void aMessageOfAnotherKeyPassesAReminderForTomorrow() throws Exception {
        OutboxTarget target = message -> mail(message.id(), message.text());
        String text = "please rate your order";
        nemcon.userTransaction().begin();
        nemcon.outbox(orders)
                .notBefore(Instant.now().plus(Duration.ofHours(24)))
                .send("reminders", "order-17", text);
        String id = outbox.send("reminders", "order-18", "hello");
        nemcon.userTransaction().commit();

        OutboxDelivery delivery = OutboxDelivery.start(
                nemcon, "orders", orders, target, OutboxSettings.defaults().concurrency(32));
        try (delivery) {
            assertThat(mailed.get(1, TimeUnit.MINUTES)).isEqualTo(id + " hello");
        }

        assertThat(count()).isOne();
    }

    /** Else all of them would come again if the process died. */
    @Test
    void whatHasArrivedIsRemovedWhileASlowReceiverGetsTheRest() throws Exception {
        outbox.alsoWithoutTransaction().send("mails", null, "first");
        outbox.alsoWithoutTransaction().send("mails", null, "second");
        List<Long> waiting = new CopyOnWriteArrayList<>();
        try (OutboxDelivery delivery = OutboxDelivery.start(nemcon, "orders", orders, message -> {
            waiting.add(count());
            Thread.sleep(message.text().equals("first") ? 600 : 0);
        })) {
            await().atMost(SOON).until(() -> waiting.size() == 2);
            assertThat(delivery.health().fault()).isEmpty();
        }

        assertThat(waiting).isEqualTo(List.of(2L, 1L));
    }

    @Test
    void aReceiverThatLacksAClassDoesNotEndTheDelivery() throws Exception {
        outbox.alsoWithoutTransaction().send("broken", null, "hello");
        String id = outbox.alsoWithoutTransaction().send("mails", null, "hello");
        try (OutboxDelivery delivery = OutboxDelivery.start(nemcon, "orders", orders, message -> {
            if (message.topic().equals("broken")) {
                throw new NoClassDefFoundError("mail/Sender");
            }
            mail(message.id(), message.text());
        })) {
            assertThat(mailed.get(1, TimeUnit.MINUTES)).isEqualTo(id + " hello");
            assertThat(delivery.health().delivered()).isLessThan(2);
        }
    }

    private long count() throws SQLException {
        try (Connection connection = orders.getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT COUNT(*) FROM " + table())) {
            rows.next();
            return rows.getLong(1);
        }
    }

    @Override
    protected String emptyDatabase() throws Exception {
        String url = "jdbc:h2:mem:outbox;DB_CLOSE_DELAY=-1";
        execute(url, "DROP ALL OBJECTS");
        return url;
    }

    @Override
    protected String table() {
        return "PUBLIC.NEMCON_OUTBOX";
    }
}
