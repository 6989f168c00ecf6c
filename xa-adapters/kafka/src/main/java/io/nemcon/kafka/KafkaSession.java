package io.nemcon.kafka;

import io.nemcon.agent.outbox.OutboxMessage;
import io.nemcon.agent.outbox.TransactionalTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * One transactional producer, which has fenced all earlier ones of its id. Used by one thread.
 *
 * <p>The marker is the metadata of an offset, in a consumer group that is named like the producer. A record in a topic would
 * not do, because it is invisible while any earlier transaction in its partition is open.
 */
final class KafkaSession implements TransactionalTarget.Session {

    /** An empty topic, which the marker's offset refers to. */
    static final TopicPartition MARKERS = new TopicPartition("nemcon-markers", 0);

    /** How long a batch waits for topics that the producer does not know yet. */
    private static final long NEW_TOPIC_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final int FENCE_ATTEMPTS_MAX = 5;
    private static final int TOPICS_MAX = 10_000;

    private final Producer<byte @Nullable [], byte @Nullable []> producer;
    private final ConsumerGroupMetadata group;
    private final String marker;

    /** A producer's {@code send} blocks until it knows the topic, so each is looked up on another thread first. */
    private final Map<String, CompletableFuture<?>> lookups = new HashMap<>();

    KafkaSession(ProducerSettings settings, String id) {
        Map<String, Object> reading = settings.connection();
        reading.put(ConsumerConfig.GROUP_ID_CONFIG, id);
        reading.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        producer = settings.newProducer(id);
        try (Consumer<?, ?> reader =
                new KafkaConsumer<>(reading, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            fenceEarlierProducers();
            OffsetAndMetadata stored = reader.committed(Set.of(MARKERS)).get(MARKERS);
            marker = stored == null ? "" : stored.metadata();
            group = reader.groupMetadata();
        } catch (RuntimeException e) {
            producer.close(Duration.ZERO);
            throw e;
        }
    }

    /** Returns when the last transaction of this id has ended. A new cluster first has to create its log of transactions. */
    private void fenceEarlierProducers() {
        for (int attempt = 1; ; attempt++) {
            try {
                producer.initTransactions();
                return;
            } catch (RetriableException slow) {
                if (attempt == FENCE_ATTEMPTS_MAX) {
                    throw slow;
                }
            }
        }
    }

    @Override
    public String marker() {
        return marker;
    }

    @Override
    public Map<String, String> unavailable(Set<String> topics) throws InterruptedException {
        if (lookups.size() > TOPICS_MAX) {
            lookups.clear();
        }
        long waitNanos = lookups.keySet().containsAll(topics) ? 0 : NEW_TOPIC_NANOS;
        long untilNanos = System.nanoTime() + waitNanos;
        topics.forEach(topic -> lookups.computeIfAbsent(topic, this::lookUp));
        Map<String, String> reasons = new HashMap<>();
        for (String topic : topics) {
            try {
                lookups.computeIfAbsent(topic, this::lookUp).get(untilNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException unanswered) {
                reasons.put(topic, "Kafka does not know the topic yet");
            } catch (ExecutionException failed) {
                reasons.put(topic, String.valueOf(failed.getCause()));
                lookups.put(topic, lookUp(topic));
            }
        }
        return reasons;
    }

    private CompletableFuture<?> lookUp(String topic) {
        return CompletableFuture.runAsync(
                () -> producer.partitionsFor(StoredRecords.topicOf(topic)), Thread::startVirtualThread);
    }

    @Override
    public void send(List<OutboxMessage> messages, String next) throws ExecutionException, InterruptedException {
        producer.beginTransaction();
        List<Future<?>> sent = new ArrayList<>();
        for (OutboxMessage message : messages) {
            Future<?> one = producer.send(StoredRecords.of(message));
            if (one.isDone()) {
                one.get(); // Each further message might wait as long for its failure.
            }
            sent.add(one);
        }
        producer.flush();
        for (Future<?> one : sent) {
            one.get();
        }
        producer.sendOffsetsToTransaction(Map.of(MARKERS, new OffsetAndMetadata(0, next)), group);
        producer.commitTransaction();
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
