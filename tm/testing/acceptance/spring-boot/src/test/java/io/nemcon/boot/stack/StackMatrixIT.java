package io.nemcon.boot.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.alibaba.druid.pool.DruidDataSource;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.ibatis.session.ExecutorType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionTimedOutException;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Plays the same scenarios with and without Nemcon, for combinations of pool, access and database. Twelve combinations
 * contain every pair of values, and the release tests run the others.
 */
class StackMatrixIT {

    enum Pool {
        HIKARI,
        DRUID,
        ROUTER_OVER_HIKARI,
        ROUTER_OVER_DRUID;

        boolean isRouter() {
            return this == ROUTER_OVER_HIKARI || this == ROUTER_OVER_DRUID;
        }

        DataSource of(Database.Place place) {
            return this == HIKARI || this == ROUTER_OVER_HIKARI ? Pools.hikari(place) : Pools.druid(place);
        }
    }

    /** What a scenario returned or the type of what it threw, and the items that it left in each database. */
    record Result(Object outcome, List<Integer> first, List<Integer> second) {}

    /** One of the two applications. */
    static final class Side implements AutoCloseable {
        final Database.Place first;
        final Database.Place second;
        final List<DataSource> pools;
        final boolean routes;
        final Shop shop;

        Side(boolean nemcon, Pool pool, Shop.Access access, Database database) {
            first = database.create();
            second = database.create();
            pools = List.of(pool.of(first), pool.of(second));
            routes = pool.isRouter();
            Map<String, DataSource> targets = Map.of("first", pools.get(0), "second", pools.get(1));
            shop = new Shop(
                    nemcon,
                    access,
                    switch (pool) {
                        case HIKARI, DRUID -> Map.of("dataSource", pools.get(0), "second", pools.get(1));
                        case ROUTER_OVER_HIKARI -> Map.of("dataSource", Pools.dynamic(targets));
                        case ROUTER_OVER_DRUID -> Map.of("dataSource", Pools.routing(targets));
                    });
        }

        Result play(Function<Side, Object> scenario) {
            first.direct().execute("delete from item");
            second.direct().execute("delete from item");
            Object outcome;
            try {
                outcome = scenario.apply(this);
            } catch (RuntimeException thrown) {
                outcome = thrown.getClass();
            }
            return new Result(outcome, first.items(), second.items());
        }

        int addToSecond(int id) {
            if (routes) {
                return Pools.under("second", () -> shop.add(id));
            }
            new JdbcTemplate(shop.source("second")).update("insert into item (id) values (?)", id);
            return id;
        }

        int connectionsInUse() {
            return pools.stream()
                    .mapToInt(pool -> pool instanceof DruidDataSource druid
                            ? druid.getActiveCount()
                            : ((HikariDataSource) pool).getHikariPoolMXBean().getActiveConnections())
                    .sum();
        }

        @Override
        public void close() {
            shop.close();
            pools.stream().filter(DruidDataSource.class::isInstance).forEach(pool -> ((DruidDataSource) pool).close());
        }
    }

    private Side without;
    private Side with;

    private static Stream<Arguments> combinations(boolean pairwise) {
        List<Arguments> all = new ArrayList<>();
        for (Pool pool : Pool.values()) {
            for (Shop.Access access : Shop.Access.values()) {
                for (Database database : Database.values()) {
                    if (((pool.ordinal() + access.ordinal() + 1) % 3 == database.ordinal()) == pairwise) {
                        all.add(Arguments.of(pool, access, database));
                    }
                }
            }
        }
        return all.stream();
    }

    static Stream<Arguments> everyPair() {
        return combinations(true);
    }

    static Stream<Arguments> allOthers() {
        return combinations(false);
    }

    @ParameterizedTest
    @MethodSource("everyPair")
    void everyPairOfValuesBehavesAsExpected(Pool pool, Shop.Access access, Database database) {
        compare(pool, access, database);
    }

