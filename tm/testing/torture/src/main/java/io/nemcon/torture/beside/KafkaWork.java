package io.nemcon.torture.beside;

import io.nemcon.agent.outbox.OutboxDelivery;
import io.nemcon.agent.outbox.OutboxMessage;
import io.nemcon.agent.outbox.OutboxSettings;
import io.nemcon.agent.outbox.TransactionalTarget;
import io.nemcon.agent.outbox.TransactionalTarget.Session;
import io.nemcon.client.Nemcon;
import io.nemcon.kafka.KafkaOutbox;
import io.nemcon.kafka.KafkaTarget;
import io.nemcon.xa.NemconDataSource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes each order to the second database, and sends it to Kafka through the outbox of the first. */
public final class KafkaWork implements ParticipantWork {

    static final String TOPIC = "orders";

    private final NemconDataSource secondDatabase;
    private final Producer<String, String> producer;
    private final OutboxDelivery delivery;

    KafkaWork(OrderAppConfig config, Nemcon nemcon, NemconDataSource firstDatabase) throws Exception {
        String brokers = config.participantAddress();
        secondDatabase =
                config.secondDatabase().dataSource(nemcon).examine(false).build();
        producer = KafkaOutbox.producer(
                nemcon,
                firstDatabase,
                Map.of(
                        "bootstrap.servers",
                        brokers,
                        "key.serializer",
                        StringSerializer.class,
                        "value.serializer",
                        StringSerializer.class));
        TransactionalTarget kafka = (TransactionalTarget) KafkaTarget.exactlyOnce(
                Map.of("bootstrap.servers", brokers, "interceptor.classes", List.of(BeforeCommit.class)));
        TransactionalTarget withPoints = name -> new WithPoints(kafka.open(name));
        OutboxSettings settings = OutboxSettings.defaults().owner("order-apps"); // Each process has a name of its own.
        delivery = OutboxDelivery.start(nemcon, firstDatabase.name().value(), firstDatabase, withPoints, settings);
    }

    @Override
    public void submitOrder(String number) throws Exception {
        OrderApp.insertOrderNumber(secondDatabase, OrderApp.SHIPPED_TABLE, number);
        producer.send(new ProducerRecord<>(TOPIC, "all of them", number));
    }

    @Override
    public void close() {
        delivery.close();
        producer.close();
        secondDatabase.close();
    }

    private record WithPoints(Session kafka) implements Session {

        @Override
        public String marker() throws Exception {
            ArmedDeliveryPoint.blockIfArmed(DeliveryPoint.KAFKA_FENCED);
            String marker = kafka.marker();
            ArmedDeliveryPoint.blockIfArmed(DeliveryPoint.KAFKA_MARKER_READ);
            return marker;
        }

        @Override
        public Map<String, String> unavailable(Set<String> topics) throws InterruptedException {
            return kafka.unavailable(topics);
        }

        @Override
        public void send(List<OutboxMessage> messages, String marker) throws Exception {
            ArmedDeliveryPoint.blockIfArmed(DeliveryPoint.DELIVERY_BEFORE_SENT);
            kafka.send(messages, marker);
            ArmedDeliveryPoint.blockIfArmed(DeliveryPoint.DELIVERY_SENT);
            if (ArmedDeliveryPoint.isArmed(DeliveryPoint.KAFKA_FENCED)
                    || ArmedDeliveryPoint.isArmed(DeliveryPoint.KAFKA_MARKER_READ)) {
                throw new IOException("the answer to the commit is lost");
            }
        }

        @Override
        public void close() {
            kafka.close();
        }
    }

    /** Stops the producer when the broker has acknowledged a message. */
    public static final class BeforeCommit implements ProducerInterceptor<Object, Object> {

        @Override
        public ProducerRecord<Object, Object> onSend(ProducerRecord<Object, Object> record) {
            return record;
        }

        @Override
        public void onAcknowledgement(RecordMetadata metadata, Exception exception) {
            try {
                ArmedDeliveryPoint.blockIfArmed(DeliveryPoint.KAFKA_BEFORE_COMMIT);
            } catch (InterruptedException interrupted) {
                throw new InterruptException(interrupted);
            }
        }

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }
}
