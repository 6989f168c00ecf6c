package bookings.kafka;

import io.nemcon.fixtures.database.KafkaCluster;
import io.nemcon.fixtures.database.PostgresServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;

/** The application with one way to commit, and plain clients that feed it and watch its output. */
final class Contestant implements AutoCloseable {

    static final int THREADS = 8;
    static final int ACCOUNTS = 8_000;

    private static final Duration TURN_MAX = Duration.ofMinutes(1);

    private final String name;
    private final ConfigurableApplicationContext application;
    private final KafkaProducer<String, String> feeder;
    private final KafkaConsumer<String, String> watcher;

    Contestant(String name, KafkaCluster kafka, PostgresServer postgres, String... properties) throws Exception {
        this.name = name;
        Map<String, Object> servers = Map.of("bootstrap.servers", kafka.address());
        try (Admin admin = Admin.create(servers)) {
            admin.createTopics(Stream.of("-single", "-batch", "-out")
                            .map(topic -> new NewTopic(name + topic, THREADS, (short) 1))
                            .toList())
                    .all()
                    .get();
        }
        feeder = new KafkaProducer<>(servers, new StringSerializer(), new StringSerializer());
        watcher = new KafkaConsumer<>(
                Map.of("bootstrap.servers", kafka.address(), "isolation.level", "read_committed", "auto.offset.reset", "earliest"),
                new StringDeserializer(),
                new StringDeserializer());
        watcher.assign(IntStream.range(0, THREADS).mapToObj(one -> new TopicPartition(name + "-out", one)).toList());
        List<String> common = List.of(
                "--spring.application.name=" + name,
                "--spring.main.banner-mode=off",
                "--spring.datasource.url=" + postgres.url(PostgresServer.SUPERUSER, "postgres"),
                "--spring.kafka.bootstrap-servers=" + kafka.address(),
                "--spring.kafka.consumer.auto-offset-reset=earliest",
                "--spring.kafka.consumer.max-poll-records=100",
                "--spring.kafka.listener.poll-timeout=200ms",
                "--spring.kafka.listener.concurrency=" + THREADS);
        application = SpringApplication.run(
                Bookings.class, Stream.concat(common.stream(), Stream.of(properties)).toArray(String[]::new));
    }

    /** Lets the listener work off a backlog. Returns the records a second, until the last output can be read. */
    double measure(String listener, int records) throws InterruptedException {
        var container = (ConcurrentMessageListenerContainer<?, ?>)
                application.getBean(KafkaListenerEndpointRegistry.class).getListenerContainer(listener);
        while (!container.getContainers().stream().allMatch(one -> one.getAssignedPartitions().size() == 1)) {
            Thread.sleep(50);
        }
        container.pause();
        while (!container.isContainerPaused()) {
            Thread.sleep(10);
        }
        for (int i = 0; i < records; i++) { // Each account belongs to one partition, so no two threads want one row.
            feeder.send(new ProducerRecord<>(name + "-" + listener, i % THREADS, String.valueOf(i % ACCOUNTS), "x".repeat(200)));
        }
        feeder.flush();
        long startNanos = System.nanoTime();
        container.resume();
        return records * 1e9 / (awaitOutput(records) - startNanos);
    }

    /** Returns the milliseconds from the beginning of one commit until its record can be read. */
    double latency() {
        long startNanos = application.getBean(Bookings.class).send();
        return (awaitOutput(1) - startNanos) / 1e6;
    }

    private long awaitOutput(int records) {
        long startNanos = System.nanoTime();
        int arrived = 0;
        while (arrived < records) {
            arrived += watcher.poll(TURN_MAX).count();
            if (System.nanoTime() - startNanos > TURN_MAX.toNanos()) {
                throw new IllegalStateException(name + " has stopped after " + arrived + " of " + records + " records");
            }
        }
        if (arrived > records) {
            throw new IllegalStateException(name + " has sent " + arrived + " records for " + records);
        }
        return System.nanoTime();
    }

    @Override
    public void close() {
        application.close();
        feeder.close();
        watcher.close();
    }
}
