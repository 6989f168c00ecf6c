package io.nemcon.boot.locks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.Nemcon;
import io.nemcon.client.lock.DistributedLock;
import io.nemcon.fixtures.database.PostgresServer;
import io.nemcon.spring.boot.lock.TransactionLock;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;
import org.apache.ibatis.session.SqlSessionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mybatis.spring.SqlSessionFactoryBean;
import org.mybatis.spring.SqlSessionTemplate;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** What MyBatis and JPA read after a lock is fresh, on a PostgreSQL server that can't prepare transactions. */
class LockedReadsIT {

    private static final int ORDERS = 40;

    private static PostgresServer server;
    private static ConfigurableApplicationContext application;
    private static JdbcTemplate outside;
    private static Work work;
    private static EntityManager entities;
    private static StockMapper mapper;

    @EnableAutoConfiguration
    @Import(Work.class)
    static class Application {}

    @Transactional
    static class Work {

        public void inTransaction(Runnable body) {
            body.run();
        }

        @Transactional(readOnly = true)
        public void readOnly(Runnable body) {
            body.run();
        }

        @TransactionLock("'stock'")
        public void underLock(Runnable body) {
            body.run();
        }
    }

    public interface StockMapper {

        @Select("select pieces from stock where id = 1")
        int pieces();

        @Update("update stock set pieces = #{pieces} where id = 1")
        void setPieces(int pieces);
    }

    @BeforeAll
    static void start() throws Exception {
        server = PostgresServer.builder()
                .setting("max_connections", "50")
                .setting("max_prepared_transactions", "0")
                .start();
        outside = new JdbcTemplate(server.admin());
        outside.execute("create table stock (id int primary key, pieces int not null, note text,"
                + " shelf text, height numeric);"
                + " create table delivery (id int primary key, version int, pieces int, stock_id int);"
                + " create table tag (stock_id int, name text)");
        application = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .properties(
                        "nemcon.in-memory=true",
                        "spring.datasource.url=" + server.url(PostgresServer.SUPERUSER, "postgres"),
                        "spring.autoconfigure.exclude="
                                + "org.springframework.boot.autoconfigure.jms.artemis.ArtemisAutoConfiguration,"
                                + "org.springframework.boot.artemis.autoconfigure.ArtemisAutoConfiguration",
                        "spring.flyway.enabled=false",
                        "spring.liquibase.enabled=false",
                        "spring.data.jpa.repositories.enabled=false")
                .run();
        work = application.getBean(Work.class);
        entities =
                SharedEntityManagerCreator.createSharedEntityManager(application.getBean(EntityManagerFactory.class));
        SqlSessionFactoryBean myBatis = new SqlSessionFactoryBean();
        myBatis.setDataSource(application.getBean(DataSource.class));
        SqlSessionFactory sessions = myBatis.getObject();
        sessions.getConfiguration().addMapper(StockMapper.class);
        mapper = new SqlSessionTemplate(sessions).getMapper(StockMapper.class);
    }

    @AfterAll
    static void stop() {
        application.close();
        server.close();
    }

    @BeforeEach
    void fillStock() {
        outside.execute("delete from stock; delete from delivery; delete from tag;"
                + " insert into stock values (1, 100, ''); insert into delivery values (1, 0, 5, 1);"
                + " insert into tag values (1, 'new')");
    }

    private static Stock stock() {
        return entities.find(Stock.class, 1);
    }

    private static int committedPieces() {
        return outside.queryForObject("select pieces from stock where id = 1", Integer.class);
    }

    private static void orderConcurrently(Runnable read, Runnable take) throws Exception {
        Callable<Object> order = Executors.callable(() -> work.inTransaction(() -> {
            read.run();
            work.underLock(take);
        }));
        ExecutorService threads = Executors.newFixedThreadPool(ORDERS);
        try {
            for (Future<Object> one : threads.invokeAll(Collections.nCopies(ORDERS, order))) {
                one.get();
            }
        } finally {
            threads.shutdown();
        }
    }

    @Test
    void everyOrderTakesAPieceWithMyBatis() throws Exception {
        orderConcurrently(mapper::pieces, () -> mapper.setPieces(mapper.pieces() - 1));

        assertThat(committedPieces()).isEqualTo(100 - ORDERS);
    }