    @Tag("release")
    @ParameterizedTest
    @MethodSource("allOthers")
    void everyOtherCombinationBehavesAsExpected(Pool pool, Shop.Access access, Database database) {
        compare(pool, access, database);
    }

    private void compare(Pool pool, Shop.Access access, Database database) {
        try (Side plain = new Side(false, pool, access, database);
                Side enlisted = new Side(true, pool, access, database)) {
            without = plain;
            with = enlisted;
            oneDatabaseCommitsAndRollsBack();
            settingsOfATransactionEndWithIt(database);
            if (access == Shop.Access.MYBATIS_PLUS) {
                timeoutsKeepTheirTypes(database);
            }
            boolean prepares = database != Database.POSTGRESQL_WITHOUT_PREPARE;
            if (pool.isRouter()) {
                transactionStaysWithTheKeyThatItBeganWith();
            }
            if (pool.isRouter() && access == Shop.Access.JPA) {
                jpaIgnoresASwitch();
            } else if (prepares) {
                twoDatabasesCommitTogetherOrNotAtAll();
            } else {
                secondDatabaseThatCannotPrepareIsRefused();
            }
            if (pool.isRouter() && access != Shop.Access.JPA && prepares) {
                readsFollowTheKey();
            }
            await().untilAsserted(() -> assertThat(with.connectionsInUse()).isZero());
        }
    }

    private void expectOfBoth(
            Object outcome, List<Integer> first, List<Integer> second, Function<Side, Object> scenario) {
        Result expected = new Result(outcome, first, second);
        assertThat(without.play(scenario)).as("without Nemcon").isEqualTo(expected);
        assertThat(with.play(scenario)).as("with Nemcon").isEqualTo(expected);
    }

    private void oneDatabaseCommitsAndRollsBack() {
        expectOfBoth(ArithmeticException.class, List.of(1, 2, 4), List.of(), side -> {
            Shop shop = side.shop;
            shop.add(1);
            shop.inTransaction(() -> shop.add(2));
            TransactionTemplate separate = shop.transaction();
            separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
            return shop.fromTransaction(() -> {
                shop.add(3);
                separate.execute(status -> shop.add(4));
                assertThat(shop.count()).isEqualTo(4);
                throw new ArithmeticException();
            });
        });
        expectOfBoth(true, List.of(1), List.of(), side -> {
            side.shop.add(1);
            return catchThrowable(() -> side.shop.inTransaction(() -> side.shop.add(side.shop.add(2) - 1)))
                    instanceof DataIntegrityViolationException;
        });
    }

    private void settingsOfATransactionEndWithIt(Database database) {
        int usual = database == Database.MYSQL
                ? Connection.TRANSACTION_REPEATABLE_READ
                : Connection.TRANSACTION_READ_COMMITTED;
        expectOfBoth(List.of(usual, false, true), List.of(1), List.of(), side -> {
            TransactionTemplate report = side.shop.transaction();
            report.setIsolationLevel(TransactionDefinition.ISOLATION_SERIALIZABLE);
            report.setReadOnly(true);
            report.execute(status -> side.shop.count());
            Object settings = new JdbcTemplate(side.pools.get(0)).execute((ConnectionCallback<Object>) next -> {
                Connection driver = next.getMetaData().getConnection().unwrap(Connection.class);
                return List.of(driver.getTransactionIsolation(), driver.isReadOnly(), driver.getAutoCommit());
            });
            side.shop.add(1);
            return settings;
        });
    }

