package io.nemcon.boot.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.baomidou.dynamic.datasource.DynamicRoutingDataSource;
import com.baomidou.dynamic.datasource.annotation.DSTransactional;
import com.baomidou.dynamic.datasource.toolkit.DynamicDataSourceContextHolder;
import com.baomidou.dynamic.datasource.tx.LocalTxUtil;
import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.agent.ParticipantAgent;
import io.nemcon.client.Nemcon;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.fixtures.database.InnoDbServer;
import io.nemcon.spring.boot.services.ServicesAutoConfiguration;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.apache.ibatis.session.ExecutorType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Switches of a router's key inside a transaction that {@link StackMatrixIT} does not play. */
@ExtendWith(OutputCaptureExtension.class)
class RoutersIT {

    private final Database.Place first = Database.POSTGRESQL.create();
    private final Database.Place second = Database.POSTGRESQL.create();

    @AfterEach
    void closePools() throws Exception {
        Pools.closeAll();
    }

    private Map<String, DataSource> targets() {
        return Map.of("first", Pools.hikari(first), "second", Pools.hikari(second));
    }

    private static Shop start(Shop.Access access, DataSource router, String... properties) {
        return new Shop(true, access, Map.of("dataSource", router), properties);
    }

    private static Shop start(DataSource router, String... properties) {
        return start(Shop.Access.JDBC_TEMPLATE, router, properties);
    }

    /** Writes 1 under the key "second" before the transaction has used its own database, and then 2 without a key. */
    private static void switchAndReturn(Shop shop) {
        shop.inTransaction(() -> {
            Pools.under("second", () -> shop.add(1));
            shop.add(2);
        });
    }

    @ParameterizedTest
    @CsvSource({
        "nemcon.datasource.datasource.routing=transaction, routing is transaction",
        "nemcon.datasource.datasource-second.enlist=false, taken for a read replica"
    })
    void anIgnoredSwitchStaysWhereTheTransactionBeganAndIsLoggedOnce(
            String property, String why, CapturedOutput output) {
        try (Shop shop = start(Pools.dynamic(targets()), property, "logging.level.io.nemcon.spring.routing=info")) {
            switchAndReturn(shop);
            shop.inTransaction(() -> Pools.under("second", shop::count));
        }

        assertThat(first.items()).containsExactly(1, 2);
        assertThat(second.items()).isEmpty();
        assertThat(output)
                .containsOnlyOnce("was switched to 'second'")
                .contains(why, "nemcon.datasource.datasource.routing=statement");
    }

    @Test
    void thePropertySendsStatementsToATargetThatIsNotEnlistedToo() {
        try (Shop shop = start(
                Pools.routing(targets()),
                "nemcon.datasource.datasource-second.enlist=false",
                "nemcon.datasource.datasource.routing=statement")) {
            switchAndReturn(shop);
        }

        assertThat(first.items()).containsExactly(2);
        assertThat(second.items()).containsExactly(1);
    }

    @Test
    void aTransactionReadsItsOwnChangesUnderAKeyForTheSameDatabaseOrAReadOnlyPool() {
        HikariDataSource same = Pools.hikari(first);
        same.setJdbcUrl(first.url().replace("127.0.0.1", "localhost") + "?ApplicationName=reports");
        HikariDataSource replica = Pools.hikari(second);
        replica.setReadOnly(true);
        Map<String, DataSource> targets = Map.of("first", Pools.hikari(first), "same", same, "replica", replica);
        try (Shop shop = start(Pools.routing(targets), "nemcon.datasource.datasource-replica.mode=local")) {
            shop.inTransaction(() -> {
                shop.add(1);
                assertThat(Pools.under("same", shop::count)).isOne();
                assertThat(Pools.under("replica", shop::count)).isOne();
            });
        }
    }

    @ImportAutoConfiguration(ServicesAutoConfiguration.class)
    static class Joining {}

    private Shop startService(Shop.Access access, String persistenceContext) {
        return start(
                access,
                Pools.routing(targets()),
                "spring.main.sources=" + Joining.class.getName(),
                "nemcon.services.join=supported",
                "nemcon.services.persistence-context=" + persistenceContext);
    }

    @ParameterizedTest
    @EnumSource
    void eachJoinedCallFollowsItsOwnKey(Shop.Access access) {
        try (Shop shop = startService(access, "method")) {
            Nemcon nemcon = shop.bean(Nemcon.class);
            shop.inTransaction(() -> {
                TransactionContext transaction = nemcon.propagation().require();
                for (int id : List.of(1, 2, 3)) {
                    Runnable call = () -> {
                        JoinedScope joined = nemcon.propagation().join(transaction);
                        try (joined) {
                            Pools.under(id == 2 ? "first" : "second", () -> shop.fromTransaction(() -> shop.add(id)));
                        }
                    };
                    CompletableFuture.runAsync(call, task -> new Thread(task).start())
                            .join();
                }
                assertThat(second.items()).as("before the commit").isEmpty();
            });
        }

        assertThat(first.items()).containsExactly(2);
        assertThat(second.items()).containsExactly(1, 3);
    }

