package io.nemcon.boot.comparison;

import static io.nemcon.boot.comparison.JpaTransactionsIT.unit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NOT_SUPPORTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import io.nemcon.boot.comparison.Comparison.Result;
import io.nemcon.boot.comparison.Comparison.Run;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.LockModeType;
import jakarta.transaction.UserTransaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.data.transaction.ChainedTransactionManager;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** An application with a transaction manager for each database, without Nemcon and with managers that join. */
@SuppressWarnings("deprecation") // Applications still use ChainedTransactionManager.
class JoinedManagersIT {

    private static final List<String> DATABASES = List.of("first", "second");

    private static Comparison both;

    @EnableAutoConfiguration
    static class Shop {
        @Bean
        @Primary
        DataSource first(@Value("${first.url}") String url) {
            return DataSourceBuilder.create().url(url).build();
        }

        @Bean
        DataSource second(@Value("${second.url}") String url) {
            return DataSourceBuilder.create().url(url).build();
        }

        @Bean
        @Primary
        LocalContainerEntityManagerFactoryBean firstUnit(@Qualifier("first") DataSource source) {
            return unit(source);
        }

        @Bean
        LocalContainerEntityManagerFactoryBean secondUnit(@Qualifier("second") DataSource source) {
            return unit(source);
        }

        @Bean
        @Primary
        JpaTransactionManager firstManager(@Qualifier("firstUnit") EntityManagerFactory unit) {
            return new JpaTransactionManager(unit);
        }

        @Bean
        PlatformTransactionManager secondManager(@Qualifier("secondUnit") EntityManagerFactory unit) {
            JpaTransactionManager manager = new JpaTransactionManager(unit);
            manager.setEntityManagerInitializer(opened -> opened.setProperty("initialized", "yes"));
            return manager;
        }

        @Bean
        DataSourceTransactionManager jdbcManager(@Qualifier("second") DataSource source) {
            return new DataSourceTransactionManager(source);
        }

        @Bean
        PlatformTransactionManager chainManager(
                JpaTransactionManager first, @Qualifier("secondManager") PlatformTransactionManager second) {
            return new ChainedTransactionManager(first, second);
        }
    }

    @BeforeAll
    static void start() {
        both = Comparison.of(Shop.class, "nemcon.transaction-managers=join");
    }

    @AfterAll
    static void stop() {
        both.close();
    }

    private static TransactionTemplate method(Run run, String manager, int propagation) {
        TransactionTemplate method = new TransactionTemplate(
                run.application().getBean(manager + "Manager", PlatformTransactionManager.class));
        method.setPropagationBehavior(propagation);
        return method;
    }

    private static String in(Run run, String manager, int propagation, Consumer<TransactionStatus> work) {
        method(run, manager, propagation).executeWithoutResult(work);
        return "done";
    }

    private static String in(Run run, String manager, Consumer<TransactionStatus> work) {
        return in(run, manager, PROPAGATION_REQUIRED, work);
    }

    private static String reading(Run run, String manager, Consumer<TransactionStatus> work) {
        TransactionTemplate method = method(run, manager, PROPAGATION_REQUIRED);
        method.setReadOnly(true);
        method.executeWithoutResult(work);
        return "done";
    }

    private static EntityManager entities(Run run, String database) {
        return SharedEntityManagerCreator.createSharedEntityManager(
                run.application().getBean(database + "Unit", EntityManagerFactory.class));
    }

    private static JdbcTemplate jdbc(Run run, String database) {
        return new JdbcTemplate(run.application().getBean(database, DataSource.class));
    }

    /** Returns the outcome and the sales of both databases, which both begin with sale 9. */
    private static List<Object> play(ConfigurableApplicationContext application, Comparison.Scenario scenario) {
        Applications.outside(application, "second").execute("delete from sale; insert into sale (id) values (9)");
        Result result = Comparison.play(application, run -> {
            run.outside().execute("insert into sale (id) values (9)");
            return scenario.play(run);
        });
        assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
        return List.of(
                result.outcome(),
                result.sales().toString(),
                Applications.sales(application, "second").toString());
    }

    private static void expectOfBoth(Object outcome, String first, String second, Comparison.Scenario scenario) {
        assertThat(play(both.without(), scenario)).as("without Nemcon").containsExactly(outcome, first, second);
        expectOfNemcon(outcome, first, second, scenario);
    }

    private static void expectOfNemcon(Object outcome, String first, String second, Comparison.Scenario scenario) {
        assertThat(play(both.with(), scenario)).as("with Nemcon").containsExactly(outcome, first, second);
    }