    @Test
    void everyOrderTakesAPieceWithJpa() throws Exception {
        orderConcurrently(LockedReadsIT::stock, () -> stock().pieces--);

        assertThat(committedPieces()).isEqualTo(100 - ORDERS);
    }

    @Test
    void newValuesLeaveCollectionsAndPendingChangesOfOtherEntitiesAlone() {
        work.inTransaction(() -> {
            Stock stock = stock();
            List<Delivery> held = stock.deliveries;
            held.get(0).pieces = 6;
            stock.tags.add("cheap");
            outside.update("update stock set pieces = 50");

            work.underLock(() -> stock.pieces--);

            assertThat(stock.deliveries).isSameAs(held);
        });

        assertThat(committedPieces()).isEqualTo(49);
        assertThat(outside.queryForList("select pieces from delivery", Integer.class))
                .containsExactly(6);
        assertThat(outside.queryForList("select name from tag", String.class))
                .containsExactlyInAnyOrder("new", "cheap");
    }

    @Test
    void entitiesThatTheTransactionHasWrittenDoNotKeepItFromLocking() {
        work.inTransaction(() -> {
            Stock added = new Stock();
            added.id = 2;
            added.tags.add("second");
            entities.persist(added);
            stock().tags.add("cheap");
            stock().note = "flushed";
            entities.flush();

            work.underLock(() -> stock().pieces--);
        });

        assertThat(committedPieces()).isEqualTo(99);
    }

    @Test
    void aReadOnlyTransactionSeesTheNewValuesAndCommitsUnderALockOfTheThread() {
        DistributedLock lock = application.getBean(Nemcon.class).locks().lock("stock");

        work.readOnly(() -> {
            stock();
            outside.update("update stock set shelf = 'B', height = 2");
            lock.lock();
            try {
                assertThat(stock().place).isEqualTo(new Stock.Place("B", BigDecimal.valueOf(2)));
            } finally {
                lock.unlock();
            }
        });
    }

    private static void assertRefused(Consumer<Stock> before, String changeByOthers, String reason) {
        assertThatThrownBy(() -> work.inTransaction(() -> {
                    before.accept(stock());
                    outside.update(changeByOthers);
                    work.underLock(() -> stock().pieces--);
                }))
                .isInstanceOf(CannotAcquireLockException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void theLockIsRefusedWhereNewValuesWouldLoseSomething() {
        Consumer<Stock> loadDeliveries = stock -> assertThat(stock.deliveries).isNotEmpty();

        assertRefused(stock -> stock.note = "pending", "update stock set pieces = 50", "not written yet");
        assertRefused(loadDeliveries, "update delivery set pieces = 7, version = 1", "its version has changed");
        assertRefused(loadDeliveries, "insert into delivery values (2, 0, 5, 1)", "deliveries has changed");
        assertRefused(stock -> assertThat(stock.tags).isNotEmpty(), "update tag set name = 'old'", "tags has changed");
        assertRefused(loadDeliveries, "update delivery set stock_id = null where id = 2", "property stock has changed");
        assertRefused(stock -> {}, "delete from stock", "its row was deleted");
    }

    /** Binds an entity manager to the thread as open-in-view does. */
    private static void inView(Runnable controller) {
        EntityManagerFactory factory = application.getBean(EntityManagerFactory.class);
        try (EntityManager manager = factory.createEntityManager()) {
            TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(manager));
            controller.run();
        } finally {
            TransactionSynchronizationManager.unbindResource(factory);
        }
    }

    @Test
    void anEntityThatAControllerHasLoadedIsFreshUnderTheAnnotation() {
        inView(() -> {
            Stock stock = stock();
            outside.update("update stock set pieces = 50");
            work.underLock(() -> stock.pieces--);
        });

        assertThat(committedPieces()).isEqualTo(49);
    }

    @Test
    void anEntityThatAControllerHasLoadedIsFreshUnderALockOfTheThread() {
        DistributedLock lock = application.getBean(Nemcon.class).locks().lock("stock");
        inView(() -> {
            stock();
            outside.update("update stock set pieces = 50");
            lock.lock();
            try {
                work.inTransaction(() -> stock().pieces--);
            } finally {
                lock.unlock();
            }
        });

        assertThat(committedPieces()).isEqualTo(49);
    }
}
