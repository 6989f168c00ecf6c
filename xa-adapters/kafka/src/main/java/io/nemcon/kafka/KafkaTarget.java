package io.nemcon.kafka;

import io.nemcon.agent.outbox.OutboxMessage;
import io.nemcon.agent.outbox.OutboxTarget;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Delivers messages to Kafka. A message counts as delivered when all replicas that are in sync have it. Its id is in
 * the header {@link #ID}. Thread-safe.
 *
 * <pre>{@code
 * OutboxDelivery.start(nemcon, "orders", orders, KafkaTarget.of(Map.of("bootstrap.servers", "kafka1:9092")));
 * }</pre>
 */
public final class KafkaTarget implements OutboxTarget {

    /** The header with the message's id, as text. It is the same each time that the message is delivered. */
    public static final String ID = "nemcon-id";

    private static final Duration CLOSE_WAIT = Duration.ofSeconds(5);

    private final ProducerSettings settings;
    private final TopicLookups topics = new TopicLookups(this::lookUp);

    /** Guards the fields below. */
    private final Object lock = new Object();

    private @Nullable Producer<byte @Nullable [], byte @Nullable []> producer;
    private int onTheirWay;

    /** Whether a message has failed. Some failures are for ever, so the next one gets a new producer. */
    private boolean failed;

    private volatile boolean closed;

    private KafkaTarget(ProducerSettings settings) {
        this.settings = settings;
    }

    /**
     * Returns a target, after it has tried the settings on a producer. The brokers may be unreachable at this moment.
     *
     * @param settings of Kafka's producer: {@code bootstrap.servers}, and what the brokers ask for. {@code acks},
     *     {@code enable.idempotence} and the serializers are set here
     * @throws IllegalArgumentException if a setting is missing or wrong
     */
    public static KafkaTarget of(Map<String, String> settings) {
        if (settings.containsKey(ProducerConfig.TRANSACTIONAL_ID_CONFIG)) {
            throw new IllegalArgumentException("Kafka's setting " + ProducerConfig.TRANSACTIONAL_ID_CONFIG
                    + " is not allowed: this target sends without Kafka's transactions; use KafkaTarget.exactlyOnce");
        }
        return new KafkaTarget(new ProducerSettings(settings));
    }

    /**
     * Returns a target that sends in Kafka's transactions, so that consumers with {@code isolation.level=read_committed}
     * see each message once. It waits a few seconds for the brokers, and checks them later if they are unreachable.
     *
     * @param settings as for {@link #of}. A {@code transactional.id} replaces {@code nemcon} as the beginning of the ids
     * @throws IllegalArgumentException if a setting is missing or wrong
     * @throws IllegalStateException if the brokers or the client library can't keep that promise
     */
    public static OutboxTarget exactlyOnce(Map<String, ?> settings) {
        return new TransactionalKafka(new ProducerSettings(settings));
    }

    @Override
    public Duration timeout() {
        Duration usual = OutboxTarget.super.timeout();
        Duration ofProducer = settings.longestSend().plus(CLOSE_WAIT);
        return ofProducer.compareTo(usual) > 0 ? ofProducer : usual;
    }

    @Override
    public boolean isInterruptible() {
        return true;
    }

    @Override
    public void deliver(OutboxMessage message) throws Exception {
        begin(message).toCompletableFuture().get();
    }

    @Override
    public CompletionStage<?> begin(OutboxMessage message) throws InterruptedException {
        requireOpen();
        ProducerRecord<byte @Nullable [], byte @Nullable []> record = StoredRecords.of(message);
        CompletableFuture<OutboxMessage> arrived = new CompletableFuture<>();
        return topics.whenKnown(record.topic(), () -> send(record, message, arrived))
                .thenCompose(sent -> arrived)
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        topics.forget(record.topic());
                    }
                });
    }

    private void lookUp(String topic) {
        Producer<byte @Nullable [], byte @Nullable []> current = next();
        boolean found = false;
        try {
            current.partitionsFor(topic);
            found = true;
        } finally {
            ended(!found);
        }
    }

    private void send(
            ProducerRecord<byte @Nullable [], byte @Nullable []> record,
            OutboxMessage message,
            CompletableFuture<OutboxMessage> arrived) {
        Producer<byte @Nullable [], byte @Nullable []> current = next();
        try {
            current.send(record, (place, failure) -> {
                ended(failure != null);
                if (failure == null) {
                    arrived.complete(message);
                } else {
                    arrived.completeExceptionally(failure);
                }
            });
        } catch (RuntimeException refused) {
            ended(true);
            throw refused;
        }
    }

    private Producer<byte @Nullable [], byte @Nullable []> next() {
        synchronized (lock) {
            requireOpen();
            Producer<byte @Nullable [], byte @Nullable []> current = producer;
            if (current != null && failed && onTheirWay == 0) {
                current.close(Duration.ZERO);
                current = null;
            }
            if (current == null) {
                current = settings.newProducer();
                producer = current;
                failed = false;
            }
            onTheirWay++;
            return current;
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("this target is closed");
        }
    }

    private void ended(boolean badly) {
        synchronized (lock) {
            onTheirWay--;
            failed |= badly;
        }
    }

    @Override
    public void close() {
        Producer<byte @Nullable [], byte @Nullable []> last;
        synchronized (lock) {
            closed = true;
            last = producer;
            producer = null;
        }
        topics.close();
        if (last != null) {
            last.close(CLOSE_WAIT);
        }
    }
}
