package io.nemcon.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.agent.ParticipantAgent;
import io.nemcon.agent.VitalSigns;
import io.nemcon.client.Nemcon;
import io.nemcon.spring.boot.datasource.DataSourceEnlister;
import io.nemcon.spring.boot.failure.NameTakenAnalyzer;
import io.nemcon.spring.boot.ledger.LedgerFolders;
import io.nemcon.xa.NemconDataSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.JdbcConnectionDetails;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.jta.JtaAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

class NemconAutoConfigurationIT {

    @TempDir
    Path folder;

    private ApplicationContextRunner application;

    @BeforeEach
    void anApplicationWithNothingButProperties() {
        application = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        NemconAutoConfiguration.class,
                        DataSourceAutoConfiguration.class,
                        JtaAutoConfiguration.class,
                        TransactionAutoConfiguration.class))
                .withPropertyValues("nemcon.folder=" + folder.resolve("ledger"), "spring.application.name=shop");
    }

    private static String url(String database) {
        return "jdbc:h2:mem:" + database + ";DB_CLOSE_DELAY=-1";
    }

    @Test
    void anEmptyGroupIsRefusedByTheNameOfItsProperty() {
        application
                .withPropertyValues("nemcon.group=")
                .run(context ->
                        assertThat(context).getFailure().rootCause().hasMessageStartingWith("nemcon.group is empty"));
    }

    @Test
    void twoDatabasesAreOneTransaction() {
        application
                .withUserConfiguration(Shop.class)
                .withPropertyValues(
                        "nemcon.datasource.orders.url=" + url("boot_orders"),
                        "nemcon.datasource.orders.hikari.maximum-pool-size=3",
                        "nemcon.datasource.stock.url=" + url("boot_stock"))
                .run(context -> {
                    assertThat(context).hasNotFailed().hasSingleBean(JtaTransactionManager.class);
                    assertThat(context.getBean(DataSource.class)).isSameAs(context.getBean("orders"));
                    JdbcTemplate orders = new JdbcTemplate(context.getBean("orders", DataSource.class));
                    JdbcTemplate stock = new JdbcTemplate(context.getBean("stock", DataSource.class));
                    orders.execute("CREATE TABLE item_ordered(item INT)");
                    stock.execute("CREATE TABLE item(id INT PRIMARY KEY, pieces INT CHECK (pieces >= 0))");
                    stock.update("INSERT INTO item VALUES (42, 1)");

                    context.getBean(Shop.class).order(42);
                    assertThatThrownBy(() -> context.getBean(Shop.class).order(42))
                            .hasMessageContaining("constraint violation");

                    assertThat(orders.queryForObject("SELECT count(*) FROM item_ordered", Integer.class))
                            .isEqualTo(1);
                    assertThat(stock.queryForObject("SELECT pieces FROM item", Integer.class))
                            .isZero();
                });
    }

    /** As a password does that comes from the environment. */
    @Test
    void thePrimaryDatabaseStaysTheFirstOneWhereAnotherOnesPropertyIsOverridden() {
        application
                .withPropertyValues(
                        "nemcon.datasource.orders.url=" + url("boot_overridden_orders"),
                        "nemcon.datasource.stockItems.url=" + url("boot_overridden_stock"))
                .withInitializer(context -> context.getEnvironment()
                        .getPropertySources()
                        .addFirst(new SystemEnvironmentPropertySource(
                                "test-" + StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
                                Map.of("NEMCON_DATASOURCE_STOCKITEMS_HIKARI_MAXIMUMPOOLSIZE", "3"))))
                .run(context -> {
                    assertThat(context).hasNotFailed();
                    assertThat(context.getBeansOfType(DataSource.class)).containsOnlyKeys("orders", "stockItems");
                    assertThat(context.getBean(DataSource.class)).isSameAs(context.getBean("orders"));
                });
    }

    @Test
    void oneDatabaseOfSpringsOwnPropertiesTakesPart() {
        application
                .withPropertyValues("spring.datasource.url=" + url("boot_one"))
                .run(context -> assertThat(context)
                        .hasNotFailed()
                        .hasSingleBean(DataSource.class)
                        .getBean(HikariDataSource.class)
                        .matches(DataSourceEnlister::isEnlisted));
    }

    /** As with an embedded database, or one that a container of a test offers. */
    @Test
    void aPoolThatSpringBootMakesWithoutAUrlTakesPart() {
        application.run(context -> {
            assertThat(context).hasNotFailed();
            DataSource database = context.getBean(DataSource.class);
            assertThat(database).isInstanceOf(HikariDataSource.class);
            JdbcTemplate jdbc = new JdbcTemplate(database);
            jdbc.execute("CREATE TABLE item(id INT)");
            new TransactionTemplate(context.getBean(JtaTransactionManager.class)).executeWithoutResult(status -> {
                jdbc.update("INSERT INTO item VALUES (1)");
                status.setRollbackOnly();
            });
            assertThat(jdbc.queryForObject("SELECT count(*) FROM item", Integer.class))
                    .isZero();
        });
    }

    @Test
    void aSecondDatabaseIsOneLineMoreAndTheFirstStaysThePrimaryOne() {
        application
                .withPropertyValues(
                        "spring.datasource.url=" + url("boot_first"),
                        "nemcon.datasource.stock.url=" + url("boot_second"))
                .run(context -> {
                    assertThat(context).hasNotFailed();
                    assertThat(context.getBeansOfType(DataSource.class)).containsOnlyKeys("dataSource", "stock");
                    assertThat(context.getBean(DataSource.class)).isSameAs(context.getBean("dataSource"));
                    assertThat(context.getBean(NemconDataSource.class)).isSameAs(context.getBean("dataSource"));
                });
    }

    @Test
    void aDatabaseWithoutAnAdapterTakesPartThroughItsDriversXaDataSource() {
        System.setProperty(
                "derby.stream.error.file", Path.of("target", "derby.log").toString());
        application
                .withPropertyValues(
                        "nemcon.datasource.stock.xa-data-source=org.apache.derby.jdbc.EmbeddedXADataSource",
                        "nemcon.datasource.stock.properties.database-name=memory:boot_derby",
                        "nemcon.datasource.stock.properties.create-database=create")
                .run(context -> {
                    assertThat(context).hasNotFailed();
                    JdbcTemplate stock = new JdbcTemplate(context.getBean("stock", DataSource.class));
                    stock.execute("CREATE TABLE item(id INT)");
                    TransactionTemplate transaction =
                            new TransactionTemplate(context.getBean(JtaTransactionManager.class));
                    transaction.executeWithoutResult(status -> stock.update("INSERT INTO item VALUES (1)"));
                    transaction.executeWithoutResult(status -> {
                        stock.update("INSERT INTO item VALUES (2)");
                        status.setRollbackOnly();
                    });
                    assertThat(stock.queryForList("SELECT id FROM item", Integer.class))
                            .containsExactly(1);
                });
    }

    /** Nothing waits for it but the client, and the databases are closed after that. */
    @Test
    void aTransactionUnderWayEndsAsItWasToWhileTheApplicationCloses() {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        CompletableFuture<Void> closing = new CompletableFuture<>();
        CompletableFuture<?>[] work = new CompletableFuture<?>[1];
        application
                .withPropertyValues("spring.datasource.url=" + url("boot_closing"))
                .run(context -> {
                    JdbcTemplate jdbc = new JdbcTemplate(context.getBean(DataSource.class));
                    jdbc.execute("CREATE TABLE item(id INT)");
                    TransactionTemplate transaction =
                            new TransactionTemplate(context.getBean(JtaTransactionManager.class));
                    work[0] = CompletableFuture.runAsync(() -> transaction.executeWithoutResult(status -> {
                        jdbc.update("INSERT INTO item VALUES (1)");
                        begun.complete(null);
                        closing.join();
                        jdbc.update("INSERT INTO item VALUES (2)");
                    }));
                    begun.join();
                    context.getSourceApplicationContext()
                            .addApplicationListener((ApplicationListener<ContextClosedEvent>)
                                    event -> CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS)
                                            .execute(() -> closing.complete(null)));
                });

        assertThat(work[0]).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void aDatabaseAndAnotherBeanOfOneNameAreToldApart() {
        application
                .withBean("orders", String.class, () -> "a repository, say")
                .withPropertyValues("nemcon.datasource.orders.url=" + url("boot_taken"))
                .run(context -> assertThat(new NameTakenAnalyzer()
                                .analyze(context.getStartupFailure())
                                .getDescription())
                        .contains("DataSource bean 'orders'", "another bean has that name"));
    }

    @Test
    void aDatabaseWithoutUrlIsToldWhichPropertyIsMissing() {
        application
                .withPropertyValues("nemcon.datasource.orders.username=app")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining(
                                "database 'orders' could not be opened: resource orders: no url was given"));
    }

    @Test
    void aDataSourceOfTheApplicationGoesBeforeTheUrlAndTakesPart() {
        application
                .withBean("orders", DataSource.class, () -> new DriverManagerDataSource(url("boot_own")))
                .withPropertyValues("spring.datasource.url=" + url("boot_unused"))
                .run(context -> {
                    assertThat(context).hasNotFailed().hasSingleBean(DataSource.class);
                    assertThat(context.getBean(DriverManagerDataSource.class)
                                    .unwrap(NemconDataSource.class)
                                    .name())
                            .hasToString("shop-orders");
                });
    }

    @Test
    void aDataSourceStaysAsItIsUnderATransactionManagerOfTheApplication() {
        DataSource own = new DriverManagerDataSource(url("boot_own_manager"));
        application
                .withBean(DataSource.class, () -> own)
                .withBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(own))
                .run(context -> assertThat(context.getBean(DataSource.class)).isSameAs(own));
    }

    /** Testcontainers and Docker Compose provide them, and the URL is then that of the developer's real database. */
    @Test
    void connectionDetailsGoBeforeTheUrl() {
        application
                .withBean(JdbcConnectionDetails.class, () -> containerDetails(url("boot_container")))
                .withPropertyValues("spring.datasource.url=" + url("boot_real"))
                .run(context -> assertThat(new JdbcTemplate(
                                        context.getBean(DataSource.class).unwrap(NemconDataSource.class))
                                .queryForObject("SELECT DATABASE()", String.class))
                        .isEqualTo("BOOT_CONTAINER"));
    }

    private static JdbcConnectionDetails containerDetails(String url) {
        JdbcConnectionDetails details = mock(JdbcConnectionDetails.class, CALLS_REAL_METHODS);
        when(details.getJdbcUrl()).thenReturn(url);
        when(details.getUsername()).thenReturn("sa");
        when(details.getPassword()).thenReturn("");
        return details;
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void propertiesThatHaveNoEffectAreNamed(CapturedOutput output) {
        application
                .withPropertyValues(
                        "spring.datasource.url=" + url("boot_ignored"),
                        "spring.datasource.hikari.minimum-idle=1",
                        "nemcon.datasource.beside.url=" + url("boot_beside"),
                        "spring.datasource.tomcat.max-active=3",
                        "spring.jta.enabled=false")
                .run(context -> assertThat(output)
                        .containsPattern("WARN.*spring.datasource.tomcat.max-active")
                        .containsPattern("WARN.*spring.jta.enabled"));
    }

    @Test
    void anIsolationLevelThatWouldBeLostWithItsPoolStopsTheStart() {
        ApplicationContextRunner beside = application.withPropertyValues(
                "spring.datasource.url=" + url("boot_lost"),
                "nemcon.datasource.beside.url=" + url("boot_beside_lost"),
                "spring.datasource.tomcat.default-transaction-isolation=8");

        beside.run(context -> assertThat(context).hasNotFailed());
        beside.withPropertyValues("spring.datasource.type=org.apache.tomcat.jdbc.pool.DataSource")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("refused risk unknown-property:spring.datasource.tomcat"));
    }

    @Test
    void aBeanOfTheApplicationCanPrepareThroughItsDriversXaDataSource() {
        application
                .withBean(
                        "orderDataSource",
                        DataSource.class,
                        () -> new DriverManagerDataSource("jdbc:hsqldb:mem:boot_orders", "sa", ""))
                .withBean(
                        "stockDataSource",
                        DataSource.class,
                        () -> new DriverManagerDataSource("jdbc:hsqldb:mem:boot_stock", "sa", ""))
                .withPropertyValues(
                        "nemcon.datasource.orderdatasource.xa-data-source=org.hsqldb.jdbc.pool.JDBCXADataSource")
                .run(context -> {
                    List<JdbcTemplate> both = context.getBeansOfType(DataSource.class).values().stream()
                            .map(JdbcTemplate::new)
                            .toList();
                    both.forEach(jdbc -> jdbc.execute("CREATE TABLE item(id INT)"));
                    new TransactionTemplate(context.getBean(JtaTransactionManager.class))
                            .executeWithoutResult(
                                    status -> both.forEach(jdbc -> jdbc.update("INSERT INTO item VALUES (1)")));

                    assertThat(both)
                            .map(jdbc -> jdbc.queryForObject("SELECT COUNT(*) FROM item", Integer.class))
                            .containsExactly(1, 1);
                });
    }

    /** HSQLDB has no network timeout, and HikariCP closes a connection on which that is refused. */
    @Test
    void aDatabaseWithoutAnAdapterTakesPartInLocalModeByItsUrl() {
        application
                .withPropertyValues("spring.datasource.url=jdbc:hsqldb:mem:boot_local")
                .run(context -> {
                    JdbcTemplate jdbc =
                            new JdbcTemplate(context.getBean(DataSource.class).unwrap(NemconDataSource.class));
                    jdbc.execute("CREATE TABLE item(id INT)");
                    TransactionTemplate transaction =
                            new TransactionTemplate(context.getBean(JtaTransactionManager.class));
                    transaction.executeWithoutResult(status -> jdbc.update("INSERT INTO item VALUES (1)"));
                    transaction.executeWithoutResult(status -> {
                        jdbc.update("INSERT INTO item VALUES (2)");
                        status.setRollbackOnly();
                    });
                    assertThat(jdbc.queryForList("SELECT id FROM item", Integer.class))
                            .containsExactly(1);
                });
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aBeanThatAsksForJpasTransactionManagerIsToldWhichTypeToUse(CapturedOutput output) {
        SpringApplication batch = new SpringApplication(WithSpringJdbc.class, Step.class);
        batch.setWebApplicationType(WebApplicationType.NONE);

        assertThatThrownBy(() -> batch.run("--nemcon.in-memory=true", "--spring.datasource.url=" + url("boot_step")))
                .isNotNull();

        assertThat(output).contains("asks for a JpaTransactionManager", "to PlatformTransactionManager");
    }

    static class Step {
        Step(JpaTransactionManager manager) {}
    }

    @Test
    void anApplicationWithoutAJdbcDriverStartsWithoutADataSource() {
        ClassLoader noDrivers = new FilteredClassLoader(
                FilteredClassLoader.PackageFilter.of("org.h2", "org.apache.derby", "org.hsqldb"),
                FilteredClassLoader.ClassPathResourceFilter.of(
                        new ClassPathResource("META-INF/services/java.sql.Driver")));
        SpringApplication caller = new SpringApplication(new DefaultResourceLoader(noDrivers), WithSpringJdbc.class);
        caller.setWebApplicationType(WebApplicationType.NONE);

        try (ConfigurableApplicationContext context = caller.run("--nemcon.in-memory=true")) {
            assertThat(context.getBeanNamesForType(DataSource.class)).isEmpty();
            assertThat(context.getBeanNamesForType(JtaTransactionManager.class)).hasSize(1);
        }
    }

    @Test
    void theDefaultLedgerFolderIsDeletedOnlyIfAllItsDatabasesWereInMemory() {
        Path ledger = folder.resolve("nemcon-data");
        ApplicationContextRunner inDefaultFolder = application
                .withPropertyValues("nemcon.folder=")
                .withBean(
                        "folders", LedgerFolders.class, () -> new LedgerFolders(ledger), bean -> bean.setPrimary(true));
        ApplicationContextRunner inMemory =
                inDefaultFolder.withPropertyValues("nemcon.datasource.orders.url=" + url("boot_needless"));

        inMemory.run(context -> awaitAgents(context.getBean(Nemcon.class), ledger));
        assertThat(folder).isEmptyDirectory();

        inDefaultFolder
                .withPropertyValues("nemcon.datasource.stock.url=jdbc:h2:" + folder.resolve("stock"))
                .run(context -> awaitAgents(context.getBean(Nemcon.class), ledger));
        inMemory.run(context -> awaitAgents(context.getBean(Nemcon.class), ledger));
        assertThat(ledger).isNotEmptyDirectory();
    }

    private static void awaitAgents(Nemcon nemcon, Path ledger) {
        assertThat(ledger).isDirectory();
        await().until(() -> ParticipantAgent.of(nemcon).vitals().stream().allMatch(VitalSigns::active));
    }

    @Test
    void switchedOffItIsNotThere() {
        application
                .withPropertyValues("nemcon.enabled=false")
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(Nemcon.class));
    }

    @Test
    void aDatabaseThatDoesNotAnswerIsNamed() {
        application
                .withPropertyValues("nemcon.datasource.orders.url=jdbc:h2:" + folder + "/none;IFEXISTS=TRUE")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasRootCauseInstanceOf(java.sql.SQLException.class)
                        .hasStackTraceContaining("database 'orders' could not be opened"));
    }

    /** What Spring Boot prints when it can't start. */
    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aMistakeIsToldWithWhatMendsIt(CapturedOutput output) {
        SpringApplication wrong = new SpringApplication(Empty.class);
        wrong.setWebApplicationType(WebApplicationType.NONE);

        assertThatThrownBy(() -> wrong.run(
                        "--nemcon.folder=" + folder.resolve("ledger"),
                        "--nemcon.datasource.orders.url=jdbc:h2:" + folder + "/none;IFEXISTS=TRUE"))
                .isNotNull();

        assertThat(output)
                .contains(
                        "APPLICATION FAILED TO START",
                        "database 'orders' could not be opened",
                        "nemcon.datasource.orders.url");
    }

    @Configuration
    @EnableAutoConfiguration
    static class Empty {}

    @ImportAutoConfiguration({NemconAutoConfiguration.class, DataSourceAutoConfiguration.class})
    static class WithSpringJdbc {}

    /** Changes two databases, or neither. */
    @Configuration
    static class Shop {

        private JdbcTemplate orders;
        private JdbcTemplate stock;

        @Bean
        Object wired(@Qualifier("orders") DataSource orders, @Qualifier("stock") DataSource stock) {
            this.orders = new JdbcTemplate(orders);
            this.stock = new JdbcTemplate(stock);
            return this.orders;
        }

        @Transactional
        void order(int item) {
            orders.update("INSERT INTO item_ordered(item) VALUES (?)", item);
            stock.update("UPDATE item SET pieces = pieces - 1 WHERE id = ?", item);
        }
    }
}
