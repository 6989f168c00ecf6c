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
 * An application whose transactions each increment a balance in three databases. When run as a process, it repeats them
 * until it is killed.
 */
final class ThreeDatabaseApp implements AutoCloseable {

    /** The line that the process prints after each commit. */
    static final String COMMITTED_LINE = "done";

    private final Nemcon nemcon;
    private final List<NemconDataSource> databases = new ArrayList<>();

    ThreeDatabaseApp(Path ledgerFolder, String postgres, String mariaDb, String h2) throws SQLException {
        // The servers of these tests force nothing to disk, and only the application is killed.
        nemcon = Nemcon.open(NemconConfig.embedded(ledgerFolder).acceptedRisks("unforced-commits"));
        openDataSource("orders", builder -> builder.url(postgres).mode(Mode.UNDO));
        openDataSource("stock", builder -> builder.url(mariaDb));
        openDataSource(
                "audit", builder -> builder.url(h2).user("sa").password("").mode(Mode.UNDO));
    }

    private interface DataSourceCustomizer {
        NemconDataSourceBuilder customize(NemconDataSourceBuilder builder);
    }

    private void openDataSource(String name, DataSourceCustomizer customizer) throws SQLException {
        databases.add(customizer
                .customize(NemconDataSource.builder(nemcon, name))
                .maximumPoolSize(2)
                .build());
    }

    void incrementAllBalances() throws Exception {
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
        try (ThreeDatabaseApp app = new ThreeDatabaseApp(Path.of(args[0]), args[1], args[2], args[3])) {
            while (true) {
                app.incrementAllBalances();
                System.out.println(COMMITTED_LINE);
            }
        }
    }
}
