package io.nemcon.springkafka;

import static io.nemcon.springkafka.Servers.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.fixtures.database.PlainSql;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.transaction.support.TransactionTemplate;

/** With one property, unchanged listeners and templates commit together with the database. */
class ExactlyOnceIT {

    private static Servers servers;
    private static ConfigurableApplicationContext application;
    private static KafkaTemplate<String, String> template;
    private static TransactionTemplate transactions;

    @BeforeAll
    @SuppressWarnings("unchecked")
    static void start(@TempDir Path folder) throws Exception {
        servers = new Servers(folder, 1);
        servers.create(
                1,
                Stream.concat(Listeners.IDS.stream(), Stream.of("retrying", "postponed"))
                        .flatMap(id -> Stream.of(id, id + "-out", id + "-dead"))
                        .toArray(String[]::new));
        application = run(Listeners.class, "--spring.kafka.consumer.enable-auto-commit=true");
        template = application.getBean(KafkaTemplate.class);
        transactions = application.getBean(TransactionTemplate.class);
    }

    private static ConfigurableApplicationContext run(Class<?> source, String... more) {
        return SpringApplication.run(
                source,
                Stream.of(servers.arguments(), List.of("--nemcon.in-memory=true"), List.of(more))
                        .flatMap(List::stream)
                        .toArray(String[]::new));
    }

    @AfterAll
    static void stop() {
        try (Servers _ = servers) {
            application.close();
        }
    }

    private static long committedOffsetOf(String id) throws Exception {
        OffsetAndMetadata committed = servers.admin
                .listConsumerGroupOffsets(id)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(new TopicPartition(id, 0));
        return committed == null ? 0 : committed.offset();
    }

    private static void awaitNoLag(String id) throws Exception {
        long end = servers.recordsIn(id).getLast().offset() + 1;
        eventually().until(() -> committedOffsetOf(id) == end);
    }

    private interface Step {
        void run() throws Exception;
    }

    private static void whileStopped(String id, Step step) throws Exception {
        MessageListenerContainer container =
                application.getBean(KafkaListenerEndpointRegistry.class).getListenerContainer(id);
        CountDownLatch stopped = new CountDownLatch(1);
        container.stop(stopped::countDown);
        stopped.await();
        step.run();
        container.start();
    }

