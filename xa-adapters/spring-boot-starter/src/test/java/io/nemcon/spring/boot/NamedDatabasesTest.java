package io.nemcon.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.JdbcConnectionDetails;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Which of the named databases an application uses is never a guess that nobody is told of. */
class NamedDatabasesTest {

    @ImportAutoConfiguration(NemconAutoConfiguration.class)
    static class Shop {}

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(NemconAutoConfiguration.class, DataSourceAutoConfiguration.class))
            .withPropertyValues("nemcon.in-memory=true", url("orders"));

    private static String url(String name) {
        return "nemcon.datasource." + name + ".url=jdbc:h2:mem:named_" + name + ";DB_CLOSE_DELAY=-1";
    }

    private static JdbcConnectionDetails container(String url) {
        JdbcConnectionDetails details = mock(JdbcConnectionDetails.class);
        when(details.getJdbcUrl()).thenReturn(url);
        return details;
    }

    @ParameterizedTest
    @CsvSource({"orders, stock", "stock, orders"})
    void theFirstArgumentNamesThePrimaryDatabase(String first, String second) {
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .run("--nemcon.in-memory=true", "input.csv", "--" + url(first), "--" + url(second))) {
            assertThat(context.getBean(DataSource.class)).isSameAs(context.getBean(first));
        }
    }

    @Test
    void aDatabaseWithoutPropertiesIsNamedInTheFailure() {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(NemconAutoConfiguration.class))
                .withPropertyValues("nemcon.in-memory=true", "nemcon.datasource.stock=")
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("stock"));
    }

    @Test
    void aDataSourceThatWasRegisteredAsAnObjectDoesNotPreventTheStart() {
        application
                .withInitializer(context -> context.getBeanFactory()
                        .registerSingleton("reports", new DriverManagerDataSource("jdbc:h2:mem:reports")))
                .withPropertyValues("nemcon.datasource.orders.primary=true")
                .run(context -> assertThat(context).hasNotFailed().hasBean("orders"));
    }

    @Test
    void theFirstOfATestsPropertiesNamesThePrimaryDatabase() {
        application
                .withPropertyValues(url("archive"))
                .run(context -> assertThat(context.getBean(DataSource.class)).isSameAs(context.getBean("orders")));
    }

    @Test
    void thePropertyChoosesThePrimaryDatabase() {
        application
                .withPropertyValues(url("stock"), "nemcon.datasource.stock.primary=true")
                .run(context -> assertThat(context.getBean(DataSource.class)).isSameAs(context.getBean("stock")));
    }

    @ParameterizedTest
    @CsvSource({
        "nemcon.datasource.orders.primary=true, are all declared primary",
        "spring.datasource.url=jdbc:h2:mem:not_opened, the bean 'dataSource' is the primary DataSource"
    })
    void twoPrimaryDatabasesAreRefused(String other, String message) {
        application
                .withPropertyValues(url("stock"), "nemcon.datasource.stock.primary=true", other)
                .run(context -> assertThat(context).getFailure().hasMessageContaining(message));
    }

    @ParameterizedTest
    @CsvSource({"unrelated=true", "spring.datasource.url=jdbc:h2:mem:not_opened"})
    void aContainerThatWouldBeIgnoredIsRefusedBeforeADatabaseIsOpened(String property) {
        application
                .withPropertyValues("nemcon.datasource.orders.url=jdbc:h2:mem:real;IFEXISTS=TRUE", property)
                .withBean(
                        "postgres",
                        JdbcConnectionDetails.class,
                        () -> container("jdbc:postgresql://localhost:32768/test"))
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContainingAll("[postgres]", "would be ignored", "@DynamicPropertySource"));
    }

    @Test
    void aDataSourceBeanExcusesAContainerOnlyIfItConnectsToIt() {
        ApplicationContextRunner withOwnBean = application
                .withPropertyValues("nemcon.datasource.orders.primary=true")
                .withBean("own", DataSource.class, () -> new DriverManagerDataSource("jdbc:h2:mem:own_bean"));

        withOwnBean
                .withBean("postgres", JdbcConnectionDetails.class, () -> container("jdbc:postgresql://localhost/test"))
                .run(context -> assertThat(context).getFailure().hasMessageContaining("would be ignored"));
        withOwnBean
                .withBean("h2", JdbcConnectionDetails.class, () -> container("jdbc:h2:mem:own_bean"))
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void thePropertyMakesADataSourceBeanThePrimaryOne() {
        application
                .withBean("own", DataSource.class, () -> new DriverManagerDataSource("jdbc:h2:mem:own_primary"))
                .withPropertyValues("nemcon.datasource.own.primary=true")
                .run(context -> assertThat(context.getBean(DataSource.class)).isSameAs(context.getBean("own")));
    }

    @Test
    void aContainerThatHasOneOfTheDatabasesIsAcceptedBesideThatOfAnotherProgram() {
        application
                .withPropertyValues(
                        "nemcon.datasource.reports.url=jdbc:postgresql://localhost/reports",
                        "nemcon.datasource.reports.enlist=false") // so that nothing connects to it
                .withBean("other", JdbcConnectionDetails.class, () -> container("jdbc:postgresql://localhost:5433/b"))
                .withBean(
                        "own",
                        JdbcConnectionDetails.class,
                        () -> container("jdbc:postgresql://127.0.0.1:5432/postgres?a=b"))
                .run(context -> assertThat(context).hasNotFailed());
    }
}