    @ParameterizedTest
    @CsvSource({"first, second", "first, jdbc", "jdbc, first", "second, first", "chain, second"})
    void anInnerMethodOfAnotherManagerRollsBackWithTheOuterOne(String outer, String inner) {
        Consumer<Run> sell =
                run -> DATABASES.forEach(database -> jdbc(run, database).update("insert into sale (id) values (1)"));

        expectOfNemcon(
                "done",
                "[1:0, 9:0]",
                "[1:0, 9:0]",
                run -> in(run, outer, status -> in(run, inner, same -> sell.accept(run))));
        expectOfNemcon(
                ArithmeticException.class,
                "[9:0]",
                "[9:0]",
                run -> in(run, outer, status -> {
                    in(run, inner, same -> sell.accept(run));
                    throw new ArithmeticException();
                }));
    }

    @ParameterizedTest
    @ValueSource(ints = {PROPAGATION_REQUIRED, PROPAGATION_REQUIRES_NEW})
    void aChainCommitsNothingIfItsLastCommitFails(int propagation) {
        Comparison.Scenario scenario = run -> {
            assertThatThrownBy(() -> in(run, "chain", propagation, status -> {
                        entities(run, "second").persist(new Sale(1));
                        jdbc(run, "first").update("insert into sale (id, receipt) values (1, 7), (2, 7)");
                    }))
                    .hasStackTraceContaining("duplicate key");
            return in(
                    run,
                    "chain",
                    propagation,
                    status -> DATABASES.forEach(
                            database -> entities(run, database).persist(new Sale(3))));
        };

        assertThat(play(both.without(), scenario)).containsExactly("done", "[3:0, 9:0]", "[1:0, 3:0, 9:0]");
        expectOfNemcon("done", "[3:0, 9:0]", "[3:0, 9:0]", scenario);
    }

    @Test
    void aWriterUnderAReadOnlyMethodHasATransactionOfItsOwn() {
        expectOfBoth(
                ArithmeticException.class,
                "[9:0]",
                "[1:0, 9:0]",
                run -> reading(run, "first", status -> {
                    in(run, "second", inner -> entities(run, "second").persist(new Sale(1)));
                    assertThatThrownBy(() -> in(run, "second", inner -> {
                                entities(run, "second").persist(new Sale(2));
                                in(run, "second", TransactionStatus::setRollbackOnly);
                            }))
                            .isInstanceOf(UnexpectedRollbackException.class);
                    assertThat(status.isRollbackOnly()).isFalse();
                    throw new ArithmeticException();
                }));
    }

