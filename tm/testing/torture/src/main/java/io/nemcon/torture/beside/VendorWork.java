package io.nemcon.torture.beside;

import io.nemcon.client.Nemcon;
import io.nemcon.xa.NemconDataSource;
import java.sql.SQLException;

/** Writes orders into a database that is reached by its vendor's {@code XADataSource}. */
final class VendorWork implements BesideWork {

    private final NemconDataSource stock;

    VendorWork(BesideConfig config, Nemcon nemcon) throws SQLException {
        stock = NemconDataSource.builder(nemcon, "stock")
                .xaDataSource(DerbyProcess.driver(Integer.parseInt(config.other())))
                .build();
    }

    @Override
    public void order(String number) throws SQLException {
        BesideApp.insert(stock, BesideApp.SHIPPED, number);
    }

    @Override
    public void close() {
        stock.close();
    }
}
