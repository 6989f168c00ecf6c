package io.nemcon.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nemcon.agent.outbox.OutboxMessage;
import io.nemcon.client.outbox.Outbox;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.Objects;
import java.util.UUID;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Converts between Kafka's records and the messages of an outbox.
 *
 * <p>A record has more than a message's columns can take, so all of it goes into the body: the partition or -1, the
 * timestamp, key and value, and then each header's name and value. Each run of bytes follows its length, which is -1 for
 * null. The topic of such a message begins with {@link #PREFIX}. Kafka accepts no such name, so a release that does not
 * know this format leaves the message in the table.
 */
final class StoredRecords {

    private static final String PREFIX = "kafka:";
    private static final int NONE = -1;

    private StoredRecords() {}

    /** @param record has a timestamp */
    static void send(ProducerRecord<byte @Nullable [], byte @Nullable []> record, Outbox outbox) throws SQLException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(body)) {
            out.writeInt(Objects.requireNonNullElse(record.partition(), NONE));
            out.writeLong(record.timestamp());
            write(record.key(), out);
            write(record.value(), out);
            for (Header header : record.headers()) {
                write(header.key().getBytes(UTF_8), out);
                write(header.value(), out);
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        outbox.send(PREFIX + record.topic(), orderingKeyOf(record.key(), record.partition()), body.toByteArray());
    }

    /** Returns the key itself if an operator can read it, and otherwise a hash of it. */
    private static @Nullable String orderingKeyOf(byte @Nullable [] key, @Nullable Integer partition) {
        if (key == null) {
            return partition == null ? null : "partition " + partition;
        }
        String text = new String(key, UTF_8);
        boolean readable = text.length() <= Outbox.KEY_MAX && text.chars().allMatch(one -> one >= ' ' && one <= '~');
        return readable ? text : UUID.nameUUIDFromBytes(key).toString();
    }

    private static void write(byte @Nullable [] bytes, DataOutputStream out) throws IOException {
        out.writeInt(bytes == null ? NONE : bytes.length);
        if (bytes != null) {
            out.write(bytes);
        }
    }

    /** Returns the Kafka topic for that of a message. */
    static String topicOf(String stored) {
        return stored.startsWith(PREFIX) ? stored.substring(PREFIX.length()) : stored;
    }

    /** Returns the record for any message, with the message's id in a header. */
    static ProducerRecord<byte @Nullable [], byte @Nullable []> of(OutboxMessage message) {
        ProducerRecord<byte @Nullable [], byte @Nullable []> record;
        if (message.topic().startsWith(PREFIX)) {
            record = decode(topicOf(message.topic()), ByteBuffer.wrap(Objects.requireNonNull(message.body())));
        } else {
            String key = message.key();
            record = new ProducerRecord<>(message.topic(), key == null ? null : key.getBytes(UTF_8), message.body());
        }
        message.headers().forEach((name, value) -> record.headers().add(name, value.getBytes(UTF_8)));
        record.headers().remove(KafkaTarget.ID); // A dead letter has the headers of its original.
        record.headers().add(KafkaTarget.ID, message.id().getBytes(UTF_8));
        return record;
    }

    private static ProducerRecord<byte @Nullable [], byte @Nullable []> decode(String topic, ByteBuffer body) {
        int partition = body.getInt();
        ProducerRecord<byte @Nullable [], byte @Nullable []> record = new ProducerRecord<>(
                topic, partition == NONE ? null : partition, body.getLong(), read(body), read(body));
        while (body.hasRemaining()) {
            record.headers().add(new String(Objects.requireNonNull(read(body)), UTF_8), read(body));
        }
        return record;
    }

    private static byte @Nullable [] read(ByteBuffer body) {
        int length = body.getInt();
        if (length == NONE) {
            return null;
        }
        byte[] bytes = new byte[length];
        body.get(bytes);
        return bytes;
    }
}
