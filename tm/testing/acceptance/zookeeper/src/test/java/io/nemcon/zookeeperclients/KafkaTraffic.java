package io.nemcon.zookeeperclients;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Creates topics and writes numbered records to them, and checks that a consumer gets each record once and in order. */
final class KafkaTraffic implements AutoCloseable {

    private static final int PARTITIONS = 3;
    private static final int RECORDS_PER_ROUND = 100;

    private final Admin admin;
    private final KafkaProducer<String, String> producer;
    private final KafkaConsumer<String, String> consumer;
    private final Map<TopicPartition, List<String>> sent = new HashMap<>();

    KafkaTraffic(Map<String, Object> settings) {
        admin = Admin.create(settings);
        producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    void createTopic(String name) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, PARTITIONS, (short) 1)))
                .all()
                .get();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            sent.put(new TopicPartition(name, partition), new ArrayList<>());
        }
    }

    /** Writes to every partition, and waits until the broker has acknowledged all records. */
    void produce() throws Exception {
        List<Future<?>> acknowledgements = new ArrayList<>();
        sent.forEach((partition, values) -> {
            for (int i = 0; i < RECORDS_PER_ROUND; i++) {
                String value = Integer.toString(values.size());
                values.add(value);
                acknowledgements.add(
                        producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), null, value)));
            }
        });
        for (Future<?> acknowledgement : acknowledgements) {
            acknowledgement.get();
        }
    }

    /** Reads all partitions from their beginning to their end. */
    void assertNothingIsLost() {
        consumer.assign(sent.keySet());
        consumer.seekToBeginning(sent.keySet());
        Map<TopicPartition, Long> ends = consumer.endOffsets(sent.keySet());
        Map<TopicPartition, List<String>> received = new HashMap<>();
        Groups.eventually().pollInSameThread().until(() -> {
            consumer.poll(Duration.ofMillis(100))
                    .forEach(record -> received.computeIfAbsent(
                                    new TopicPartition(record.topic(), record.partition()), first -> new ArrayList<>())
                            .add(record.value()));
            return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
        });
        assertThat(received).isNotEmpty().isEqualTo(sent);
    }

    @Override
    public void close() {
        consumer.close();
        producer.close(Duration.ZERO);
        admin.close(Duration.ZERO);
    }
}