    @Test
    void aServiceThatWouldFlushWithoutItsKeyDoesNotStart() {
        assertThatThrownBy(() -> startService(Shop.Access.JPA, "transaction"))
                .hasStackTraceContaining("routing key is no longer set");
    }

    @Test
    void aKeyMayGetANewPool() {
        try (Shop shop = start(Pools.dynamic(targets()))) {
            ((DynamicRoutingDataSource) shop.source("dataSource")).addDataSource("second", Pools.hikari(second));
            switchAndReturn(shop);
        }

        assertThat(first.items()).containsExactly(2);
        assertThat(second.items()).containsExactly(1);
    }

    @Test
    void theDatabaseOfARemovedTargetIsClosedAndItsKeyCanBeUsedAgain() {
        try (Shop shop = start(Pools.dynamic(targets()))) {
            DynamicRoutingDataSource router = (DynamicRoutingDataSource) shop.source("dataSource");
            ParticipantAgent agent = ParticipantAgent.of(shop.bean(Nemcon.class));
            assertThat(agent.vitals()).hasSize(2);

            router.removeDataSource("second");
            await().until(() -> {
                shop.inTransaction(() -> new JdbcTemplate(router).execute("select 1"));
                return agent.vitals().size() == 1;
            });

            router.addDataSource("second", Pools.hikari(second));
            switchAndReturn(shop);
        }

        assertThat(second.items()).containsExactly(1);
    }

    @Test
    void aTransactionStaysWithOneMemberOfAGroup() {
        Map<String, DataSource> targets = Map.of("first_1", Pools.hikari(first), "first_2", Pools.hikari(second));
        try (Shop shop = start(Pools.dynamic(targets))) {
            shop.inTransaction(() -> List.of(1, 2, 3).forEach(shop::add));
        }

        assertThat(List.of(first.items(), second.items())).containsExactlyInAnyOrder(List.of(), List.of(1, 2, 3));
    }

    @Test
    void aRouterThatChangesItsConnectionsIsAskedAtEachSwitch() {
        first.direct().execute("create schema second; create table second.item (id int)");
        try (Shop shop = new Shop(
                true,
                Shop.Access.JDBC_TEMPLATE,
                Map.of("pool", Pools.hikari(first)),
                "spring.main.sources=" + SchemaPerKey.Declared.class.getName())) {
            switchAndReturn(shop);
        }

        assertThat(first.items()).containsExactly(2);
        assertThat(first.direct().queryForList("select id from second.item", Integer.class))
                .containsExactly(1);
    }

    /** Selects the schema of the key on the connections of a single pool. */
    static class SchemaPerKey extends Pools.ByKey {
        static class Declared {
            @Bean
            @Primary
            DataSource dataSource(@Qualifier("pool") DataSource pool) {
                SchemaPerKey router = new SchemaPerKey();
                router.setTargetDataSources(Map.of());
                router.setDefaultTargetDataSource(pool);
                return router;
            }
        }

        @Override
        public Connection getConnection() throws SQLException {
            Connection connection = super.getConnection();
            connection.setSchema(Objects.toString(determineCurrentLookupKey(), "public"));
            return connection;
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BATCH", "REUSE"})
    void myBatisDoesNotKeepAStatementAcrossASwitch(ExecutorType type) {
        try (Shop shop = start(Shop.Access.MYBATIS_PLUS, Pools.dynamic(targets()))) {
            Shop.Items items = shop.mapper(type);
            shop.inTransaction(() -> {
                items.insert(new Item(1));
                Pools.under("second", () -> items.insert(new Item(2)));
                items.insert(new Item(3));
            });
        }

        assertThat(first.items()).containsExactly(1, 3);
        assertThat(second.items()).containsExactly(2);
    }

    @Test
    void aQueryUnderASwitchedKeyNeitherReadsNorFillsTheSecondLevelCache() {
        second.direct().execute("insert into item values (1)");
        try (Shop shop = start(Shop.Access.MYBATIS_PLUS, Pools.dynamic(targets()))) {
            Shop.CachedItems items = shop.cachedItems();
            for (int round = 0; round < 2; round++) {
                shop.inTransaction(
                        () -> assertThat(Pools.under("second", items::count)).isOne());
                assertThat(items.count()).isZero();
            }
        }
    }

    @Test
    void aKeyThatAnInnerMethodHasClearedLeavesTheTransactionWhereItBegan() {
        try (Shop shop = start(Shop.Access.MYBATIS_PLUS, Pools.routing(targets()))) {
            DynamicDataSourceContextHolder.push("second");
            shop.inTransaction(() -> {
                shop.add(1);
                DynamicDataSourceContextHolder.clear();
                shop.add(2);
                assertThat(shop.count()).isEqualTo(2);
                assertThat(Pools.under("first", shop::count)).isZero();
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        assertThat(Pools.under("first", shop::count)).isZero();
                        shop.add(3);
                    }

                    @Override
                    public void afterCompletion(int status) {
                        shop.jdbc().update("insert into item values (4)");
                    }
                });
            });
            shop.add(5);
        }

