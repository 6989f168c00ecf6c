package io.nemcon.springkafka;

import static io.nemcon.fixtures.database.PlainSql.execute;
import static io.nemcon.springkafka.Servers.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.agent.outbox.OutboxDelivery;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.kafka.KafkaOffsets;
import io.nemcon.kafka.KafkaOutbox;
import io.nemcon.kafka.KafkaTarget;
import io.nemcon.xa.NemconDataSource;
import jakarta.transaction.UserTransaction;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.support.AmqpHeaders;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;

/** The code that the manual shows for Kafka and for the inbox, as it is written there. */
class ManualExamplesIT {

    @EnableAutoConfiguration
    static class Application {

        @Autowired
        private JdbcTemplate jdbc;

        @Autowired
        private KafkaTemplate<String, String> kafka;

        @Autowired
        private Nemcon nemcon;

        @Autowired
        private DataSource dataSource;

        @KafkaListener(topics = "orders", groupId = "billing")
        @Transactional
        void bill(String order) {
            jdbc.update("INSERT INTO invoice (order_id) VALUES (?)", order);
            kafka.send("invoices", order, "billed");
        }

        @RabbitListener(queues = "orders")
        @Transactional(rollbackFor = SQLException.class)
        void receive(String order, @Header(AmqpHeaders.MESSAGE_ID) String id) throws SQLException {
            if (nemcon.inbox(dataSource).isNew(id)) {
                jdbc.update("INSERT INTO invoice (order_id) VALUES (?)", order);
            }
        }

        @PostMapping("/payments")
        @Transactional(rollbackFor = SQLException.class)
        void pay(@RequestHeader("Idempotency-Key") String key, @RequestParam int amount) throws SQLException {
            if (nemcon.inbox(dataSource).receiver("payments").isNew(key)) {
                jdbc.update("INSERT INTO payment (amount) VALUES (?)", amount);
            }
        }
    }

    private static Servers servers;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        servers = new Servers(folder, 1);
        servers.create(1, "orders", "items", "invoices");
        execute(
                servers.postgres.admin(),
                "CREATE TABLE invoice (order_id text)",
                "CREATE TABLE payment (amount int)",
                "CREATE DATABASE plain");
    }

    @AfterAll
    static void stop() {
        servers.close();
    }

    private static void awaitInvoice(String key) {
        eventually()
                .until(() -> servers.recordsIn("invoices").stream()
                        .anyMatch(record -> record.key().equals(key)));
    }

    /** The test calls the methods for RabbitMQ and HTTP itself, twice with the same id. */
    @Test
    void springMethodsHaveOneEffectForEachMessage() throws Exception {
        String[] arguments = Stream.concat(servers.arguments().stream(), Stream.of("--nemcon.in-memory=true"))
                .toArray(String[]::new);
        try (var context = SpringApplication.run(Application.class, arguments)) {
            servers.send("orders", "key", "from Kafka");
            for (int i = 0; i < 2; i++) {
                context.getBean(Application.class).receive("from RabbitMQ", "id");
                context.getBean(Application.class).pay("id", 7);
            }
            awaitInvoice("from Kafka");
        }

        assertThat(PlainSql.texts(
                        servers.postgres.admin(),
                        "SELECT order_id FROM invoice UNION ALL SELECT amount::text FROM payment"))
                .containsExactlyInAnyOrder("from Kafka", "from RabbitMQ", "7");
    }

    @Test
    void plainJavaConsumesWritesAndProduces() throws Exception {
        String brokers = servers.kafka.address();
        Map<String, Object> producerSettings = Map.of(
                "bootstrap.servers",
                brokers,
                "key.serializer",
                StringSerializer.class,
                "value.serializer",
                StringSerializer.class);
        Map<String, Object> consumerSettings = new HashMap<>(KafkaOffsets.requiredSettings());
        consumerSettings.putAll(
                Map.of("bootstrap.servers", brokers, "group.id", "plain", "auto.offset.reset", "earliest"));
        servers.send("items", "from plain Java", "42");
        try (Nemcon nemcon = Nemcon.open(NemconConfig.inMemory());
                NemconDataSource orders = NemconDataSource.builder(nemcon, "orders")
                        .url(servers.postgres.url(PostgresServer.SUPERUSER, "plain"))
                        .build();
                Consumer<String, String> consumer =
                        new KafkaConsumer<>(consumerSettings, new StringDeserializer(), new StringDeserializer())) {
            execute(orders, "CREATE TABLE item_ordered (item int)");
            UserTransaction tx = nemcon.userTransaction();
            consumer.subscribe(List.of("items"));
            eventually().until(() -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
            consumer.seekToBeginning(consumer.assignment());
            // The example polls only once, which may be too early on a busy machine.
            eventually().until(() -> {
                OutboxDelivery delivery = OutboxDelivery.start(
                        nemcon, "orders", orders, KafkaTarget.exactlyOnce(Map.of("bootstrap.servers", brokers)));
                Producer<String, String> producer = KafkaOutbox.producer(nemcon, orders, producerSettings);
                KafkaOffsets offsets = KafkaOffsets.of(nemcon, orders, consumer, consumerSettings);

                for (ConsumerRecord<String, String> record :
                        offsets.unprocessed(consumer.poll(Duration.ofSeconds(1)))) {
                    tx.begin();
                    execute(orders, "INSERT INTO item_ordered(item) VALUES (42)");
                    producer.send(new ProducerRecord<>("invoices", record.key(), "billed"));
                    offsets.store(List.of(record));
                    tx.commit();
                }
                consumer.commitSync();

                try (delivery;
                        producer) {
                    boolean isProcessed = !PlainSql.texts(orders, "SELECT item FROM item_ordered")
                            .isEmpty();
                    if (isProcessed) {
                        awaitInvoice("from plain Java");
                    }
                    return isProcessed;
                }
            });

            assertThat(PlainSql.texts(orders, "SELECT item FROM item_ordered")).containsExactly("42");
        }
    }
}
