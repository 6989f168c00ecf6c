package io.nemcon.boot.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.alibaba.druid.pool.DruidDataSource;
import com.alibaba.druid.pool.DruidPooledConnection;
import com.alibaba.druid.pool.vendor.NullExceptionSorter;
import com.alibaba.druid.util.DruidPasswordCallback;
import io.nemcon.agent.outbox.OutboxTarget;
import io.nemcon.client.Nemcon;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.spring.boot.lock.ScheduledOnce;
import io.nemcon.spring.boot.locking.LocksAutoConfiguration;
import io.nemcon.spring.boot.outbox.OutboxAutoConfiguration;
import io.nemcon.xa.undo.Undo;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** Branches run on the connections of the application's own Druid pools. */
@ExtendWith(OutputCaptureExtension.class)
class DruidIT {

    private Database.Place first;
    private Database.Place second;
    private DruidDataSource orders;
    private DruidDataSource stock;

    private void create(Database database) {
        first = database.create();
        second = database.create();
        orders = Pools.druid(first);
        stock = Pools.druid(second);
    }

    private Shop start(String... properties) {
        return new Shop(true, Shop.Access.JDBC_TEMPLATE, Map.of("dataSource", orders, "stock", stock), properties);
    }

    private static void addToBoth(Shop shop, int id) {
        shop.add(id);
        new JdbcTemplate(shop.source("stock")).update("insert into item (id) values (?)", id);
    }

    private void assertBothHave(Integer... items) {
        assertThat(first.items()).containsExactly(items);
        assertThat(second.items()).containsExactly(items);
    }

    @Test
    void theFiltersSeeTheStatementsOfTheApplicationAndNotThoseOfTheCommit() {
        create(Database.MYSQL);
        try (Shop shop = start()) {
            shop.inTransaction(() -> addToBoth(shop, 1));

            assertThatThrownBy(() ->
                            shop.inTransaction(() -> shop.jdbc().update("delete from item where id = 5 or 1 = 1")))
                    .hasStackTraceContaining("sql injection violation");
            assertThat(orders.getSqlStatMap().keySet())
                    .contains("insert into item (id) values (?)")
                    .noneMatch(sql -> sql.contains("XA ") || sql.contains("nemcon"));
            assertThat(orders.getActiveCount()).isZero();
            assertThat(orders.getRecycleErrorCount()).isZero();
        }
        assertBothHave(1);
    }

