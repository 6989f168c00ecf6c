package io.nemcon.kafka;

import io.nemcon.client.Nemcon;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.client.outbox.Outbox;
import io.nemcon.client.outbox.internal.Outboxes;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Partitioner;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Makes producers that write to a database's outbox while their thread has a transaction that may write, and otherwise send
 * as usual. A record in the outbox is sent if the transaction commits. Its future completes at once, and has no offset.
 *
 * <pre>{@code
 * Producer<String, String> producer = KafkaOutbox.producer(nemcon, orders, settings);
 * }</pre>
 *
 * @param <K> the class of keys
 * @param <V> the class of values
 */
public final class KafkaOutbox<K, V> {

    private static final int UNKNOWN = -1;

    private final Nemcon nemcon;
    private final Outbox outbox;
    private final Producer<K, V> direct;
    private final Serializer<K> keys;
    private final Serializer<V> values;
    private final List<ProducerInterceptor<K, V>> interceptors;
    private final @Nullable Partitioner partitioner;

    @SuppressWarnings({"unchecked", "rawtypes"}) // The settings name classes, as they do for Kafka's own producer.
    private KafkaOutbox(
            Nemcon nemcon,
            DataSource database,
            Producer<K, V> direct,
            Map<String, ?> settings,
            @Nullable Serializer<K> keys,
            @Nullable Serializer<V> values) {
        AbstractConfig config = new AbstractConfig(ProducerConfig.configDef(), settings, false);
        this.nemcon = nemcon;
        this.direct = direct;
        this.outbox = Outboxes.behind(nemcon.outbox(database))
                .afterAllCommits(database)
                .bodyMax(config.getInt(ProducerConfig.MAX_REQUEST_SIZE_CONFIG));
        this.keys = keys == null ? serializer(config, ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, true) : keys;
        this.values = values == null ? serializer(config, ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, false) : values;
        this.interceptors = (List)
                config.getConfiguredInstances(ProducerConfig.INTERCEPTOR_CLASSES_CONFIG, ProducerInterceptor.class);
        this.partitioner = config.getConfiguredInstance(ProducerConfig.PARTITIONER_CLASS_CONFIG, Partitioner.class);
    }

    @SuppressWarnings("unchecked")
    private static <T> Serializer<T> serializer(AbstractConfig config, String setting, boolean isKey) {
        Serializer<T> serializer = config.getConfiguredInstance(setting, Serializer.class);
        serializer.configure(config.originals(), isKey);
        return serializer;
    }

    /**
     * Returns a new producer. A delivery of this database's outbox has to run somewhere.
     *
     * @param settings of Kafka's producer, with its serializers, and without a {@code transactional.id}
     */
    public static <K, V> Producer<K, V> producer(Nemcon nemcon, DataSource database, Map<String, ?> settings) {
        if (settings.get(ProducerConfig.TRANSACTIONAL_ID_CONFIG) != null) {
            throw new IllegalArgumentException(
                    "a producer that writes to an outbox has no transactions of its own: leave out "
                            + ProducerConfig.TRANSACTIONAL_ID_CONFIG);
        }
        return around(
                new KafkaProducer<>(Map.<String, Object>copyOf(settings)), nemcon, database, settings, null, null);
    }

    /**
     * Wraps a producer that exists already.
     *
     * @param settings those of that producer
     * @param keys null if the settings name the serializer, like {@code values}
     */
    @SuppressWarnings("unchecked") // A proxy also has the methods of later versions of Kafka.
    public static <K, V> Producer<K, V> around(
            Producer<K, V> direct,
            Nemcon nemcon,
            DataSource database,
            Map<String, ?> settings,
            @Nullable Serializer<K> keys,
            @Nullable Serializer<V> values) {
        KafkaOutbox<K, V> wrapper = new KafkaOutbox<>(nemcon, database, direct, settings, keys, values);
        return (Producer<K, V>) Proxy.newProxyInstance(
                Producer.class.getClassLoader(),
                new Class<?>[] {Producer.class},
                (_, method, arguments) -> wrapper.invoke(method, arguments));
    }

    @SuppressWarnings("unchecked")
    private @Nullable Object invoke(Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("send") && isInWritingTransaction()) {
            RecordMetadata stored = store((ProducerRecord<K, V>) arguments[0]);
            if (arguments.length > 1 && arguments[1] instanceof Callback callback) {
                callback.onCompletion(stored, null);
            }
            return CompletableFuture.completedFuture(stored);
        }
        try {
            return method.invoke(direct, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        } finally {
            if (method.getName().equals("close")) {
                interceptors.forEach(ProducerInterceptor::close);
                keys.close();
                values.close();
            }
        }
    }

    private boolean isInWritingTransaction() throws SystemException {
        Transaction transaction = nemcon.transactionManager().getTransaction();
        return transaction != null
                && !TransactionControl.of(transaction).settings().readOnly();
    }

    private RecordMetadata store(ProducerRecord<K, V> given) {
        ProducerRecord<K, V> record = given;
        for (ProducerInterceptor<K, V> interceptor : interceptors) {
            record = interceptor.onSend(record);
        }
        String topic = record.topic();
        byte[] key = keys.serialize(topic, record.headers(), record.key());
        byte[] value = values.serialize(topic, record.headers(), record.value());
        Integer partition = record.partition();
        if (partition == null && partitioner != null) {
            List<PartitionInfo> partitions = direct.partitionsFor(topic);
            Set<Node> leaders = partitions.stream()
                    .map(PartitionInfo::leader)
                    .filter(Objects::nonNull)
                    .collect(Collectors.toSet());
            Cluster cluster = new Cluster(null, leaders, partitions, Set.of(), Set.of());
            partition = partitioner.partition(topic, record.key(), key, record.value(), value, cluster);
        }
        long timestamp = Objects.requireNonNullElseGet(record.timestamp(), System::currentTimeMillis);
        try {
            StoredRecords.send(new ProducerRecord<>(topic, partition, timestamp, key, value, record.headers()), outbox);
        } catch (SQLException e) {
            throw new KafkaException(
                    "a record for " + topic + " could not be written to the outbox: " + e.getMessage(), e);
        }
        return new RecordMetadata(
                new TopicPartition(topic, Objects.requireNonNullElse(partition, UNKNOWN)),
                UNKNOWN,
                0,
                timestamp,
                key == null ? UNKNOWN : key.length,
                value == null ? UNKNOWN : value.length);
    }
}
