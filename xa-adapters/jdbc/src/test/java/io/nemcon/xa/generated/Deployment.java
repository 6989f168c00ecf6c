package io.nemcon.xa.generated;

import com.zaxxer.hikari.util.DriverDataSource;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.fixtures.database.FirebirdServer;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.testkit.TestDerby;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import javax.sql.DataSource;

/** Nemcon with two new databases: the one under test, declared as a {@link Setup} says, and another on PostgreSQL. */
final class Deployment implements AutoCloseable {
    /** Long enough for a busy machine. No fault of this test makes a connection silent. */
    private static final Duration VERIFY_TIMEOUT = Duration.ofSeconds(20);

    final Setup setup;
    final Cutter cutter = new Cutter();
    Database tested;
    Database other;
    Nemcon nemcon;
    NemconDataSource testedSource;
    NemconDataSource otherSource;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private Optional<Pool> pool = Optional.empty();
    private ConnectionState initialState;

    Deployment(Setup setup) {
        this.setup = setup;
    }

    void start(Servers servers, Path ledgers) throws SQLException, IOException {
        createDatabases(servers);
        String url = setup.url(urlThroughProxy());
        if (setup.source().isPool()) {
            pool = Optional.of(Pool.open(setup, url));
            opened.push(pool.get().closer());
            initialState = idleStates().get(0);
        }
        // A step calls a procedure that commits, to see what the transaction is told then.
        nemcon = closeLater(Nemcon.open(NemconConfig.embedded(ledgers.resolve(tested.name))
                .decidedBy(setup.decidedBy())
                .acceptedRisks("implicit-commit")));
        testedSource = closeLater(declare(url).build());
        otherSource = closeLater(
                builder(other).url(other.url).maximumPoolSize(1).examine(false).build());
        if (pool.isEmpty()) {
            initialState = idleStates().get(0);
        }
    }

    private void createDatabases(Servers servers) throws SQLException, IOException {
        tested = closeLater(servers.createDatabase(setup.product()));
        for (String sql : Schema.of(setup.product())) {
            tested.execute(sql);
        }
        if (setup.mode() == Mode.UNDO) {
            tested.installUndoLog();
        }
        other = closeLater(servers.createDatabase(Product.POSTGRESQL));
        other.execute(Schema.OTHER);
    }

    private String urlThroughProxy() throws IOException {
        if (!setup.product().hasServer()) {
            return tested.url;
        }
        FaultProxy proxy = closeLater(FaultProxy.start(tested.port));
        proxy.observe(cutter::newObserver);
        return tested.url.replace(":" + tested.port, ":" + proxy.port());
    }

    private NemconDataSourceBuilder builder(Database database) {
        return NemconDataSource.builder(nemcon, database.name).verifyTimeout(VERIFY_TIMEOUT);
    }

    private NemconDataSourceBuilder declare(String url) {
        NemconDataSourceBuilder builder = builder(tested).onePhaseWitness(setup.onePhaseWitness());
        pool.ifPresentOrElse(own -> builder.borrowFrom(own.connections()), () -> builder.maximumPoolSize(2));
        if (setup.source() == Setup.Source.DATA_SOURCE) {
            builder.dataSource(new DriverDataSource(url, null, new Properties(), null, null));
        }
        if (setup.source() == Setup.Source.XA_DATA_SOURCE) {
            declareXaDataSource(builder, url);
        }
        if (setup.withUrl()) {
            builder.url(url);
        }
        return setup.withMode() ? builder.mode(setup.mode()) : builder;
    }

    private void declareXaDataSource(NemconDataSourceBuilder builder, String url) {
        if (setup.product() == Product.DERBY) {
            builder.xaDataSource(TestDerby.newXaDataSource("memory:" + tested.name));
            return;
        }
        builder.xaDataSource("org.firebirdsql.ds.FBXADataSource")
                .property("databaseName", url.substring(url.indexOf("//"), url.indexOf('?')))
                .property("charSet", "utf-8")
                .property("authPlugins", FirebirdServer.LOGIN)
                .user(FirebirdServer.USER)
                .password(FirebirdServer.PASSWORD);
    }

    /** Returns the state of a pooled connection that no transaction has used. */
    ConnectionState initialState() {
        return initialState;
    }

    /** Borrows all idle connections of the application's pool, or else the next one of Nemcon's own. */
    List<ConnectionState> idleStates() throws SQLException {
        int idle = initialState == null
                ? 1
                : pool.map(own -> own.idle().getAsInt()).orElse(1);
        return states(pool.map(Pool::connections).orElse(testedSource), idle);
    }

    private List<ConnectionState> states(DataSource source, int count) throws SQLException {
        if (count <= 0) {
            return new ArrayList<>();
        }
        try (Connection connection = source.getConnection()) {
            List<ConnectionState> states = states(source, count - 1);
            states.add(ConnectionState.of(connection, setup.product()));
            return states;
        }
    }

    int borrowedConnections() {
        return pool.map(own -> own.borrowed().getAsInt()).orElse(0);
    }

    private <T extends AutoCloseable> T closeLater(T resource) {
        opened.push(resource);
        return resource;
    }

    @Override
    public void close() {
        for (AutoCloseable resource : opened) {
            try {
                resource.close();
            } catch (Exception e) {
                throw new IllegalStateException(resource + " could not be closed", e);
            }
        }
    }
}
