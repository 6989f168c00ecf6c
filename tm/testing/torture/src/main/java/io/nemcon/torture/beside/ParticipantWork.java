package io.nemcon.torture.beside;

import io.nemcon.client.Nemcon;
import io.nemcon.xa.NemconDataSource;

/**
 * The work that a transaction does in its extra participant, such as a message broker. Orders are submitted and
 * received within the calling thread's transaction.
 */
interface ParticipantWork extends AutoCloseable {

    /** Connects the application to the configured kind of participant. */
    static ParticipantWork open(OrderAppConfig config, Nemcon nemcon, NemconDataSource firstDatabase) throws Exception {
        return switch (config.participantKind()) {
            case messages -> new MessageWork(config, nemcon);
            case outbox -> new OutboxWork(config, nemcon, firstDatabase);
            case kafka -> new KafkaWork(config, nemcon, firstDatabase);
            case xa -> new XaDataSourceWork(config, nemcon);
            case services -> new ServiceCallWork(config, nemcon, firstDatabase);
        };
    }

    void submitOrder(String number) throws Exception;

    /** Receives an order, and returns its number. */
    default String receiveOrder() throws Exception {
        throw new UnsupportedOperationException("there is nothing to receive");
    }

    @Override
    void close() throws Exception;
}
