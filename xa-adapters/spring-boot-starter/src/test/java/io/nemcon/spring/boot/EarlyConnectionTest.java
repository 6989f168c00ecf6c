package io.nemcon.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A write through a connection that was taken before its thread's transaction began. */
class EarlyConnectionTest {

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(NemconAutoConfiguration.class))
            .withPropertyValues(
                    "nemcon.in-memory=true",
                    "nemcon.datasource.orders.url=jdbc:h2:mem:" + UUID.randomUUID(),
                    "nemcon.datasource.orders.primary=true");

    @Test
    void commitsByItselfAsWithoutNemconIfThereIsOneDatabase() {
        application.run(context -> {
            writeThroughEarlyConnection(context);

            assertThat(sales(context)).isOne();
        });
    }

    @Test
    void isRefusedBesideASecondDatabase() {
        application
                .withPropertyValues("nemcon.datasource.stock.url=jdbc:h2:mem:" + UUID.randomUUID())
                .run(context -> {
                    assertThatThrownBy(() -> writeThroughEarlyConnection(context))
                            .hasStackTraceContaining("refused risk connection-outside-transaction:orders");

                    assertThat(sales(context)).isZero();
                });
    }

    private static void writeThroughEarlyConnection(ApplicationContext context) throws SQLException {
        try (Connection connection = context.getBean("orders", DataSource.class).getConnection()) {
            JdbcTemplate early = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
            early.execute("create table sale (id int)");
            new TransactionTemplate(context.getBean(PlatformTransactionManager.class)).executeWithoutResult(status -> {
                early.update("insert into sale values (1)");
                status.setRollbackOnly();
            });
        }
    }

    private static Integer sales(ApplicationContext context) {
        return new JdbcTemplate(context.getBean("orders", DataSource.class))
                .queryForObject("select count(*) from sale", Integer.class);
    }
}
