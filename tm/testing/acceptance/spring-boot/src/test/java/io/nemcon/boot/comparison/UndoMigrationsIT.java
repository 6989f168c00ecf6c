package io.nemcon.boot.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;

import io.nemcon.boot.comparison.Comparison.Run;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A database in undo mode whose tables are created and changed by migrations at the start. */
class UndoMigrationsIT {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "flyway.locations | item | classpath:db/undo/first | classpath:db/undo/first,classpath:db/undo/second",
                "liquibase.change-log | * | classpath:db/undo/first.sql | classpath:db/undo/second.sql"
            })
    void aRollbackRestoresTheRowsAfterTheFirstStartAndAfterAReleaseThatChangesColumns(
            String key, String tables, String first, String second) {
        String url = Applications.newDatabase(key.substring(0, key.indexOf('.')));

        assertThat(rowsAfterRollback(url, tables, key + "=" + first)).containsExactly(Map.of("id", 1, "junk", 0));
        assertThat(rowsAfterRollback(url, tables, key + "=" + second)).containsExactly(Map.of("id", 1, "pieces", 7));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "flyway.locations | item | classpath:db/undo/first | classpath:db/undo/first,classpath:db/undo/second",
                "liquibase.change-log | * | classpath:db/undo/first.sql | classpath:db/undo/second.sql"
            })
    void springBootsOwnMigrationsWorkForThePrimaryDatabase(String key, String tables, String first, String second) {
        String tool = key.substring(0, key.indexOf('.'));
        String url = Applications.newDatabase("primary_" + tool);

        assertThat(rowsOfPrimary(url, tables, tool, key + "=" + first)).containsExactly(Map.of("id", 1, "junk", 0));
        assertThat(rowsOfPrimary(url, tables, tool, key + "=" + second)).containsExactly(Map.of("id", 1, "pieces", 7));
    }

    /** On MariaDB and MySQL the undo log's tables are in the schema when Flyway first looks at it. */
    @Test
    void flywayTakesASchemaWithOnlyNemconsTablesForEmpty() {
        String url = Applications.newDatabase("not_quite_empty");
        new JdbcTemplate(new DriverManagerDataSource(url)).execute("create table nemcon_branch (tx int primary key)");

        assertThat(rowsOfPrimary(url, "item", "flyway", "flyway.locations=classpath:db/undo/first"))
                .containsExactly(Map.of("id", 1, "junk", 0));
    }

    @Test
    void aRefusalThatKeepsTheCorrectingMigrationFromRunningNamesAWayOut() {
        String url = Applications.newDatabase("refused_migration");
        String first = "flyway.locations=classpath:db/undo/first";
        String broken = first + ",classpath:db/undo/broken";
        String repaired = broken + ",classpath:db/undo/repaired";
        rowsOfPrimary(url, "item", "flyway", first);
        assertThatThrownBy(() -> rowsOfPrimary(url, "item", "flyway", broken)).hasStackTraceContaining("primary key");

        assertThatThrownBy(() -> rowsOfPrimary(url, "item", "flyway", repaired))
                .hasStackTraceContaining("start the application once with nemcon.enabled=false");
        Applications.start(
                        JdbcTransactionsIT.Shop.class,
                        false,
                        Applications.WITHOUT_JPA,
                        "spring.datasource.url=" + url,
                        "spring.flyway.enabled=true",
                        "spring." + repaired)
                .close();

        assertThat(rowsOfPrimary(url, "item", "flyway", repaired)).containsExactly(Map.of("id", 1, "junk", 0));
    }

    private static List<Map<String, Object>> rowsOfPrimary(String url, String tables, String tool, String migrations) {
        return rollBack(
                "dataSource",
                "sales",
                Applications.WITHOUT_JPA,
                "spring.datasource.url=" + url,
                "spring.datasource.mode=undo",
                "spring.datasource.undo-tables=" + tables,
                "spring." + tool + ".enabled=true",
                "spring." + migrations,
                "nemcon.datasource.sales.url=${first.url}",
                "nemcon.datasource.sales.mode=local");
    }

    private static List<Map<String, Object>> rowsAfterRollback(String url, String tables, String migrations) {
        return rollBack(
                "stock",
                "dataSource",
                Applications.WITHOUT_JPA,
                "spring.datasource.url=${first.url}",
                "spring.datasource.mode=local",
                "nemcon.datasource.stock.url=" + url,
                "nemcon.datasource.stock.mode=undo",
                "nemcon.datasource.stock.undo-tables=" + tables,
                "nemcon.datasource.stock." + migrations);
    }

    /**
     * The other database can't prepare, so it commits last, and finds its duplicate when the items are gone already.
     */
    private static List<Map<String, Object>> rollBack(String stockBean, String salesBean, String... properties) {
        try (ConfigurableApplicationContext shop =
                Applications.start(JdbcTransactionsIT.Shop.class, true, properties)) {
            JdbcTemplate stock = new JdbcTemplate(shop.getBean(stockBean, DataSource.class));
            JdbcTemplate sales = new JdbcTemplate(shop.getBean(salesBean, DataSource.class));
            assertThatThrownBy(() -> new Run(shop).in(PROPAGATION_REQUIRED, status -> {
                        stock.update("delete from item");
                        sales.update("insert into sale (id, receipt) values (1, 7), (2, 7)");
                    }))
                    .isInstanceOf(DuplicateKeyException.class);
            return stock.queryForList("select * from item");
        }
    }
}