    @Test
    void anInjectedPoolGivesConnectionsOfItsOwnClassThatArePartOfTheTransaction() {
        create(Database.MYSQL);
        try (Shop shop = start()) {
            DruidDataSource injected = (DruidDataSource) shop.source("dataSource");
            shop.transaction().executeWithoutResult(status -> {
                try (DruidPooledConnection one = injected.getConnection();
                        DruidPooledConnection other = injected.getConnection(1_000)) {
                    one.createStatement().execute("insert into item values (1)");
                    assertThat(other.createStatement()
                                    .executeQuery("select id from item")
                                    .next())
                            .isTrue();
                    assertThat(other.getConnectionHolder().getDataSource()).isSameAs(orders);
                } catch (SQLException failed) {
                    throw new AssertionError(failed);
                }
                status.setRollbackOnly();
            });
        }
        assertBothHave();
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MYSQL"})
    void removeAbandonedSparesATransactionAndStillTakesALeakedConnection(Database database) throws SQLException {
        create(database);
        orders.setRemoveAbandoned(true);
        try (Shop shop = start()) {
            orders.setRemoveAbandonedTimeoutMillis(0);
            Connection leaked = shop.source("dataSource").getConnection();
            shop.inTransaction(() -> {
                addToBoth(shop, 1);
                assertThat(orders.removeAbandoned()).isOne();
                addToBoth(shop, 2);
            });

            assertThat(leaked.isClosed()).isTrue();
        }
        assertBothHave(1, 2);
    }

    @Test
    void aConnectionThatBreaksDoesNotReconnectAndCommitTheRestByItself() {
        create(Database.MYSQL);
        orders.setExceptionSorter(new NullExceptionSorter()); // so that only Nemcon can prevent it
        try (Shop shop = start()) {
            assertThatThrownBy(() -> shop.inTransaction(() -> {
                        addToBoth(shop, 1);
                        first.kill(first.sessionOf(shop.source("dataSource")));
                        for (int id : List.of(2, 3, 4)) {
                            assertThat(catchThrowable(() -> shop.add(id))).isInstanceOf(DataAccessException.class);
                        }
                    }))
                    .isInstanceOf(RuntimeException.class);
        }
        assertBothHave();
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MYSQL"})
    void undoModeRunsOnBorrowedConnectionsAndLeavesThemAsTheyWere(Database database) throws SQLException {
        create(database);
        orders.setMaxActive(1);
        if (database == Database.MYSQL) {
            database.admin().execute("set global log_bin_trust_function_creators = 1");
        }
        Undo.in(first.source()).install("item");
        try (Shop shop = start("nemcon.datasource.datasource.mode=undo")) {
            shop.inTransaction(() -> addToBoth(shop, 1));
            assertThatThrownBy(() -> shop.inTransaction(() -> {
                        addToBoth(shop, 2);
                        second.kill(second.sessionOf(shop.source("stock")));
                    }))
                    .isInstanceOf(RuntimeException.class);
            await().untilAsserted(() -> assertBothHave(1));

            JdbcTemplate bypass = new JdbcTemplate(orders);
            bypass.update("insert into item values (3)");
            assertThat(first.items())
                    .as("the connection commits by itself again")
                    .containsExactly(1, 3);
            if (database == Database.POSTGRESQL) {
                assertThat(bypass.queryForObject("select current_setting('nemcon.capture')", String.class))
                        .isEmpty();
            }
        }
    }

    @Test
    void aLateLockIsRefusedOnlyAfterAReadAndNeedsNoProcessPrivilege() {
        create(Database.MYSQL);
        Database.MYSQL.admin().execute("revoke process on *.* from shop");
        try (Shop shop = start()) {
            shop.inTransaction(() -> {
                addToBoth(shop, 1);
                shop.lock("after a write");
                shop.count();
                assertThatThrownBy(() -> shop.lock("after a read")).hasMessageContaining("too late");
            });
        } finally {
            Database.MYSQL.admin().execute("grant process on *.* to shop");
        }
        assertBothHave(1);
    }

    @Test
    void aLateLockIsRefusedAtAnIsolationLevelThatThePoolDoesNotKnowOf() {
        create(Database.POSTGRESQL);
        try (Shop shop = start()) {
            TransactionTemplate repeatable = shop.transaction();
            repeatable.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
            repeatable.executeWithoutResult(status -> {
                shop.count();
                assertThatThrownBy(() -> shop.lock("after a read")).hasMessageContaining("too late");
            });
        }
    }

    /** Has an outbox target, and a job that takes its turn in the table scheduled_once. */
    @ImportAutoConfiguration({OutboxAutoConfiguration.class, LocksAutoConfiguration.class})
    static class Background {
        final List<String> events = new CopyOnWriteArrayList<>();

        @Bean
        OutboxTarget target() {
            return message -> events.add(message.text());
        }

        @ScheduledOnce(name = "tick", cron = "* * * * * *")
        public void tick() {
            events.add("tick");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MYSQL"})
    void theFirewallDoesNotRefuseTheOutboxOrAScheduledJob(Database database) {
        create(database);
        Map<String, DataSource> router = Map.of("dataSource", Pools.routing(Map.of("first", orders)));
        try (Shop shop = new Shop(
                true, Shop.Access.JDBC_TEMPLATE, router, "spring.main.sources=" + Background.class.getName())) {
            shop.inTransaction(() -> {
                try {
                    shop.bean(Nemcon.class).outbox(shop.source("dataSource")).send("orders", null, "ordered");
                } catch (SQLException failed) {
                    throw new AssertionError(failed);
                }
            });

            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(
                            () -> assertThat(shop.bean(Background.class).events).contains("ordered", "tick"));
        }
    }

    @Test
    void aReplicaBesideAnotherDatabaseIsRefusedWithTheRemedyForAReplica() {
        create(Database.MYSQL);
        Database.MYSQL.admin().execute("set global read_only = on");
        try {
            assertThatThrownBy(() -> new Shop(
                            true,
                            Shop.Access.JDBC_TEMPLATE,
                            Map.of("dataSource", Pools.hikari(first), "stock", Pools.hikari(second))))
                    .rootCause()
                    .hasMessageContainingAll("is read-only", "enlist=false")
                    .hasMessageNotContaining("read_only = OFF");
        } finally {
            Database.MYSQL.admin().execute("set global read_only = off");
        }
    }

    @Test
    void recoveryGetsThePasswordFromThePoolsCallback() {
        create(Database.MYSQL);
        orders.setPassword("encrypted");
        orders.setPasswordCallback(new DruidPasswordCallback() {
            @Override
            public void setProperties(Properties properties) {
                setPassword("secret".toCharArray());
            }
        });
        stock.setPasswordCallback(orders.getPasswordCallback());
        try (Shop shop = start()) {
            shop.inTransaction(() -> addToBoth(shop, 1));
        }
        assertBothHave(1);
    }

    @Test
    void aPoolWithFiltersWhoseUserMayNotRecoverStartsInLocalModeIfRisksAreOnlyReported(CapturedOutput output) {
        create(Database.MYSQL);
        orders.setUsername("limited");
        orders.setRemoveAbandoned(true);
        try (Shop shop = start("nemcon.risks=warn")) {
            orders.setRemoveAbandonedTimeoutMillis(0);
            assertThat(orders.removeAbandoned())
                    .as("the connection for recovery is spared")
                    .isZero();
            shop.inTransaction(() -> addToBoth(shop, 1));
            assertThat(shop.risks()).contains(RiskKind.LOCAL_MODE_FALLBACK);
        }

        assertBothHave(1);
        assertThat(output).contains("takes part in local mode", "XA_RECOVER_ADMIN ON *.* TO 'limited'@'%'");
    }

    @Test
    void aFallbackToLocalModeStopsTheStart() {
        create(Database.MYSQL);
        orders.setUsername("limited");
        orders.setRemoveAbandoned(true);

        assertThatThrownBy(() -> start()).hasStackTraceContaining("refused risk local-mode-fallback");
    }
}
