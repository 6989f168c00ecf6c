package io.nemcon.springkafka;

import static org.awaitility.Awaitility.await;

import io.nemcon.fixtures.database.KafkaCluster;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.database.PostgresServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;

/** Kafka and PostgreSQL, and plain clients that feed and watch them. */
final class Servers implements AutoCloseable {

    final KafkaCluster kafka;
    final PostgresServer postgres;
    final Admin admin;

    private final int brokers;
    private final Producer<String, String> producer;

    Servers(Path folder, int brokers) throws Exception {
        this.brokers = brokers;
        kafka = KafkaCluster.start(folder, brokers);
        postgres = PostgresServer.builder().setting("max_connections", "50").start();
        PlainSql.execute(
                postgres.admin(),
                "create table done (id serial primary key, listener text, input text check (input <> 'invalid'))");
        Map<String, Object> settings = Map.of("bootstrap.servers", kafka.address());
        admin = Admin.create(settings);
        producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        admin.describeCluster().nodes().get(1, TimeUnit.MINUTES);
        eventually().until(() -> admin.describeCluster().nodes().get().size() == brokers);
    }

    static ConditionFactory eventually() {
        return await().pollInSameThread().atMost(Duration.ofMinutes(2));
    }

    /** Returns the arguments of an application that uses these servers. */
    List<String> arguments() {
        return List.of(
                "--spring.application.name=billing",
                "--spring.datasource.url=" + postgres.url(PostgresServer.SUPERUSER, "postgres"),
                "--spring.kafka.bootstrap-servers=" + kafka.address(),
                "--spring.kafka.consumer.auto-offset-reset=earliest",
                "--logging.level.org.apache.kafka=error",
                "--nemcon.kafka.exactly-once=true");
    }

    void create(int partitions, String... topics) throws Exception {
        admin.createTopics(List.of(topics).stream()
                        .map(topic -> new NewTopic(topic, partitions, (short) brokers))
                        .toList())
                .all()
                .get();
    }

    void send(String topic, String key, String... values) {
        for (String value : values) {
            producer.send(new ProducerRecord<>(topic, key, value));
        }
        producer.flush();
    }

    List<String> rowsOf(String listener) throws Exception {
        return PlainSql.texts(
                postgres.admin(), "select input from done where listener = '" + listener + "' order by id");
    }

    /** Returns what a consumer with read_committed sees now. */
    List<ConsumerRecord<String, String>> recordsIn(String topic) {
        List<ConsumerRecord<String, String>> all = new ArrayList<>();
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", kafka.address(), "isolation.level", "read_committed", "fetch.max.wait.ms", 20);
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(one -> new TopicPartition(topic, one.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (partitions.stream().anyMatch(one -> consumer.position(one) < ends.get(one))) {
                consumer.poll(Duration.ofMillis(50)).forEach(all::add);
            }
        }
        return all;
    }

    List<String> valuesIn(String topic) {
        return recordsIn(topic).stream().map(ConsumerRecord::value).toList();
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        admin.close(Duration.ZERO);
        postgres.close();
        kafka.close();
    }
}
