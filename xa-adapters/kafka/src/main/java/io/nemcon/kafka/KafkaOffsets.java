package io.nemcon.kafka;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.OwnStatements;
import io.nemcon.client.outbox.internal.MessageTable;
import io.nemcon.client.outbox.internal.Outboxes;
import io.nemcon.kafka.OffsetRows.Position;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the offsets of one consumer in a database, so that each record is processed once. Kafka's own committed offsets only
 * say where to resume, and must not be committed before the transaction. Used by the consumer's thread.
 *
 * <pre>{@code
 * for (ConsumerRecord<String, String> record : offsets.unprocessed(consumer.poll(timeout))) {
 *     tx.begin();
 *     ... // work on databases, and send
 *     offsets.store(List.of(record));
 *     tx.commit();
 * }
 * consumer.commitSync();
 * }</pre>
 *
 * <p>An offset is stored only if its row is still as it was read. So of two consumers that both believe that they have a
 * partition, one commits. The row is read again after a rebalance, and whenever a record comes a second time.
 */
public final class KafkaOffsets {

    /** Another consumer has processed the records, or an operator has changed the offset. Roll back, and ask again. */
    public static final class Overtaken extends SQLTransactionRollbackException {

        private static final long serialVersionUID = 1L;

        Overtaken(TopicPartition partition) {
            super("the stored offset of " + partition + " has changed while its records were processed", "40001");
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(KafkaOffsets.class);

    private final Nemcon nemcon;
    private final Consumer<?, ?> consumer;
    private final Map<String, Object> connection;
    private final OffsetRows rows;

    /** Positions that were decided once. The database refuses to replace one that is out of date. */
    private final Map<TopicPartition, Position> positions = new ConcurrentHashMap<>();

    private final Map<TopicPartition, Long> lastSeen = new HashMap<>();
    private final Map<String, String> topicIds = new HashMap<>();
    private int generation;

    private KafkaOffsets(Nemcon nemcon, DataSource database, Consumer<?, ?> consumer, Map<String, ?> settings) {
        this.nemcon = nemcon;
        this.consumer = consumer;
        this.connection = Clients.connectionIn(settings);
        this.rows = new OffsetRows(
                Outboxes.behind(nemcon.outbox(database)),
                database,
                consumer.groupMetadata().groupId());
    }

    /**
     * @param consumer has a {@code group.id}
     * @param settings those of the consumer. They are needed to ask the brokers for the ids of topics
     * @throws IllegalArgumentException if the settings let the consumer lose a record, or see one twice
     */
    public static KafkaOffsets of(
            Nemcon nemcon, DataSource database, Consumer<?, ?> consumer, Map<String, ?> settings) {
        requiredSettings().forEach((name, value) -> {
            if (!value.equalsIgnoreCase(String.valueOf(settings.get(name)))) {
                throw new IllegalArgumentException(
                        "a consumer processes each record once only with the setting " + name + "=" + value);
            }
        });
        return new KafkaOffsets(nemcon, database, consumer, settings);
    }

    /** Returns the settings without which a consumer can lose a record, or see one of an aborted Kafka transaction. */
    public static Map<String, String> requiredSettings() {
        return Map.of("enable.auto.commit", "false", "isolation.level", "read_committed");
    }

    /**
     * Creates the tables for offsets and for sent records, which otherwise happens at their first use. In a transaction it
     * also checks that they roll back with it.
     *
     * @throws SQLException if the database can't keep them; the message has the remedy
     */
    public static void prepare(Nemcon nemcon, DataSource database) throws SQLException {
        Outboxes client = Outboxes.behind(nemcon.outbox(database));
        client.forget(database);
        try (Connection own = OwnStatements.connect(database)) {
            client.tableOf(MessageTable.Kind.OFFSETS, database, own);
            client.tableOf(MessageTable.Kind.OUTBOX, database, own);
        }
    }

    /**
     * Returns those of the records that no committed transaction has processed. The thread must have no transaction.
     *
     * @throws IllegalStateException if Kafka has lost records that were processed, and has used their offsets again
     */
    public <K, V> List<ConsumerRecord<K, V>> unprocessed(Iterable<ConsumerRecord<K, V>> records) throws SQLException {
        if (nemcon.enlister().inTransaction()) {
            throw new SQLException("ask for the unprocessed records before their transaction begins", "25001");
        }
        int current = consumer.groupMetadata().generationId();
        if (generation != current) {
            generation = current;
            positions.clear();
            topicIds.clear();
        }
        List<ConsumerRecord<K, V>> unprocessed = new ArrayList<>();
        for (ConsumerRecord<K, V> record : records) {
            Position position = positionFor(record);
            if (record.offset() >= position.next()) {
                unprocessed.add(record);
            } else if (epochOf(record) > position.epoch()) {
                throw new IllegalStateException("Kafka has lost records of " + position.partition() + " that group "
                        + rows.group() + " had processed, and has used the offset " + record.offset()
                        + " again. To go on, lower the stored offset to that with 'nemcon offsets lower'");
            }
        }
        return unprocessed;
    }

    private Position positionFor(ConsumerRecord<?, ?> record) throws SQLException {
        TopicPartition partition = partitionOf(record);
        Position position = positions.get(partition);
        if (position == null || record.offset() <= lastSeen.getOrDefault(partition, Long.MAX_VALUE)) {
            positions.remove(partition);
            boolean knewId = topicIds.containsKey(record.topic());
            position = rows.read(topicIds.computeIfAbsent(record.topic(), this::askId), partition);
            if (knewId && record.offset() < position.next()) { // The topic may have been deleted, and created again.
                topicIds.remove(record.topic());
                return positionFor(record);
            }
            positions.put(partition, position);
            if (record.offset() < position.next()) {
                LOG.info(
                        "group {} skips the offsets {} to {} of {}, which it has processed; 'nemcon offsets lower' replays them",
                        rows.group(),
                        record.offset(),
                        position.next() - 1,
                        partition);
            }
        }
        lastSeen.put(partition, record.offset());
        return position;
    }

    private String askId(String topic) {
        return Clients.ask(
                connection,
                admin -> admin.describeTopics(List.of(topic))
                        .topicNameValues()
                        .values()
                        .iterator()
                        .next()
                        .get()
                        .topicId()
                        .toString());
    }

    /**
     * Stores in the calling thread's transaction that these records, and all before them in their partitions, are processed.
     *
     * @param records some of those that {@link #unprocessed} has returned
     * @throws Overtaken if they have been processed elsewhere since
     */
    public void store(List<? extends ConsumerRecord<?, ?>> records) throws SQLException {
        Map<TopicPartition, ConsumerRecord<?, ?>> last = new LinkedHashMap<>();
        records.forEach(record -> last.put(partitionOf(record), record));
        for (ConsumerRecord<?, ?> record : last.values()) {
            TopicPartition partition = partitionOf(record);
            Position before = positions.get(partition);
            if (before == null || record.offset() < before.next()) {
                throw overtaken(partition);
            }
            Position after = new Position(
                    before.topicId(), partition, true, record.offset() + 1, Math.max(before.epoch(), epochOf(record)));
            if (!rows.replace(before, after)) {
                throw overtaken(partition);
            }
            nemcon.synchronizationRegistry().registerInterposedSynchronization(new Remembering(after));
        }
    }

    private Overtaken overtaken(TopicPartition partition) {
        positions.remove(partition);
        nemcon.synchronizationRegistry().setRollbackOnly();
        return new Overtaken(partition);
    }

    private static TopicPartition partitionOf(ConsumerRecord<?, ?> record) {
        return new TopicPartition(record.topic(), record.partition());
    }

    private static int epochOf(ConsumerRecord<?, ?> record) {
        return record.leaderEpoch().orElse(0);
    }

    private final class Remembering implements Synchronization {

        private final Position stored;

        Remembering(Position stored) {
            this.stored = stored;
        }

        @Override
        public void beforeCompletion() {}

        @Override
        public void afterCompletion(int status) {
            if (status == Status.STATUS_COMMITTED) {
                positions.put(stored.partition(), stored);
            }
        }
    }
}