        assertThat(first.items()).containsExactly(5);
        assertThat(second.items()).containsExactly(1, 2, 3, 4);
    }

    @Test
    void aSwitchBetweenDatabasesThatCannotPrepareIsRefusedWithTheRemedy() {
        try (Shop shop = start(
                Pools.dynamic(targets()),
                "nemcon.datasource.datasource-first.mode=local",
                "nemcon.datasource.datasource-second.mode=local")) {
            assertThatThrownBy(() -> shop.inTransaction(() -> {
                        shop.add(1);
                        Pools.under("second", shop::count);
                    }))
                    .hasStackTraceContaining("nemcon.datasource.datasource.routing=transaction");
        }

        assertThat(first.items()).isEmpty();
    }

    @Test
    void aSwitchAroundAJpaMethodThatSendsNoStatementIsLogged(CapturedOutput output) {
        try (Shop shop =
                start(Shop.Access.JPA, Pools.routing(targets()), "logging.level.io.nemcon.spring.routing=info")) {
            switchAndReturn(shop);
        }

        assertThat(first.items()).containsExactly(1, 2);
        assertThat(output).contains("was switched to 'second'", "a persistence unit for each");
    }

    @Test
    void aSwitchToAnotherServerIsFollowed() {
        Database.Place other = Database.POSTGRESQL_WITHOUT_PREPARE.create();
        try (Shop shop = start(Pools.routing(Map.of("first", Pools.hikari(first), "second", Pools.hikari(other))))) {
            switchAndReturn(shop);
        }

        assertThat(first.items()).containsExactly(2);
        assertThat(other.items()).containsExactly(1);
    }

    private void subscribeToFirst(JdbcTemplate admin) {
        admin.execute("create subscription copy connection 'host=127.0.0.1 port="
                + URI.create(first.url().substring("jdbc:".length())).getPort() + " user=shop dbname=" + first.name()
                + "' publication items with (connect = false)");
        admin.execute("alter subscription copy enable");
    }

    @Test
    void aServerThatBecomesAReplicaAfterTheStartIsFound() {
        Database.Place replica = Database.POSTGRESQL_WITHOUT_PREPARE.create();
        JdbcTemplate admin = replica.asSuperuser();
        try (Shop shop = start(Pools.routing(Map.of("first", Pools.hikari(first), "second", Pools.hikari(replica))))) {
            shop.add(1);
            assertThat(countUnderSecondKey(shop)).isZero();

            subscribeToFirst(admin);
            try {
                await().atMost(Duration.ofMinutes(1)).until(() -> countUnderSecondKey(shop) == 1);
            } finally {
                admin.execute("alter subscription copy disable");
            }
        }
    }

    private static long countUnderSecondKey(Shop shop) {
        return shop.fromTransaction(() -> Pools.under("second", shop::count));
    }

    @Test
    void aTransactionStaysOnThePrimaryOfAWritableSubscriber() {
        Database.Place replica = Database.POSTGRESQL_WITHOUT_PREPARE.create();
        JdbcTemplate admin = replica.asSuperuser();
        subscribeToFirst(admin);
        try (Shop shop = start(Pools.routing(Map.of("first", Pools.hikari(first), "second", Pools.hikari(replica))))) {
            switchAndReturn(shop);
        } finally {
            admin.execute("alter subscription copy disable");
        }

        assertThat(first.items()).containsExactly(1, 2);
        assertThat(replica.items()).isEmpty();
    }

    @Test
    void aWritableMySqlReplicaIsRecognizedWithoutPrivileges() throws Exception {
        try (InnoDbServer source = InnoDbServer.startMySql();
                InnoDbServer copy = source.startReplica()) {
            new JdbcTemplate(new DriverManagerDataSource(source.url("")))
                    .batchUpdate(
                            "create database shop",
                            "create user shop identified by 'secret'",
                            "grant all on shop.* to shop",
                            "grant xa_recover_admin on *.* to shop",
                            "create table shop.item (id int primary key)");
            Database.Place primary = shopOn(source);
            Database.Place replica = shopOn(copy);
            await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .until(() -> replica.items().isEmpty());

            try (Shop shop =
                    start(Pools.routing(Map.of("first", Pools.hikari(primary), "second", Pools.hikari(replica))))) {
                long seen = shop.fromTransaction(() -> {
                    shop.add(1);
                    return Pools.under("second", shop::count);
                });

                assertThat(seen).isOne();
            }
        }
    }

    private static Database.Place shopOn(InnoDbServer server) {
        return new Database.Place(
                Database.MYSQL,
                "shop",
                "jdbc:mysql://127.0.0.1:" + server.port() + "/shop?sslMode=DISABLED&allowPublicKeyRetrieval=true");
    }

    static class Transfers {
        @DSTransactional
        public void transfer() {}
    }

    @Test
    void dsTransactionalOverSeveralDatabasesStopsTheStartUnlessTheyCommitSeparately() {
        String bean = "spring.main.sources=" + Transfers.class.getName();

        assertThatThrownBy(() -> start(Pools.dynamic(targets()), bean))
                .hasStackTraceContaining("refused risk " + RiskKind.DYNAMIC_DATASOURCE_TRANSACTION.id());
        try (Shop shop = start(Pools.dynamic(targets()), bean, "nemcon.transaction-managers=separate")) {
            assertThat(shop.risks()).isEmpty();
        }
        try (Shop shop = start(Pools.dynamic(Map.of("first", Pools.hikari(first))), bean)) {
            assertThat(shop.risks()).isEmpty();
        }
    }

    @Test
    void jpaCannotFollowEachStatement() {
        assertThatThrownBy(() -> start(
                        Shop.Access.JPA, Pools.dynamic(targets()), "nemcon.datasource.datasource.routing=statement"))
                .hasStackTraceContaining("JPA writes its changes later");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void dsTransactionalDecidesForTheTransactionalMethodsInsideIt(boolean commits) throws Exception {
        try (Shop shop = start(Pools.dynamic(targets()))) {
            String transaction = LocalTxUtil.startTransaction();
            shop.add(1);
            Pools.under("second", () -> shop.fromTransaction(() -> shop.add(2)));
            if (commits) {
                LocalTxUtil.commit(transaction);
            } else {
                LocalTxUtil.rollback(transaction);
            }
        }

        assertThat(first.items()).isEqualTo(commits ? List.of(1) : List.of());
        assertThat(second.items()).isEqualTo(commits ? List.of(2) : List.of());
    }

    @Test
    void behindALazyProxyTheFirstStatementChoosesTheDatabase() {
        AbstractRoutingDataSource router = (AbstractRoutingDataSource) Pools.routing(targets());
        router.afterPropertiesSet();
        try (Shop shop =
                start(new LazyConnectionDataSourceProxy(router), "nemcon.datasource.datasource.routing=transaction")) {
            switchAndReturn(shop);
        }

        assertThat(second.items()).containsExactly(1, 2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReadOnlyTransactionUsesTheReadOnlyDataSourceOfALazyProxy(boolean nemcon, CapturedOutput output) {
        second.direct().execute("insert into item values (1), (2)");
        LazyConnectionDataSourceProxy proxy = new LazyConnectionDataSourceProxy(Pools.hikari(first));
        proxy.setReadOnlyDataSource(second.source());
        try (Shop shop = new Shop(nemcon, Shop.Access.JDBC_TEMPLATE, Map.of("dataSource", proxy))) {
            TransactionTemplate report = shop.transaction();
            report.setReadOnly(true);

            assertThat(report.<Long>execute(status -> shop.count())).isEqualTo(2);
            assertThat(shop.<Long>fromTransaction(shop::count)).isZero();
        }

        assertThat(output).doesNotContain("Declare that proxy as a bean");
    }

    @Test
    void aLazyProxyThatIsNoBeanIsReported(CapturedOutput output) {
        try (Shop shop = start(Pools.hikari(first))) {
            LazyConnectionDataSourceProxy proxy = new LazyConnectionDataSourceProxy(shop.source("dataSource"));
            proxy.setReadOnlyDataSource(second.source());
            TransactionTemplate report = shop.transaction();
            report.setReadOnly(true);
            report.execute(status -> new JdbcTemplate(proxy).queryForList("select id from item"));
        }

        assertThat(output).contains("Declare that proxy as a bean");
    }
}
