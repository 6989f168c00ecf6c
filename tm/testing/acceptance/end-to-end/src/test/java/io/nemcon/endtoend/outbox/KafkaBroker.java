package io.nemcon.endtoend.outbox;

import io.nemcon.fixtures.database.KafkaCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A real Kafka in a process of its own, which keeps its data when it is killed. */
final class KafkaBroker implements AutoCloseable {

    private final KafkaCluster cluster;

    private KafkaBroker(KafkaCluster cluster) {
        this.cluster = cluster;
    }

    static KafkaBroker start(Path folder) throws IOException, InterruptedException {
        return new KafkaBroker(KafkaCluster.start(folder, 1));
    }

    String address() {
        return cluster.address();
    }

    /** Sends SIGKILL, and starts it again. */
    void killAndRestart() throws IOException {
        cluster.kill(0);
        cluster.startAgain(0);
    }

    /** Returns all messages of a topic, in order within each key. */
    List<ConsumerRecord<String, String>> received(String topic) {
        List<ConsumerRecord<String, String>> all = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", address(), "isolation.level", "read_committed"),
                new StringDeserializer(),
                new StringDeserializer())) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(one -> new TopicPartition(one.topic(), one.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (partitions.stream().anyMatch(one -> consumer.position(one) < ends.get(one))) {
                consumer.poll(Duration.ofMillis(200)).forEach(all::add);
            }
        }
        return all;
    }

    @Override
    public void close() {
        cluster.close();
    }
}