    private void timeoutsKeepTheirTypes(Database database) {
        expectOfBoth(
                TransactionTimedOutException.class,
                List.of(),
                List.of(),
                side -> withinOneSecond(side, () -> {
                    side.shop.add(1);
                    side.first
                            .direct()
                            .execute(database == Database.MYSQL ? "select sleep(1.1)" : "select pg_sleep(1.1)");
                    return side.shop.add(2);
                }));
        assertThatThrownBy(() -> withinOneSecond(
                        with,
                        () -> await().pollInSameThread()
                                .until(
                                        () -> catchThrowable(
                                                () -> with.shop.jdbc().execute("select 1")),
                                        Objects::nonNull)))
                .isInstanceOf(UnexpectedRollbackException.class)
                .hasMessageContaining("timed out");
        Function<Side, Object> slowQuery = side -> withinOneSecond(
                side,
                () -> side.shop
                        .mapper(ExecutorType.SIMPLE)
                        .query(
                                database == Database.MYSQL
                                        ? "select count(*) from item for update"
                                        : "select count(*) from (select id from item for update) locked"));
        for (Side side : List.of(without, with)) {
            side.first.direct().execute("insert into item (id) values (1)");
            side.first.direct().execute((ConnectionCallback<Object>) other -> {
                other.setAutoCommit(false);
                other.createStatement().execute("delete from item");
                assertThatThrownBy(() -> slowQuery.apply(side)).isInstanceOf(QueryTimeoutException.class);
                other.rollback();
                return null;
            });
        }
    }

    private static Object withinOneSecond(Side side, Supplier<Object> work) {
        TransactionTemplate limited = side.shop.transaction();
        limited.setTimeout(1);
        return limited.execute(status -> work.get());
    }

    private void transactionStaysWithTheKeyThatItBeganWith() {
        expectOfBoth(
                1,
                List.of(1),
                List.of(),
                side -> side.shop.fromTransaction(() -> {
                    boolean canUseBoth = side.first.server() != Database.POSTGRESQL_WITHOUT_PREPARE;
                    Pools.under(canUseBoth ? "second" : "first", side.shop::count);
                    return side.shop.add(1);
                }));
        expectOfBoth(
                1,
                List.of(),
                List.of(1),
                side -> Pools.under("second", () -> side.shop.fromTransaction(() -> side.shop.add(1))));
    }

    private static Object addToBoth(Side side) {
        return side.shop.fromTransaction(() -> side.shop.add(1) + side.addToSecond(2) + side.shop.add(3));
    }

    private void jpaIgnoresASwitch() {
        expectOfBoth(
                3L,
                List.of(1, 2, 3),
                List.of(),
                side -> side.shop.fromTransaction(() -> {
                    addToBoth(side);
                    return Pools.under("second", side.shop::count);
                }));
    }

    private void twoDatabasesCommitTogetherOrNotAtAll() {
        assertThat(with.play(StackMatrixIT::addToBoth)).isEqualTo(new Result(6, List.of(1, 3), List.of(2)));
        for (boolean loseFirst : List.of(true, false)) {
            Result broken = with.play(side -> side.shop.fromTransaction(() -> {
                addToBoth(side);
                side.first.kill(
                        loseFirst ? side.first.sessionOf(side.shop.source("dataSource")) : sessionOfSecond(side));
                return "killed";
            }));
            assertThat(broken.outcome()).isInstanceOf(Class.class);
            assertThat(List.of(broken.first(), broken.second())).containsOnly(List.of());
        }
        assertThat(with.play(StackMatrixIT::addToBoth))
                .as("the broken connections have left the pools")
                .isEqualTo(new Result(6, List.of(1, 3), List.of(2)));
    }

    private static long sessionOfSecond(Side side) {
        return Pools.under(
                "second", () -> side.second.sessionOf(side.shop.source(side.routes ? "dataSource" : "second")));
    }

    private void secondDatabaseThatCannotPrepareIsRefused() {
        Result refused = with.play(StackMatrixIT::addToBoth);
        assertThat(refused.outcome()).isInstanceOf(Class.class);
        assertThat(List.of(refused.first(), refused.second())).containsOnly(List.of());
    }

    private void readsFollowTheKey() {
        Result counts = with.play(side -> side.shop.fromTransaction(() -> {
            side.shop.add(1);
            return List.of(side.shop.count(), Pools.under("second", side.shop::count), side.shop.count());
        }));
        assertThat(counts.outcome()).isEqualTo(List.of(1L, 0L, 1L));
    }
}
