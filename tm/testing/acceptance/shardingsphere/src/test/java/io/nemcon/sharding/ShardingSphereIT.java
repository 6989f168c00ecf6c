package io.nemcon.sharding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.agent.ParticipantAgent;
import io.nemcon.client.Nemcon;
import io.nemcon.core.id.ResourceName;
import io.nemcon.fixtures.database.InnoDbServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.apache.shardingsphere.driver.api.yaml.YamlShardingSphereDataSourceFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionTemplate;

/** An application whose ShardingSphere configuration knows nothing of Nemcon, over two MySQL shards. */
class ShardingSphereIT {

    private static final String RULES = """
            dataSources:
              ds0:
                dataSourceClassName: com.zaxxer.hikari.HikariDataSource
                jdbcUrl: '%s'
                username: shop
                password: secret
              ds1:
                dataSourceClassName: com.zaxxer.hikari.HikariDataSource
                jdbcUrl: '%s'
                username: shop
                password: secret
            rules:
            - !SHARDING
              tables:
                item:
                  actualDataNodes: ds0.item,ds1.item
                  databaseStrategy: {standard: {shardingColumn: id, shardingAlgorithmName: parity}}
              shardingAlgorithms:
                parity: {type: INLINE, props: {algorithm-expression: 'ds${id %% 2}'}}
            """;

    private static InnoDbServer server;
    private static JdbcTemplate admin;
    private static Path rules;
    private static String url;

    @EnableAutoConfiguration
    static class ByUrl {}

    @EnableAutoConfiguration
    static class ByPool {
        @Bean
        HikariDataSource dataSource() {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl(url);
            return pool;
        }
    }

    @EnableAutoConfiguration
    static class ByBean {
        @Bean
        DataSource dataSource() throws SQLException, IOException {
            return YamlShardingSphereDataSourceFactory.createDataSource(rules.toFile());
        }
    }

    @BeforeAll
    static void createShards(@TempDir Path folder) throws IOException {
        server = InnoDbServer.startMySql();
        admin = new JdbcTemplate(new DriverManagerDataSource(server.url("")));
        admin.batchUpdate("create user shop identified by 'secret'", "grant xa_recover_admin on *.* to shop");
        for (String shard : List.of("even", "odd")) {
            admin.batchUpdate(
                    "create database " + shard,
                    "create table " + shard + ".item (id int primary key)",
                    "grant all on " + shard + ".* to shop");
        }
        String address = "jdbc:mysql://127.0.0.1:" + server.port() + "/%s?allowPublicKeyRetrieval=true";
        rules = Files.writeString(
                folder.resolve("shards.yaml"), RULES.formatted(address.formatted("even"), address.formatted("odd")));
        url = "jdbc:shardingsphere:absolutepath:" + rules;
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static ConfigurableApplicationContext start(Class<?> application, String... properties) {
        admin.batchUpdate("delete from even.item", "delete from odd.item");
        return new SpringApplicationBuilder(application)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .properties("nemcon.in-memory=true", "spring.datasource.url=" + url)
                .properties(properties)
                .run();
    }

    private static List<Integer> items() {
        return admin.queryForList(
                "select id from even.item union all select id from odd.item order by id", Integer.class);
    }

    private static void addAnd(ConfigurableApplicationContext shop, int id, Runnable more) {
        JdbcTemplate jdbc = shop.getBean(JdbcTemplate.class);
        shop.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
            jdbc.update("insert into item (id) values (?), (?)", id, id + 1);
            assertThat(jdbc.queryForList("select id from item where id in (?, ?)", id, id + 1))
                    .hasSize(2);
            more.run();
        });
    }

    @ParameterizedTest
    @ValueSource(classes = {ByUrl.class, ByPool.class, ByBean.class})
    void twoShardsCommitTogetherOrNotAtAll(Class<?> application) {
        try (ConfigurableApplicationContext shop = start(application)) {
            addAnd(shop, 1, () -> {});
            for (String lost : List.of("even", "odd")) {
                assertThatThrownBy(() -> addAnd(shop, 3, () -> killTransactionIn(lost)))
                        .isInstanceOf(RuntimeException.class);
                assertThat(items()).containsExactly(1, 2);
            }

            shop.getBean(JdbcTemplate.class).update("insert into item (id) values (5), (6)");
            assertThat(items()).containsExactly(1, 2, 5, 6);
        }
    }

    @Test
    void aShardIsRetiredWhileTheOtherKeepsWorking() {
        try (ConfigurableApplicationContext shop = start(ByUrl.class)) {
            addAnd(shop, 1, () -> {});
            ParticipantAgent agent = ParticipantAgent.of(shop.getBean(Nemcon.class));
            ResourceName odd = agent.vitals().get(1).resource();
            assertThat(odd.value()).endsWith("ds1");

            assertThat(agent.retire(odd)).isTrue();

            JdbcTemplate jdbc = shop.getBean(JdbcTemplate.class);
            shop.getBean(TransactionTemplate.class)
                    .executeWithoutResult(status -> jdbc.update("insert into item (id) values (4)"));
            assertThatThrownBy(() -> addAnd(shop, 5, () -> {})).isInstanceOf(RuntimeException.class);
            assertThat(agent.vitals()).hasSize(1);
            assertThat(items()).containsExactly(1, 2, 4);
        }
    }

    private static void killTransactionIn(String shard) {
        long session = admin.queryForObject(
                "select distinct processlist_id from performance_schema.data_locks join performance_schema.threads"
                        + " using (thread_id) where object_schema = ? and object_name = 'item'",
                Long.class,
                shard);
        admin.execute("kill " + session);
        await().until(() -> admin.queryForList("select 1 from information_schema.processlist where id = ?", session)
                .isEmpty());
    }

    @Test
    void aShardThatIsNotEnlistedCommitsEachStatementByItself() {
        try (ConfigurableApplicationContext shop =
                start(ByUrl.class, "nemcon.datasource.datasource-ds1.enlist=false")) {
            assertThatThrownBy(() -> addAnd(shop, 1, () -> {
                        throw new ArithmeticException();
                    }))
                    .isInstanceOf(ArithmeticException.class);
        }

        assertThat(items()).containsExactly(1);
    }
}
