package io.nemcon.torture.beside;

import io.nemcon.fixtures.database.KafkaCluster;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.ParentPipe;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.torture.point.ControlProtocol;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kafka.Kafka;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A Kafka broker as a process. Every record that a consumer with read_committed sees counts, also a repeated one. */
public final class KafkaProcess implements ExtraParticipant {

    private final String address;
    private final RestartableProcess process;
    private final BankDatabase outboxDatabase;

    private KafkaProcess(String address, RestartableProcess process, BankDatabase outboxDatabase) {
        this.address = address;
        this.process = process;
        this.outboxDatabase = outboxDatabase;
    }

    static KafkaProcess launch(Path folder, BankDatabase outboxDatabase) throws IOException, InterruptedException {
        KafkaCluster cluster = KafkaCluster.format(folder, 1);
        RestartableProcess process = new RestartableProcess(_ -> ChildProcess.start(
                "kafka",
                folder,
                KafkaCluster.LAUNCH,
                KafkaProcess.class,
                cluster.configOf(0).toString()));
        return new KafkaProcess(cluster.address(), process, outboxDatabase);
    }

    /**
     * Says at once that it is ready, because Kafka's clients wait for a broker.
     *
     * @param arguments the broker's configuration file
     */
    public static void main(String[] arguments) {
        ParentPipe.listen(
                ArmedDeliveryPoint::handleCommand, () -> Runtime.getRuntime().halt(1));
        ParentPipe.say(ControlProtocol.READY);
        Kafka.main(arguments);
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public RestartableProcess process() {
        return process;
    }

    @Override
    public int countPending() throws SQLException {
        return ReceiverProcess.countMessagesIn(outboxDatabase);
    }

    @Override
    public Map<String, List<Integer>> orderNumbersByLocation(BankDatabase unused, BankDatabase second)
            throws SQLException {
        return Map.of(
                "in Kafka", readCommitted(),
                "in the second database", OrderTables.readOrderNumbers(second.plain(), OrderApp.SHIPPED_TABLE));
    }

    /** Reads up to the ends of the logs, because a transaction's commit reaches its partitions a little later. */
    private List<Integer> readCommitted() {
        List<Integer> numbers = new ArrayList<>();
        try (KafkaConsumer<String, String> all = consumer("read_uncommitted");
                KafkaConsumer<String, String> committed = consumer("read_committed")) {
            List<TopicPartition> partitions = all.partitionsFor(KafkaWork.TOPIC).stream()
                    .map(one -> new TopicPartition(one.topic(), one.partition()))
                    .toList();
            Map<TopicPartition, Long> ends = all.endOffsets(partitions);
            committed.assign(partitions);
            committed.seekToBeginning(partitions);
            while (partitions.stream().anyMatch(one -> committed.position(one) < ends.getOrDefault(one, 0L))) {
                committed.poll(Duration.ofMillis(100)).forEach(record -> numbers.add(Integer.valueOf(record.value())));
            }
        }
        return numbers;
    }

    private KafkaConsumer<String, String> consumer(String isolation) {
        return new KafkaConsumer<>(
                Map.of("bootstrap.servers", address, "isolation.level", isolation, "fetch.max.wait.ms", 50),
                new StringDeserializer(),
                new StringDeserializer());
    }

    @Override
    public boolean mustPreserveSendOrder() {
        return true;
    }

    @Override
    public void close() {
        process.close();
    }
}
