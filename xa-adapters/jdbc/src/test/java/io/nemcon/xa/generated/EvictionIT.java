package io.nemcon.xa.generated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.testkit.TestBank;
import io.nemcon.xa.testkit.TestPostgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/** What the eviction of a connection means for the other users of its pool. */
class EvictionIT extends TestBank {
    private static final String DATABASE = "eviction";

    private final String url = TestPostgres.ownerUrl(DATABASE, TestPostgres.port());

    @BeforeEach
    void createDatabase() throws SQLException {
        TestPostgres.resetDatabase(DATABASE);
    }

    @Override
    protected NemconDataSourceBuilder builder(String name) {
        return NemconDataSource.builder(transactions, registrar, name).url(url);
    }

    @ParameterizedTest
    @ValueSource(strings = {"hikari", "druid", "dbcp2", "tomcat", "agroal"})
    void aWaitingThreadGetsTheReplacementFromTheApplicationsPool(String kind) throws Exception {
        Pool pool = Pool.open(Setup.draw(0, "/" + kind + "/.*/auto-commit/"), url);
        try (AutoCloseable _ = pool.closer();
                NemconDataSource orders =
                        builder("orders").borrowFrom(pool.connections()).build()) {
            assertWaitingThreadGetsReplacement(orders);
        }
    }

    @Test
    void aWaitingThreadGetsTheReplacementFromNemconsPool() throws Exception {
        try (NemconDataSource orders =
                builder("orders").maximumPoolSize(Pool.SIZE).build()) {
            assertWaitingThreadGetsReplacement(orders);
        }
    }

    @Test
    void aWaitingThreadGetsTheReplacementFromNemconsPoolOverAPlainDataSource() throws Exception {
        PGSimpleDataSource plain = new PGSimpleDataSource();
        plain.setUrl(url);
        try (NemconDataSource orders = NemconDataSource.builder(transactions, registrar, "orders")
                .dataSource(plain)
                .maximumPoolSize(Pool.SIZE)
                .build()) {
            assertWaitingThreadGetsReplacement(orders);
        }
    }

    /** Fills the pool, and has a transaction lose the last connection while another thread waits for one. */
    private void assertWaitingThreadGetsReplacement(NemconDataSource orders) throws SQLException {
        List<Connection> others = new ArrayList<>();
        while (others.size() < Pool.SIZE - 1) {
            others.add(orders.getConnection());
        }
        transactions.begin();
        String backend = query(orders, "select pg_backend_pid()");
        FutureTask<String> waiting = new FutureTask<>(() -> query(orders, "select pg_backend_pid()"));
        Thread waiter = Thread.ofPlatform().daemon().start(waiting);
        await().until(() -> waiter.getState() == Thread.State.TIMED_WAITING);

        TestPostgres.kill(backend);
        transactions.rollback();

        assertThat(waiting).succeedsWithin(Duration.ofMinutes(1)).isNotEqualTo(backend);
        for (Connection other : others) {
            other.close();
        }
    }
}
