package io.nemcon.xa.undo.proof;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import jakarta.transaction.UserTransaction;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * An application whose every transaction adds one to a balance in each of three databases. As a process of its own it
 * goes on until it is killed.
 */
final class Teller implements AutoCloseable {

    /** What it prints after each transaction. */
    static final String DONE = "done";

    private final Nemcon nemcon;
    private final List<NemconDataSource> databases = new ArrayList<>();

    /** @param folder where its ledger is */
    Teller(Path folder, String postgres, String mariaDb, String h2) throws SQLException {
        nemcon = Nemcon.open(NemconConfig.embedded(folder));
        open("orders", builder -> builder.url(postgres).mode(Mode.UNDO));
        open("stock", builder -> builder.url(mariaDb));
        open("audit", builder -> builder.url(h2).user("sa").password("").mode(Mode.UNDO));
    }

    private interface Settings {
        NemconDataSourceBuilder of(NemconDataSourceBuilder builder);
    }

    private void open(String name, Settings settings) throws SQLException {
        databases.add(settings.of(NemconDataSource.builder(nemcon, name))
                .maximumPoolSize(2)
                .build());
    }

    void addOne() throws Exception {
        UserTransaction transaction = nemcon.userTransaction();
        transaction.begin();
        for (NemconDataSource database : databases) {
            try (Connection connection = database.getConnection()) {
                TestServer.run(connection, "update account set balance = balance + 1 where id = 1");
            }
        }
        transaction.commit();
    }

    @Override
    public void close() {
        databases.forEach(NemconDataSource::close);
        nemcon.close();
    }

    public static void main(String[] args) throws Exception {
        try (Teller teller = new Teller(Path.of(args[0]), args[1], args[2], args[3])) {
            while (true) {
                teller.addOne();
                System.out.println(DONE);
            }
        }
    }
}
