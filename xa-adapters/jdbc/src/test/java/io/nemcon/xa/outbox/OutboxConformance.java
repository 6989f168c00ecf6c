package io.nemcon.xa.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.mock;

import io.nemcon.agent.outbox.OutboxDelivery;
import io.nemcon.agent.outbox.OutboxMessage;
import io.nemcon.agent.outbox.OutboxSettings;
import io.nemcon.agent.outbox.OutboxTarget;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.outbox.Inbox;
import io.nemcon.client.outbox.Outbox;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Transaction;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Promises of an outbox, on a real database and with a receiver in this process. */
abstract class OutboxConformance {

    protected static final Duration SOON = Duration.ofSeconds(30);

    private final List<OutboxMessage> received = new CopyOnWriteArrayList<>();

    /** Bodies that the receiver does not accept. */
    private final Set<String> refused = ConcurrentHashMap.newKeySet();

    protected Nemcon nemcon;
    protected NemconDataSource orders;
    protected Outbox outbox;
    private OutboxDelivery delivery;
    private String url;

    /** The URL of an empty database. */
    protected abstract String emptyDatabase() throws Exception;

    protected NemconDataSourceBuilder configured(NemconDataSourceBuilder builder) {
        return builder;
    }

    protected abstract String table();

    @BeforeEach
    void open() throws Exception {
        url = emptyDatabase();
        nemcon = Nemcon.open(NemconConfig.inMemory());
        orders = configured(NemconDataSource.builder(nemcon, "orders").url(url)).build();
        outbox = nemcon.outbox(orders);
    }

    @AfterEach
    void close() {
        if (delivery != null) {
            delivery.close();
        }
        orders.close();
        nemcon.close();
    }

    private void deliver() {
        delivery = OutboxDelivery.start(nemcon, "orders", orders, this::receive);
    }

    private void receive(OutboxMessage message) throws IOException {
        if (refused.contains(message.text())) {
            throw new IOException("no room for " + message.text());
        }
        received.add(message);
    }

    private void committed(String... messages) throws Exception {
        nemcon.userTransaction().begin();
        for (String one : messages) {
            outbox.send("orders", one.substring(0, 1), one);
        }
        nemcon.userTransaction().commit();
    }

    private List<String> texts() {
        return received.stream().map(OutboxMessage::text).toList();
    }

    private void awaitTexts(String... texts) {
        await().atMost(SOON).untilAsserted(() -> assertThat(texts()).contains(texts));
    }

    private String ask(String question) throws SQLException {
        try (Connection connection = orders.getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(question)) {
            rows.next();
            return rows.getString(1);
        }
    }

    @Test
    void whatIsCommittedArrivesInOrderAndWhatIsRolledBackNever() throws Exception {
        deliver();
        List<String> sent = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            String first = "a" + i;
            String second = "a" + i + "b";
            nemcon.userTransaction().begin();
            outbox.send("orders", "a", first);
            outbox.send("orders", "a", second);
            if (i % 3 == 1) {
                nemcon.userTransaction().rollback();
            } else {
                nemcon.userTransaction().commit();
                sent.addAll(List.of(first, second));
            }
        }
        awaitTexts(sent.toArray(String[]::new));

