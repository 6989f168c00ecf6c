package io.nemcon.torture.beside;

import io.nemcon.client.Nemcon;
import io.nemcon.xa.NemconDataSource;

/** The work of a transaction beside its first database. Called by threads that have a transaction. */
interface BesideWork extends AutoCloseable {

    /** Opens what the application uses beside its first database. */
    static BesideWork open(BesideConfig config, Nemcon nemcon, NemconDataSource first) throws Exception {
        return switch (config.beside()) {
            case messages -> new MessageWork(config, nemcon);
            case outbox -> new OutboxWork(config, nemcon, first);
            case xa -> new VendorWork(config, nemcon);
            case services -> new CallingWork(config, nemcon, first);
        };
    }

    void order(String number) throws Exception;

    /** Receives an order, and returns its number. */
    default String receive() throws Exception {
        throw new UnsupportedOperationException("there is nothing to receive");
    }

    @Override
    void close() throws Exception;
}
