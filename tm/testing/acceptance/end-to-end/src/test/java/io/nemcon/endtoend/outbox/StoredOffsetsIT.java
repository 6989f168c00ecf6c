package io.nemcon.endtoend.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.agent.outbox.OutboxDelivery;
import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.kafka.KafkaOffsets;
import io.nemcon.kafka.KafkaOutbox;
import io.nemcon.kafka.KafkaTarget;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.undo.Undo;
import jakarta.transaction.UserTransaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plain Java consumes, writes and produces once, on every database and in every mode. */
class StoredOffsetsIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int RECORDS = 30;
    private static final Teardown OF_CLASS = new Teardown();
    private static final Map<DatabaseKind, BankServer> SERVERS = new EnumMap<>(DatabaseKind.class);

    @TempDir
    static Path folder;

    private static KafkaBroker broker;

    private final Teardown teardown = new Teardown();

    @BeforeAll
    static void start() throws Exception {
        broker = OF_CLASS.add(KafkaBroker.start(folder));
        for (DatabaseKind kind : DatabaseKind.values()) {
            SERVERS.put(kind, OF_CLASS.add(kind.start("orders-" + kind.ordinal(), folder, 20)));
        }
    }

    @AfterEach
    void closeClients() {
        teardown.close();
    }

    @AfterAll
    static void stop() {
        OF_CLASS.close();
    }

    private Producer<String, String> producer(Nemcon nemcon, NemconDataSource orders) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", broker.address(),
                "key.serializer", StringSerializer.class,
                "value.serializer", StringSerializer.class);
        return teardown.add(KafkaOutbox.<String, String>producer(nemcon, orders, settings));
    }

    private void deliver(Nemcon nemcon, NemconDataSource orders) {
        teardown.add(OutboxDelivery.start(
                nemcon, "orders", orders, KafkaTarget.exactlyOnce(Map.of("bootstrap.servers", broker.address()))));
    }

    /** Two consumers both believe that they have the partition. They read again, roll back and overtake each other at random. */
    @ParameterizedTest
    @CsvSource({
        "POSTGRESQL, TWO_PHASE",
        "POSTGRESQL, LOCAL",
        "POSTGRESQL, UNDO",
        "MARIADB, TWO_PHASE",
        "MARIADB, LOCAL",
        "MARIADB, UNDO",
        "MYSQL, TWO_PHASE",
        "MYSQL, LOCAL",
        ", TWO_PHASE",
        ", LOCAL",
        ", UNDO"
    })
    void eachRecordHasOneRowAndOneMessage(DatabaseKind kind, Mode mode) throws Exception {
        String name = (kind == null ? "h2" : kind.name()) + "_" + mode;
        BankLogin login = kind == null
                ? new BankLogin("orders", "jdbc:h2:" + folder.resolve(name) + ";WRITE_DELAY=0", "sa", "")
                : SERVERS.get(kind).login("app").named("orders");
        Path ledger = folder.resolve("ledger-" + (kind == null ? name : kind));
        try (Nemcon first = Nemcon.open(NemconConfig.embedded(ledger));
                NemconDataSource plain =
                        login.dataSource(first).mode(Mode.LOCAL).build()) {
            PlainSql.execute(plain, "create table done_" + name + " (id int primary key)");
            KafkaOffsets.prepare(first, plain);
        }
        if (mode == Mode.UNDO) {
            Undo.in(login.url(), login.user(), login.password()).installAll();
        }
        Nemcon nemcon = teardown.add(Nemcon.open(NemconConfig.embedded(ledger).name(name)));
        NemconDataSource orders =
                teardown.add(login.dataSource(nemcon).mode(mode).build());
        Producer<String, String> producer = producer(nemcon, orders);
        deliver(nemcon, orders);
        IntStream.range(0, RECORDS).forEach(id -> producer.send(new ProducerRecord<>(name, 0, "key", "" + id)));
        producer.flush();
        List<Reader> readers = List.of(new Reader(nemcon, orders, name), new Reader(nemcon, orders, name));
        UserTransaction tx = nemcon.userTransaction();
        Random random = new Random(name.hashCode());

        while (PlainSql.number(orders, "select count(*) from done_" + name) < RECORDS) {
            Reader reader = readers.get(random.nextInt(2));
            List<ConsumerRecord<String, String>> batch = reader.next(random);
            tx.begin();
            try {
                reader.offsets.store(batch);
            } catch (KafkaOffsets.Overtaken overtaken) {
                tx.rollback();
                reader.rewind();
                continue;
            }
            for (ConsumerRecord<String, String> record : batch) {
                PlainSql.execute(orders, "insert into done_" + name + " values (" + record.value() + ")");
                producer.send(new ProducerRecord<>(name + "-out", record.key(), record.value()));
            }
            if (random.nextInt(4) == 0) {
                tx.rollback();
                reader.rewind();
            } else {
                tx.commit();
            }
        }

        List<String> expected =
                IntStream.range(0, RECORDS).mapToObj(String::valueOf).toList();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(broker.received(name + "-out"))
                        .extracting(ConsumerRecord::value)
                        .isEqualTo(expected));
    }

    private final class Reader {

        private final Consumer<String, String> consumer;
        private final KafkaOffsets offsets;
        private final List<ConsumerRecord<String, String>> all = new ArrayList<>();
        private int position;

        Reader(Nemcon nemcon, NemconDataSource orders, String topic) {
            Map<String, Object> settings = new HashMap<>(KafkaOffsets.requiredSettings());
            settings.putAll(Map.of(
                    "bootstrap.servers", broker.address(), "group.id", "billing", "auto.offset.reset", "earliest"));
            consumer = teardown.add(new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer()));
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            offsets = KafkaOffsets.of(nemcon, orders, consumer, settings);
            await().pollInSameThread().atMost(TIMEOUT).until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(all::add);
                return all.size() == RECORDS;
            });
        }

        List<ConsumerRecord<String, String>> next(Random random) throws Exception {
            int from = position;
            position = Math.min(RECORDS, from + 1 + random.nextInt(6));
            return offsets.unprocessed(all.subList(from, position));
        }

        void rewind() {
            position = 0;
        }
    }

    @Test
    void aMessageWaitsUntilTheOtherDatabasesHaveCommitted() throws Exception {
        BankServer stockServer = teardown.add(DatabaseKind.POSTGRESQL.start("stock", folder, 20));
        BankServer ordersServer = teardown.add(DatabaseKind.POSTGRESQL.start("orders", folder, 20));
        FaultProxy proxy = teardown.add(FaultProxy.start(stockServer.port()));
        Nemcon nemcon =
                teardown.add(Nemcon.open(NemconConfig.inMemory().name("two").decidedBy(DecidedBy.GROUP)));
        NemconDataSource orders =
                teardown.add(ordersServer.login("app").dataSource(nemcon).build());
        NemconDataSource stock = teardown.add(
                stockServer.login("app", proxy.port()).dataSource(nemcon).build());
        PlainSql.execute(stock, "create table item (id int)");
        Producer<String, String> producer = producer(nemcon, orders);
        deliver(nemcon, orders);
        KafkaOffsets.prepare(nemcon, orders);
        proxy.strike("COMMIT PREPARED", FaultProxy.Fault.DELAY);

        CompletableFuture<?> committed = CompletableFuture.runAsync(() -> {
            try {
                nemcon.userTransaction().begin();
                producer.send(new ProducerRecord<>("following", "first", "after both"));
                PlainSql.execute(stock, "insert into item values (1)");
                nemcon.userTransaction().commit();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        });
        await().atMost(TIMEOUT)
                .until(() -> PlainSql.number(orders, "select count(*) from nemcon_messages.nemcon_outbox") == 1);
        nemcon.outbox(orders).alsoWithoutTransaction().send("following", "second", "meanwhile");

        await().atMost(TIMEOUT).until(() -> !broker.received("following").isEmpty());
        assertThat(broker.received("following"))
                .extracting(ConsumerRecord::value)
                .containsExactly("meanwhile");
        proxy.deliverHeld();
        committed.get();
        await().atMost(TIMEOUT)
                .until(() -> PlainSql.number(orders, "select count(retry_at) from nemcon_messages.nemcon_outbox") == 0);
        await().atMost(TIMEOUT).until(() -> broker.received("following").size() == 2);
    }

    @Test
    void aConsumerThatCommitsByItselfIsRefused() {
        Nemcon nemcon = teardown.add(Nemcon.open(NemconConfig.inMemory()));
        Map<String, Object> settings = Map.of("isolation.level", "read_committed");

        assertThatThrownBy(() -> KafkaOffsets.of(nemcon, null, null, settings))
                .hasMessageContaining("enable.auto.commit=false");
    }
}
