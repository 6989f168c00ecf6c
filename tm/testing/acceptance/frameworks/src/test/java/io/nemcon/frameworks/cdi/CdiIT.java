package io.nemcon.frameworks.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.cdi.NemconExtension;
import io.nemcon.frameworks.testkit.OnTwoDatabases;
import io.nemcon.frameworks.testkit.TwoDatabases;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.enterprise.util.TypeLiteral;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import jakarta.transaction.TransactionalException;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the set-up for CDI in Weld. */
@OnTwoDatabases
class CdiIT {
    private SeContainer container;
    private Shop shop;
    private Caller caller;
    private Calls calls;

    interface Work {
        void run() throws Exception;
    }

    @ApplicationScoped
    static class Shop {
        @Inject
        @Named("orders")
        DataSource orders;

        @Inject
        @Named("stock")
        DataSource stock;

        @Transactional(rollbackOn = SQLException.class)
        void order() throws SQLException {
            write(orders, "INSERT INTO item_ordered(item) VALUES (42)");
            write(stock, "UPDATE item SET pieces = pieces - 1");
        }

        private static void write(DataSource database, String sql) throws SQLException {
            try (Connection connection = database.getConnection();
                    Statement statement = connection.createStatement()) {
                statement.executeUpdate(sql);
            }
        }
    }

    /** A bean of its own, because calls within one bean are not intercepted. */
    @ApplicationScoped
    @Transactional
    static class Caller {
        void required(Work work) throws Exception {
            work.run();
        }
    }

    @ApplicationScoped
    static class Calls {
        @Transactional(TxType.REQUIRES_NEW)
        void requiresNew(Work work) throws Exception {
            work.run();
        }

        @Transactional(TxType.MANDATORY)
        void mandatory() {}

        @Transactional(TxType.NOT_SUPPORTED)
        void notSupported(Work work) throws Exception {
            work.run();
        }

        @Transactional(TxType.NEVER)
        void never() {}
    }

    @BeforeEach
    void start(TwoDatabases databases, @TempDir Path folder) {
        System.setProperty("nemcon.folder", folder.toString());
        System.setProperty("nemcon.datasource.orders.url", databases.url("orders"));
        System.setProperty("nemcon.datasource.stock.url", databases.url("stock"));
        container = SeContainerInitializer.newInstance()
                .disableDiscovery()
                .addBeanClasses(Shop.class, Caller.class, Calls.class, Observers.class, Basket.class)
                .addExtensions(new NemconExtension())
                .initialize();
        shop = container.select(Shop.class).get();
        caller = container.select(Caller.class).get();
        calls = container.select(Calls.class).get();
    }

    private TransactionManager manager() {
        return container.select(TransactionManager.class).get();
    }

    @AfterEach
    void stop() {
        container.close();
        List.of("nemcon.folder", "nemcon.datasource.orders.url", "nemcon.datasource.stock.url")
                .forEach(System::clearProperty);
    }

    @Test
    void aMethodChangesBothDatabasesOrNone(TwoDatabases databases) throws Exception {
        shop.order();
        assertThat(databases.piecesCommitted()).isEqualTo(TwoDatabases.PIECES - 1);

        databases.execute("stock", "UPDATE item SET pieces = 0");
        assertThatThrownBy(shop::order).isInstanceOf(SQLException.class);

        assertThat(databases.ordersCommitted()).isEqualTo(1);
    }

    @Test
    void anUncheckedExceptionRollsBackAllButTheWorkOfRequiresNew(TwoDatabases databases) throws Exception {
        assertThatThrownBy(() -> caller.required(() -> {
                    calls.requiresNew(shop::order);
                    shop.order();
                    throw new IllegalStateException("on purpose");
                }))
                .hasMessage("on purpose");

        assertThat(databases.ordersCommitted()).isEqualTo(1);
        assertThat(databases.piecesCommitted()).isEqualTo(TwoDatabases.PIECES - 1);
    }

    @Test
    void aCheckedExceptionCommitsByDefault(TwoDatabases databases) throws Exception {
        assertThatThrownBy(() -> caller.required(() -> {
                    shop.order();
                    throw new IOException("on purpose");
                }))
                .hasMessage("on purpose");

        assertThat(databases.ordersCommitted()).isEqualTo(1);
    }

    @Test
    void mandatoryAndNeverCheckTheCaller() throws Exception {
        assertThatThrownBy(calls::mandatory).isInstanceOf(TransactionalException.class);
        assertThatThrownBy(() -> caller.required(calls::never)).isInstanceOf(TransactionalException.class);

        caller.required(() -> {
            calls.notSupported(() -> assertThat(manager().getTransaction()).isNull());
            calls.mandatory();
        });
    }

    @ApplicationScoped
    static class Observers {

        void before(@Observes(during = TransactionPhase.BEFORE_COMPLETION) List<String> told) {
            told.add("before");
        }

        void success(@Observes(during = TransactionPhase.AFTER_SUCCESS) List<String> told, Shop shop)
                throws SQLException {
            shop.order();
            told.add("success");
        }

        void failure(@Observes(during = TransactionPhase.AFTER_FAILURE) List<String> told) {
            told.add("failure");
        }
    }

    private void fire(List<String> told) {
        container
                .getBeanManager()
                .getEvent()
                .select(new TypeLiteral<List<String>>() {})
                .fire(told);
    }

    @Test
    void observersRunInTheirPhaseAndMayBeginTransactions(TwoDatabases databases) throws Exception {
        List<String> committed = new ArrayList<>();
        List<String> rolledBack = new ArrayList<>();

        caller.required(() -> {
            fire(committed);
            committed.add("method");
        });
        assertThatThrownBy(() -> caller.required(() -> {
                    fire(rolledBack);
                    throw new IllegalStateException("on purpose");
                }))
                .hasMessage("on purpose");

        assertThat(committed).containsExactly("method", "before", "success");
        assertThat(rolledBack).containsExactly("failure");
        assertThat(databases.ordersCommitted()).isEqualTo(1);
    }

    @TransactionScoped
    static class Basket implements Serializable {

        private static final long serialVersionUID = 1L;

        private final ArrayList<String> items = new ArrayList<>();

        List<String> items() {
            return items;
        }

        @PreDestroy
        void destroy() {
            items.add("destroyed");
        }
    }

    @Test
    void eachTransactionHasItsOwnInstanceOfAScopedBean() throws Exception {
        Basket basket = container.select(Basket.class).get();
        List<List<String>> seen = new ArrayList<>();

        caller.required(() -> {
            basket.items().add("outer");
            calls.requiresNew(() -> seen.add(basket.items()));
            seen.add(basket.items());
        });

        assertThat(seen).containsExactly(List.of("destroyed"), List.of("outer", "destroyed"));
        assertThatThrownBy(basket::items).isInstanceOf(ContextNotActiveException.class);
    }
}
