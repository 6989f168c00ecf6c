package io.nemcon.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.container.ContainerImageMetadata;
import org.springframework.boot.autoconfigure.jdbc.JdbcConnectionDetails;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Which applications start with a database that does not force its commits, and whose user cannot change that. */
class UnforcedCommitsTest {

    private static final String SECOND_DATABASE = "nemcon.datasource.stock.url=jdbc:h2:mem:unforced_stock";

    private String url;
    private ApplicationContextRunner application;

    @BeforeEach
    void createDatabase(@TempDir Path folder) throws SQLException {
        url = "jdbc:h2:" + folder.resolve("orders");
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("create user app password ''");
            statement.execute("grant alter any schema to app");
        }
        application = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(NemconAutoConfiguration.class))
                .withPropertyValues(
                        "nemcon.folder=" + folder.resolve("ledger"),
                        "nemcon.datasource.orders.url=" + url,
                        "nemcon.datasource.orders.username=app",
                        "nemcon.datasource.orders.mode=local",
                        "nemcon.datasource.orders.primary=true");
    }

    private JdbcConnectionDetails connectionDetails() {
        JdbcConnectionDetails details = mock(JdbcConnectionDetails.class);
        when(details.getJdbcUrl()).thenReturn(url);
        return details;
    }

    @Test
    void theOnlyDatabaseStarts() {
        application.run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void aSecondDatabaseStopsTheStart() {
        application
                .withPropertyValues(SECOND_DATABASE)
                .withBean(JdbcConnectionDetails.class, this::connectionDetails)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("unforced-commits:orders"));
    }

    @Test
    void aContainerThatSpringBootHasStartedIsSpared() {
        application
                .withPropertyValues(SECOND_DATABASE)
                .withBean(
                        "container",
                        JdbcConnectionDetails.class,
                        this::connectionDetails,
                        new ContainerImageMetadata("h2")::addTo)
                .run(context -> assertThat(context).hasNotFailed());
    }
}
