package io.nemcon.xa.setup;

import io.nemcon.client.Nemcon;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A client and its data sources, which are closed together. Thread-safe.
 *
 * <pre>{@code
 * try (NemconSetup setup = NemconSetup.open(NemconSettings.load())) {
 *     DataSource orders = setup.dataSource("orders");
 *     UserTransaction tx = setup.client().userTransaction();
 * }
 * }</pre>
 */
public final class NemconSetup implements AutoCloseable {

    private final Nemcon client;
    private final Map<String, NemconDataSource> dataSources = new LinkedHashMap<>();

    /** Takes over a client that has no data sources yet. */
    public NemconSetup(Nemcon client) {
        this.client = client;
    }

    /**
     * Opens the client and all data sources, so that their recovery begins. After a failure nothing is left open.
     *
     * @throws IllegalStateException if a database does not answer, or cannot take part as configured
     */
    public static NemconSetup open(NemconSettings settings) {
        List<String> names = settings.dataSourceNames();
        NemconSetup setup = new NemconSetup(Nemcon.open(settings.client()));
        try {
            names.forEach(name -> setup.dataSource(
                    name, () -> settings.dataSource(setup.client, name).onlyResource(names.size() == 1)));
            return setup;
        } catch (RuntimeException failed) {
            setup.close();
            throw failed;
        }
    }

    public Nemcon client() {
        return client;
    }

    /** @throws IllegalArgumentException if there is none of this name */
    public NemconDataSource dataSource(String name) {
        return dataSource(name, () -> {
            throw new IllegalArgumentException("there is no data source '" + name + "', only " + dataSources.keySet()
                    + "; set nemcon.datasource." + name + ".url");
        });
    }

    /**
     * Returns the data source of this name, and builds it first if there is none.
     *
     * @throws IllegalStateException if its database does not answer, or cannot take part as configured
     */
    public synchronized NemconDataSource dataSource(String name, Supplier<NemconDataSourceBuilder> builder) {
        return dataSources.computeIfAbsent(name, _ -> {
            try {
                return builder.get().build();
            } catch (SQLException refused) {
                throw new IllegalStateException(
                        "the data source '" + name + "' cannot be opened: " + refused.getMessage(), refused);
            }
        });
    }

    /** Closes the client first, which waits for open transactions. */
    @Override
    public synchronized void close() {
        client.close();
        dataSources.values().forEach(NemconDataSource::close);
    }
}