        assertThat(texts()).isEqualTo(sent);
        await().atMost(SOON).until(() -> ask("SELECT COUNT(*) FROM " + table()).equals("0"));
    }

    /** Its number is lower than those of messages that are long delivered and removed. */
    private void dropTable() throws SQLException {
        try (Connection connection = orders.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("drop table " + table());
        }
    }

    /** Whether a failed statement ends its transaction, so that the one that finds no table has to be repeated. */
    protected boolean failsWithItsStatement() {
        return false;
    }

    private void commitIntoNewTable(String message) throws Exception {
        dropTable();
        if (failsWithItsStatement()) {
            assertThatThrownBy(() -> committed(message))
                    .isInstanceOf(RollbackException.class)
                    .hasMessageContaining("repeat the transaction")
                    .cause()
                    .isInstanceOfSatisfying(
                            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("40001"));
        }
        committed(message);
    }

    @Test
    void aTableThatWasDroppedIsCreatedAgain() throws Exception {
        committed("a1");

        commitIntoNewTable("a2");

        deliver();
        awaitTexts("a2");
    }

    @Test
    void aMessageInANewTableIsNotTakenForTheDeliveredOneWithItsNumber() throws Exception {
        committed("a1");
        CompletableFuture<Void> replaced = new CompletableFuture<>();
        delivery = OutboxDelivery.start(nemcon, "orders", orders, message -> {
            received.add(message);
            replaced.join();
        });
        try {
            awaitTexts("a1");
            commitIntoNewTable("a2");
        } finally {
            replaced.complete(null);
        }

        awaitTexts("a2");
    }

    @Test
    void aMessageThatIsCommittedLateIsNotSkipped() throws Exception {
        deliver();
        nemcon.userTransaction().begin();
        outbox.send("orders", "a", "a late");
        Transaction late = nemcon.transactionManager().suspend();
        committed("b1", "a1");
        committed("b2");
        awaitTexts("b1", "a1", "b2");
        assertThat(texts()).doesNotContain("a late");

        nemcon.transactionManager().resume(late);
        nemcon.userTransaction().commit();
        awaitTexts("a late");
        assertThat(received).hasSize(4);
    }

    @Test
    void aRefusedMessageHoldsUpItsOwnKeyAloneAndComesWhenItIsAccepted() throws Exception {
        refused.add("a1");
        committed("a1", "a2", "b1");
        committed("a3", "b2");
        deliver();
        awaitTexts("b1", "b2");
        await().atMost(SOON).until(() -> "no room for a1".equals(ask("SELECT MAX(failure) FROM " + table())));
        assertThat(texts()).isEqualTo(List.of("b1", "b2"));

        refused.clear();
        awaitTexts("a1", "a2", "a3");
        assertThat(texts()).isEqualTo(List.of("b1", "b2", "a1", "a2", "a3"));
    }

    @Test
    void messagesWithoutAnAnswerHoldUpTheirOwnKeysAloneAndAreNotSentTwice() throws Exception {
        nemcon.userTransaction().begin();
        outbox.send("orders", "a", "slow with a key");
        outbox.send("orders", null, "slow without a key");
        nemcon.userTransaction().commit();
        CompletableFuture<Void> answer = new CompletableFuture<>();
        delivery = OutboxDelivery.start(nemcon, "orders", orders, new OutboxTarget() {
            @Override
            public void deliver(OutboxMessage message) {
                received.add(message);
            }

            @Override
            public CompletableFuture<?> begin(OutboxMessage message) {
                deliver(message);
                return message.text().startsWith("slow") ? answer : CompletableFuture.completedFuture(message);
            }
        });
        try {
            awaitTexts("slow with a key", "slow without a key");
            committed("a2", "b1");
            outbox.alsoWithoutTransaction().send("orders", null, "no key");
            outbox.alsoWithoutTransaction().send("mails", "a", "another topic");
            awaitTexts("b1", "no key", "another topic");
            assertThat(texts()).doesNotContain("a2");
        } finally {
            answer.complete(null);
        }

        awaitTexts("a2");
        assertThat(texts()).doesNotHaveDuplicates();
    }

    @Test
    void theReceiverSeesAllThatWasSent() throws Exception {
        nemcon.userTransaction().begin();
        String id = outbox.send("orders", null, null, Map.of("type", "a=b&c", "empty", ""));
        byte[] large = new byte[Outbox.BODY_MAX];
        large[5] = -1;
        String second = outbox.send("orders", "\u00fc\u20ac", large);
        nemcon.userTransaction().commit();
        deliver();
        await().atMost(SOON).until(() -> received.size() == 2);

        OutboxMessage first = received.get(0);
        assertThat(first.id()).isEqualTo(id);
        assertThat(first.key()).isNull();
        assertThat(first.body()).isNull();
        assertThat(first.headers()).isEqualTo(Map.of("type", "a=b&c", "empty", ""));
        assertThat(received.get(1).id()).isEqualTo(second).isGreaterThan(id.substring(0, 8));
        assertThat(received.get(1).key()).isEqualTo("\u00fc\u20ac");
        assertThat(received.get(1).body()).isEqualTo(large);
    }

    @Test
    void onlyACommitSendsAMessageUnlessOneAsksForMore() throws Exception {
        assertThatThrownBy(() -> outbox.send("orders", "a", "a1"))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("alsoWithoutTransaction()");
        outbox.alsoWithoutTransaction().send("orders", "a", "a2");
        deliver();
        awaitTexts("a2");

        nemcon.userTransaction().begin();
        assertThatThrownBy(() -> nemcon.outbox(orders.unwrap(com.zaxxer.hikari.HikariDataSource.class))
                        .send("orders", "a", "a3"))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("takes no part in the transaction");
        assertThatThrownBy(() -> outbox.send("orders", "a", new byte[Outbox.BODY_MAX + 1]))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("bodyMax");
        assertThatThrownBy(() -> outbox.send("orders", "a", new byte[Outbox.BODY_MAX], Map.of("h", "x".repeat(50_000))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("with its key and headers");
        nemcon.userTransaction().rollback();
        assertThat(texts()).isEqualTo(List.of("a2"));
    }

    private void update(String sql) throws SQLException {
        try (Connection connection = orders.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate(sql);
        }
    }

    @Test
    void applicationsThatShareTheTableDeliverOnlyTheirOwnMessagesAlsoWhileOneIsDown() throws Exception {
        List<String> billed = new CopyOnWriteArrayList<>();
        try (Nemcon other = Nemcon.open(NemconConfig.inMemory());
                NemconDataSource billing = configured(
                                NemconDataSource.builder(other, "billing").url(url))
                        .build()) {
            OutboxDelivery.start(other, "billing", billing, message -> {}).close();
            other.outbox(billing).alsoWithoutTransaction().send("orders", "a", "invoice");
            update("UPDATE " + table() + " SET failures = 1, retry_at = " + Long.MAX_VALUE);
            other.outbox(billing).alsoWithoutTransaction().send("orders", "b", "reminder");
            refused.add("c1");
            deliver();
            committed("a1", "b1", "c1");
            awaitTexts("a1", "b1");

            update("UPDATE " + table() + " SET failures = 0, retry_at = NULL");
            try (OutboxDelivery ofBilling =
                    OutboxDelivery.start(other, "billing", billing, message -> billed.add(message.text()))) {
                await().atMost(SOON)
                        .until(() -> billed.size() >= 2 && ofBilling.health().active());
            }
        }

        assertThat(billed).containsExactly("invoice", "reminder");
        assertThat(texts()).containsExactly("a1", "b1");
    }

    @Test
    void applicationsWithOneResourceNameDeliverOnlyTheirOwnMessages() throws Exception {
        List<String> paid = new CopyOnWriteArrayList<>();
        try (Nemcon payroll = Nemcon.open(NemconConfig.inMemory().name("payroll"));
                NemconDataSource sameName = configured(
                                NemconDataSource.builder(payroll, "orders").url(url))
                        .build()) {
            deliver();
            payroll.outbox(sameName).alsoWithoutTransaction().send("orders", "a", "before its delivery");
            committed("a1");
            awaitTexts("a1");

            try (OutboxDelivery ofPayroll =
                    OutboxDelivery.start(payroll, "orders", sameName, message -> paid.add(message.text()))) {
                payroll.outbox(sameName).alsoWithoutTransaction().send("orders", "a", "salary");
                committed("a2");
                awaitTexts("a2");
                await().atMost(SOON)
                        .until(() -> paid.size() >= 2 && ofPayroll.health().active());
            }
        }

        assertThat(paid).containsExactly("before its delivery", "salary");
        assertThat(texts()).containsExactly("a1", "a2");
    }

    /** Writes a row with the statement of releases that knew no owners. */
    private void sendAsEarlierRelease(String key, String text) throws SQLException {
        try (Connection connection = orders.getConnection();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO " + table()
                        + " (id, topic, message_key, headers, body, written_at) VALUES (?, 'orders', ?, ?, ?, ?)")) {
            insert.setString(1, UUID.randomUUID().toString());
            insert.setString(2, key);
            insert.setString(3, "owner%3Abilling=&type=old");
            insert.setBytes(4, text.getBytes(StandardCharsets.UTF_8));
            insert.setLong(5, System.currentTimeMillis());
            insert.executeUpdate();
        }
    }

    @Test
    void messagesOfAnEarlierReleaseAndOfAFormerNameKeepTheirPlaceAmongTheOthers() throws Exception {
        outbox.alsoWithoutTransaction().owner("shop").send("orders", "a", "a1");
        sendAsEarlierRelease("a", "a2");
        committed("a3");
        sendAsEarlierRelease("a", "a4");
        outbox.alsoWithoutTransaction().owner("orders").send("orders", "a", "a5"); // names no application
        delivery = OutboxDelivery.start(
                nemcon,
                "orders",
                orders,
                this::receive,
                OutboxSettings.defaults().otherOwners(List.of("shop")));
        awaitTexts("a5");

        assertThat(texts()).containsExactly("a1", "a2", "a3", "a4", "a5");
        assertThat(received.get(0).headers()).isEmpty();
        assertThat(received.get(2).headers()).isEmpty();
        assertThat(received.get(1).headers()).isEqualTo(Map.of("owner:billing", "", "type", "old"));
    }

    @Test
    void messagesOfAnOwnerWithoutADeliveryAreReportedAndNotDelivered() throws Exception {
        outbox.alsoWithoutTransaction().owner("shop@orders").send("orders", "a", "left behind");
        update("UPDATE " + table() + " SET written_at = written_at - 3600000");
        committed("a1");
        deliver();

        await().atMost(SOON).until(() -> !delivery.health().isHealthy());
        assertThat(delivery.health().fault())
                .contains("1 message of the owner shop@orders", "move --from shop@orders --to OWNER");
        assertThat(delivery.health().waiting()).isZero();
        assertThat(texts()).containsExactly("a1");
    }

    @Test
    void asManyKeysAsTheConcurrencyAllowsAreDeliveredAtOnceAndEachInOrder() throws Exception {
        int concurrency = 12;
        List<String> keys =
                "abcdefghijklmnopqrst".chars().mapToObj(Character::toString).toList();
        committed(keys.stream()
                .flatMap(key -> IntStream.range(0, 5).mapToObj(i -> key + i))
                .toArray(String[]::new));
        CountDownLatch together = new CountDownLatch(concurrency);
        Set<String> keysInCalls = ConcurrentHashMap.newKeySet();
        AtomicInteger violations = new AtomicInteger();
        OutboxTarget target = message -> {
            if (!keysInCalls.add(message.key()) || keysInCalls.size() > concurrency) {
                violations.incrementAndGet();
            }
            together.countDown();
            together.await();
            received.add(message);
            keysInCalls.remove(message.key());
        };
        delivery = OutboxDelivery.start(
                nemcon, "orders", orders, target, OutboxSettings.defaults().concurrency(concurrency));
        await().atMost(SOON).until(() -> received.size() >= 5 * keys.size());

        assertThat(violations).hasValue(0);
        for (String key : keys) {
            assertThat(texts().stream().filter(text -> text.startsWith(key)))
                    .containsExactly(key + 0, key + 1, key + 2, key + 3, key + 4);
        }
    }

    @Test
    void aScheduledMessageHoldsUpOnlyTheLaterOnesOfItsKeyAndIsNoBacklog() throws Exception {
        Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
        committed("a1");
        outbox.alsoWithoutTransaction().notBefore(tomorrow).send("orders", "a", "a2");
        committed("a3");
        outbox.alsoWithoutTransaction().notBefore(Instant.MIN).send("orders", "b", "b1");
        deliver();
        awaitTexts("a1", "b1");
        await().atMost(SOON).until(() -> delivery.health().active());

        assertThat(texts()).containsExactly("a1", "b1");
        assertThat(delivery.health().waiting()).isZero();
        assertThat(delivery.health().fault()).isEmpty();

        update("UPDATE " + table() + " SET retry_at = retry_at - "
                + Duration.ofDays(1).toMillis());
        awaitTexts("a3");
        assertThat(texts()).containsExactly("a1", "b1", "a2", "a3");
        assertThat(received.get(2).writtenAt()).isBefore(tomorrow.minus(Duration.ofHours(1)));
    }

    @Test
    void aRollbackToASavepointTakesBackOnlyTheMessagesAfterIt() throws Exception {
        committed("the table");
        deliver();
        nemcon.userTransaction().begin();
        outbox.send("orders", "a", "before");
        try (Connection connection = orders.getConnection()) {
            Savepoint savepoint = connection.setSavepoint();
            outbox.send("orders", "a", "taken back");
            connection.rollback(savepoint);
        }
        outbox.send("orders", "a", "after");
        nemcon.userTransaction().commit();

        awaitTexts("after");
        assertThat(texts()).containsExactlyInAnyOrder("the table", "before", "after");
    }

    @Test
    void aSenderChoosesAnIdAndMayUseItsBytesAgain() throws Exception {
        byte[] body = {'1'};
        deliver();
        nemcon.userTransaction().begin();
        outbox.id("invoice-17").send("orders", "a", body);
        body[0] = '2';
        nemcon.userTransaction().commit();

        awaitTexts("1");
        assertThat(received.getFirst().id()).isEqualTo("invoice-17");
        assertThatThrownBy(() -> outbox.id("x".repeat(Outbox.ID_MAX + 1))).hasMessageContaining("ID_MAX");
    }

    private boolean isNew(Inbox inbox, String id, boolean commits) throws Exception {
        nemcon.userTransaction().begin();
        boolean isNew = inbox.isNew(id);
        if (commits) {
            nemcon.userTransaction().commit();
        } else {
            nemcon.userTransaction().rollback();
        }
        return isNew;
    }

    @Test
    void anIdIsNewUntilATransactionOfItsReceiverHasCommittedIt() throws Exception {
        Random random = new Random(7);
        List<String> ids = List.of("a", "A", "a ", "ä", "'; --", "\u20ac".repeat(Inbox.NAME_MAX));
        Set<String> recorded = new HashSet<>();
        for (int i = 0; i < 60; i++) {
            String receiver = random.nextBoolean() ? "billing" : "shipping";
            String id = ids.get(random.nextInt(ids.size()));
            boolean commits = random.nextBoolean();

            assertThat(isNew(nemcon.inbox(orders).receiver(receiver), id, commits))
                    .as("%s in %s", id, receiver)
                    .isEqualTo(!recorded.contains(receiver + id));
            if (commits) {
                recorded.add(receiver + id);
            }
        }
        assertThatThrownBy(() -> nemcon.inbox(orders).isNew("a")).hasMessageContaining("this thread has none");
    }

    @Test
    void ofConcurrentArrivalsOneIsNew() throws Exception {
        isNew(nemcon.inbox(orders), "the table", true);
        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            List<Callable<Boolean>> arrivals = IntStream.range(0, 40)
                    .<Callable<Boolean>>mapToObj(i -> () -> isNew(nemcon.inbox(orders), "id-" + i / 4, true))
                    .toList();

            assertThat(threads.invokeAll(arrivals))
                    .filteredOn(Future::resultNow)
                    .hasSize(10);
        }
    }

    @Test
    void expiredIdsArePurgedAndOthersStay() throws Exception {
        isNew(nemcon.inbox(orders), "kept", true);
        isNew(nemcon.inbox(orders).retention(Duration.ofMillis(1)), "expired", true);
        String inbox = table().replace("outbox", "inbox").replace("OUTBOX", "INBOX");

        await().pollInSameThread().atMost(SOON).untilAsserted(() -> {
            isNew(
                    nemcon.inbox(mock(DataSource.class, delegatesTo(orders))),
                    "kept",
                    true); // Each data source has its own turn.
            assertThat(PlainSql.number(orders, "select count(*) from " + inbox)).isOne();
        });
        assertThat(isNew(nemcon.inbox(orders), "kept", true)).isFalse();
    }

    protected static void execute(String url, String... statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }
}