    @Test
    void anInnerMethodKeepsItsListenersLocksAndInitializer() {
        expectOfBoth(
                "done",
                "[9:0]",
                "[1:0, 9:1]",
                run -> in(run, "first", status -> {
                    in(run, "second", inner -> {
                        assertThat(entities(run, "second").getProperties()).containsKey("initialized");
                        entities(run, "second").find(Sale.class, 9, LockModeType.OPTIMISTIC_FORCE_INCREMENT);
                        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                            @Override
                            public void beforeCommit(boolean readOnly) {
                                entities(run, "second").persist(new Sale(1));
                            }
                        });
                    });
                    in(run, "second", inner -> {
                        Sale sale = entities(run, "second").find(Sale.class, 9);
                        sale.price = sale.version;
                    });
                }));
    }

    @ParameterizedTest
    @ValueSource(ints = {PROPAGATION_REQUIRES_NEW, PROPAGATION_NOT_SUPPORTED})
    void workOfASuspendedManagerIsRefused(int propagation) {
        Run run = new Run(both.with());
        List<Runnable> ways = List.of(
                () -> in(run, "first", again -> entities(run, "first").persist(new Sale(1))),
                () -> entities(run, "first").persist(new Sale(1)),
                () -> jdbc(run, "first").update("insert into sale (id) values (1)"));

        expectOfNemcon(
                "done",
                "[2:0, 3:0, 9:0]",
                "[9:0]",
                same -> in(run, "first", status -> {
                    in(run, "second", propagation, inner -> {
                        ways.forEach(way ->
                                assertThatThrownBy(way::run).hasStackTraceContaining("'firstManager' was suspended"));
                        in(
                                run,
                                "first",
                                PROPAGATION_REQUIRES_NEW,
                                own -> entities(run, "first").persist(new Sale(2)));
                    });
                    entities(run, "first").persist(new Sale(3));
                }));
    }

    @Test
    void methodsTakePartInATransactionOfUserTransaction() throws Exception {
        Run run = new Run(both.with());
        UserTransaction transaction = both.with().getBean(UserTransaction.class);
        for (boolean commits : List.of(false, true)) {
            play(both.with(), same -> "emptied");
            transaction.begin();
            DATABASES.forEach(database ->
                    in(run, database, status -> entities(run, database).persist(new Sale(1))));
            if (commits) {
                transaction.commit();
            } else {
                transaction.rollback();
            }

            DATABASES.forEach(database ->
                    assertThat(Applications.sales(both.with(), database)).hasSize(commits ? 2 : 1));
            assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"method", "transaction"})
    void methodsOfACalledServiceTakePartInTheCallersTransaction(String persistenceContext, @TempDir Path folder)
            throws Exception {
        String group = FreePorts.address();
        try (TmServer node = new TmServer(
                NodeConfig.read(null, Map.of(), List.of("node.listen=" + group, "data.folder=" + folder)), "test")) {
            node.start();
            try (Nemcon caller = Nemcon.open(NemconConfig.group(group).requestTimeout(Duration.ofSeconds(60)));
                    ConfigurableApplicationContext service = Applications.start(
                            Shop.class,
                            true,
                            "nemcon.group=" + group,
                            "nemcon.transaction-managers=join",
                            "nemcon.services.join=supported",
                            "nemcon.services.persistence-context=" + persistenceContext)) {
                Run run = new Run(service);
                for (boolean commits : List.of(false, true)) {
                    caller.userTransaction().begin();
                    serve(
                            service,
                            caller,
                            () -> in(
                                    run,
                                    "first",
                                    outer -> DATABASES.forEach(database -> in(
                                            run,
                                            database,
                                            inner -> entities(run, database).persist(new Sale(1))))));
                    serve(
                            service,
                            caller,
                            () -> in(
                                    run,
                                    "second",
                                    status -> entities(run, "second").find(Sale.class, 1).price++));
                    if (commits) {
                        caller.userTransaction().commit();
                    } else {
                        caller.userTransaction().rollback();
                    }

                    assertThat(Applications.sales(service, "first")).isEqualTo(commits ? List.of("1:0") : List.of());
                    assertThat(Applications.sales(service, "second")).isEqualTo(commits ? List.of("1:1") : List.of());
                }
            }
        }
    }

    private static void serve(ConfigurableApplicationContext service, Nemcon caller, Runnable call) {
        try (JoinedScope scope = service.getBean(Nemcon.class)
                .propagation()
                .joinOnce(caller.propagation().beginCall().numbered(), "POST /")) {
            call.run();
        }
        assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
    }

    /** Its data sources are no beans. */
    @EnableAutoConfiguration
    static class PrivateDataSources {
        @Bean
        DataSourceTransactionManager firstManager(@Value("${first.url}") String url) {
            return new DataSourceTransactionManager(new DriverManagerDataSource(url));
        }

        @Bean
        DataSourceTransactionManager secondManager(@Value("${second.url}") String url) {
            return new DataSourceTransactionManager(new DriverManagerDataSource(url));
        }
    }

    @Test
    void aDataSourceThatOnlyItsManagerKnowsTakesPartToo() {
        try (ConfigurableApplicationContext shop = Applications.start(
                PrivateDataSources.class, true, Applications.WITHOUT_JPA, "nemcon.transaction-managers=join")) {
            Run run = new Run(shop);
            JdbcTemplate first = new JdbcTemplate(shop.getBean("firstManager", DataSourceTransactionManager.class)
                    .getDataSource());

            in(run, "second", outer -> {
                in(run, "first", inner -> {
                    first.update("insert into sale (id) values (1)");
                    in(
                            run,
                            "second",
                            PROPAGATION_REQUIRES_NEW,
                            own -> assertThatThrownBy(() -> first.update("insert into sale (id) values (2)"))
                                    .hasStackTraceContaining("'firstManager' was suspended"));
                });
                outer.setRollbackOnly();
            });
            in(run, "first", status -> first.update("insert into sale (id) values (3)"));

            assertThat(Applications.sales(shop, "first")).containsExactly("3:0");
        }
    }

    @EnableAutoConfiguration
    static class Subclass {
        @Bean
        PlatformTransactionManager transactionManager(DataSource source) {
            return new DataSourceTransactionManager(source) {};
        }
    }

    @Test
    void aSubclassOfAManagerStopsTheStart() {
        assertThatThrownBy(() -> Applications.start(
                        Subclass.class,
                        true,
                        Applications.WITHOUT_JPA,
                        "spring.datasource.url=jdbc:h2:mem:subclass",
                        "nemcon.transaction-managers=join"))
                .hasStackTraceContaining("'transactionManager' cannot join, because it is a subclass");
    }
}