    /** Lets Kafka deliver all records again, as after a crash before any of its offsets was committed. */
    private static void rewind(String id) throws Exception {
        eventually().ignoreExceptions().until(() -> {
            servers.admin
                    .alterConsumerGroupOffsets(id, Map.of(new TopicPartition(id, 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
            return true;
        });
    }

    private static List<String> words(String text) {
        return text == null ? List.of() : List.of(text.split(" "));
    }

    /** The inputs come as one batch, and later all of them come again, together with a new one. */
    @ParameterizedTest
    @CsvSource({
        "single, a invalid b, a b, invalid",
        "batch, a b invalid c, a b c, invalid",
        "whole, a invalid b, , a invalid b",
        "catching, a invalid b, a failed b, ",
        "catchingBatch, a invalid b, a failed b, ",
        "manual, a later b, a later b, ",
        "manualBatch, a later b, a later b, ",
        "seeking, a later b, a later b, "
    })
    void eachRecordIsProcessedOrGivenUpOnce(String id, String inputs, String processed, String dead) throws Exception {
        whileStopped(id, () -> servers.send(id, "key", inputs.split(" ")));
        awaitNoLag(id);

        whileStopped(id, () -> {
            rewind(id);
            servers.send(id, "key", "new");
        });

        awaitNoLag(id);
        List<String> expected =
                Stream.concat(words(processed).stream(), Stream.of("new")).toList();
        assertThat(servers.rowsOf(id)).isEqualTo(expected);
        eventually()
                .untilAsserted(() -> assertThat(servers.valuesIn(id + "-out")).isEqualTo(expected));
        assertThat(servers.valuesIn(id + "-dead")).isEqualTo(words(dead));
    }

    @Test
    void aRecordGoesThroughItsRetryTopicsOnce() throws Exception {
        servers.send("retrying", "key", "later", "invalid");
        eventually().until(() -> servers.rowsOf("retrying").size() == 2);

        whileStopped("retrying", () -> {
            rewind("retrying");
            servers.send("retrying", "key", "new");
        });

        eventually()
                .untilAsserted(() ->
                        assertThat(servers.valuesIn("retrying-out")).containsExactly("later", "dead invalid", "new"));
        assertThat(servers.rowsOf("retrying")).containsExactly("later", "dead invalid", "new");
        assertThat(servers.valuesIn("retrying-retry")).containsExactly("later", "invalid");
        assertThat(servers.valuesIn("retrying-dlt")).containsExactly("invalid");
    }

    @Test
    void aMethodKeepsItsIsolationAndANewTopicOrALoweredOffsetIsProcessedAgain() throws Exception {
        servers.send("strict", "key", "first", "second");
        awaitNoLag("strict");
        assertThat(servers.rowsOf("strict")).containsExactly("serializable", "serializable");

        whileStopped("strict", () -> {
            PlainSql.execute(
                    servers.postgres.admin(),
                    "update nemcon_messages.nemcon_consumed set next_offset = 1 where topic = 'strict'");
            rewind("strict");
        });
        awaitNoLag("strict");
        assertThat(servers.rowsOf("strict")).hasSize(3);

        whileStopped("strict", () -> {
            servers.admin.deleteTopics(List.of("strict")).all().get();
            eventually().ignoreExceptions().until(() -> {
                servers.create(1, "strict");
                return true;
            });
            template.send("strict", 0, "key", "of the new topic").join();
        });
        eventually().until(() -> servers.rowsOf("strict").size() == 4);
    }

    @Test
    void aListenerThatUsesNoDatabaseCanReadItsRecordsAgain() throws Exception {
        servers.send("cache", "key", "price");
        awaitNoLag("cache");

        whileStopped("cache", () -> rewind("cache"));

        eventually()
                .untilAsserted(() ->
                        assertThat(application.getBean(Listeners.class).cached).containsExactly("price", "price"));
    }

    @Test
    @SuppressWarnings("unchecked")
    void aRecordArrivesAsItWasSentAndOnlyIfItsTransactionCommits() throws Exception {
        servers.create(3, "whole-records");
        KafkaTemplate<byte[], byte[]> bytes = new KafkaTemplate<>(
                application.getBean(ProducerFactory.class),
                Map.of("key.serializer", ByteArraySerializer.class, "value.serializer", ByteArraySerializer.class));
        long time = System.currentTimeMillis() - 5_000;
        ProducerRecord<byte[], byte[]> record =
                new ProducerRecord<>("whole-records", 2, time, new byte[] {0, 1}, (byte[]) null);
        record.headers().add("twice", new byte[] {-1, 0}).add("twice", null);

        transactions.executeWithoutResult(status -> {
            template.send("whole-records", 2, "key", "rolled back");
            status.setRollbackOnly();
        });
        assertThat(template.send("whole-records", 2, "key", "direct")
                        .join()
                        .getRecordMetadata()
                        .offset())
                .isZero();
        transactions.executeWithoutResult(_ -> bytes.send(record).join());
        bytes.destroy();

        eventually().until(() -> servers.recordsIn("whole-records").size() == 2);
        ConsumerRecord<String, String> arrived =
                servers.recordsIn("whole-records").getLast();
        assertThat(arrived.key().getBytes(UTF_8)).containsExactly(0, 1);
        assertThat(arrived.value()).isNull();
        assertThat(arrived.partition()).isEqualTo(2);
        assertThat(arrived.timestamp()).isEqualTo(time);
        assertThat(arrived.headers()).extracting(Header::key).containsExactly("twice", "twice", "nemcon-id");
        assertThat(arrived.headers().headers("twice"))
                .extracting(Header::value)
                .containsExactly(new byte[] {-1, 0}, null);
    }

    @Test
    void aRecordThatTheBrokerRefusesBlocksOnlyItsKey() throws Exception {
        servers.admin
                .createTopics(
                        List.of(new NewTopic("small", 1, (short) 1).configs(Map.of("max.message.bytes", "20000"))))
                .all()
                .get();
        List<String> others = IntStream.range(0, 20).mapToObj(String::valueOf).toList();

        transactions.executeWithoutResult(_ -> {
            template.send("small", "blocked", "before");
            others.subList(0, 10).forEach(value -> template.send("small", "free", value));
            template.send("small", "blocked", "x".repeat(30_000));
            template.send("small", "blocked", "behind");
            others.subList(10, 20).forEach(value -> template.send("small", "free", value));
        });

        eventually().until(() -> servers.valuesIn("small").size() == 21);
        assertThat(servers.valuesIn("small")).startsWith("before").containsSequence(others);
        String refused = " from nemcon_messages.nemcon_outbox where failures > 0 and length(body) > 30000";
        assertThat(PlainSql.texts(servers.postgres.admin(), "select failure" + refused))
                .singleElement()
                .asString()
                .contains("larger than the max message size");
        PlainSql.execute(servers.postgres.admin(), "delete" + refused);
        eventually()
                .untilAsserted(
                        () -> assertThat(servers.valuesIn("small")).hasSize(22).endsWith("behind"));
    }

    @EnableAutoConfiguration
    static class Asynchronous {
        @KafkaListener(id = "asynchronous", topics = "cache")
        CompletableFuture<Void> listen(String input) {
            return CompletableFuture.completedFuture(null);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--spring.kafka.producer.transaction-id-prefix=tx-, Remove spring.kafka.producer.transaction-id-prefix",
        "--nemcon.kafka.database=stock, none is named stock",
        "--nemcon.kafka.except=other, add its id to nemcon.kafka.except"
    })
    void whatCannotKeepThePromiseIsRefusedAtTheStart(String argument, String message) {
        assertThatThrownBy(() -> runBeside(argument)).hasStackTraceContaining(message);
    }

    @Test
    void aListenerCanBeLeftAsItIs() throws Exception {
        try (ConfigurableApplicationContext other = runBeside("--nemcon.kafka.except=asynchronous")) {
            assertThat(other.getBean(KafkaListenerEndpointRegistry.class).getListenerContainerIds())
                    .containsExactly("asynchronous");
        }
    }

    private static ConfigurableApplicationContext runBeside(String argument) throws Exception {
        String database = "other" + Integer.toUnsignedString(argument.hashCode());
        PlainSql.execute(servers.postgres.admin(), "create database " + database);
        return SpringApplication.run(
                Asynchronous.class,
                Stream.concat(
                                servers.arguments().stream()
                                        .map(one -> one.replace("/postgres?", "/" + database + "?")
                                                .replace("=billing", "=other")),
                                Stream.of("--nemcon.in-memory=true", argument))
                        .toArray(String[]::new));
    }
}
