package io.nemcon.boot.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;

import io.nemcon.boot.comparison.Comparison.Result;
import io.nemcon.boot.comparison.Comparison.Run;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.transaction.UserTransaction;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.hibernate.Session;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** JPA with Spring Boot's persistence unit, and with units and pools that the application declares. */
class JpaTransactionsIT {

    @EnableAutoConfiguration
    static class BootsUnit {}

    @EnableAutoConfiguration
    static class OwnUnit {

        @Bean
        DataSource dataSource(@Value("${first.url}") String url) {
            return DataSourceBuilder.create().url(url).build();
        }

        @Bean
        LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource source) {
            return unit(source);
        }
    }

    @EnableAutoConfiguration
    static class TwoUnits {

        @Bean
        @Primary
        LocalContainerEntityManagerFactoryBean firstUnit(@Qualifier("first") DataSource source) {
            return unit(source);
        }

        @Bean
        LocalContainerEntityManagerFactoryBean secondUnit(@Qualifier("second") DataSource source) {
            return unit(source);
        }
    }

    static LocalContainerEntityManagerFactoryBean unit(DataSource source) {
        LocalContainerEntityManagerFactoryBean unit = new LocalContainerEntityManagerFactoryBean();
        unit.setDataSource(source);
        unit.setPackagesToScan(Sale.class.getPackageName());
        unit.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        return unit;
    }

    static EntityManager entities(Run run) {
        return SharedEntityManagerCreator.createSharedEntityManager(
                run.application().getBean(EntityManagerFactory.class));
    }

    private static String sellByOwnCommit(Run run, int id) {
        try (EntityManager own =
                run.application().getBean(EntityManagerFactory.class).createEntityManager()) {
            own.getTransaction().begin();
            own.persist(new Sale(id));
            own.getTransaction().commit();
            return "done";
        }
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    abstract static class Scenarios {

        private Comparison both;

        abstract Comparison compare();

        @BeforeAll
        void start() {
            both = compare();
        }

        @AfterAll
        void stop() {
            both.close();
        }

        @Test
        void aCommitWritesAndARollbackDoesNot() {
            both.expect(ArithmeticException.class, List.of("1:0"), run -> {
                run.in(PROPAGATION_REQUIRED, status -> entities(run).persist(new Sale(1)));
                return run.in(PROPAGATION_REQUIRED, status -> {
                    entities(run).persist(new Sale(2));
                    entities(run).flush();
                    throw new ArithmeticException();
                });
            });
        }

        @Test
        void aDuplicateKeyAtTheCommitKeepsItsException() {
            both.expect(DataIntegrityViolationException.class, List.of("1:0"), run -> {
                run.sell(1);
                return run.in(PROPAGATION_REQUIRED, status -> entities(run).persist(new Sale(1)));
            });
        }

        @Test
        void workOnTheSessionsConnectionIsPartOfTheTransaction() {
            both.expect(
                    List.of(1, 1),
                    List.of(),
                    run -> run.transaction().execute(status -> {
                        status.setRollbackOnly();
                        int inserted = entities(run).unwrap(Session.class).doReturningWork(connection -> {
                            try (Statement statement = connection.createStatement()) {
                                return statement.executeUpdate("insert into sale (id) values (1)");
                            }
                        });
                        return List.of(inserted, run.jdbc().queryForObject("select count(*) from sale", Integer.class));
                    }));
        }

        @Test
        void itsCommitInsideATransactionIsRefusedWithNemcon() {
            Comparison.Scenario inside = run -> run.in(PROPAGATION_REQUIRED, status -> {
                sellByOwnCommit(run, 1);
                status.setRollbackOnly();
            });

            assertThat(Comparison.play(both.without(), inside)).isEqualTo(new Result("done", List.of("1:0")));
            assertThatThrownBy(() -> inside.play(new Run(both.with())))
                    .hasStackTraceContaining("cannot commit by itself");
        }

        @Test
        void aPrivateJdbcManagerWorksOutsideOfTransactionsAndIsRefusedInside() {
            Comparison.Scenario privately = run -> {
                new TransactionTemplate(new DataSourceTransactionManager(
                                run.application().getBean(DataSource.class)))
                        .executeWithoutResult(status -> run.sell(1));
                return "done";
            };
            both.expect("done", List.of("1:0"), privately);

            assertThat(Comparison.play(both.with(), run -> run.in(PROPAGATION_REQUIRED, status -> privately.play(run))))
                    .isEqualTo(new Result(TransactionSystemException.class, List.of()));
        }

        @ParameterizedTest
        @ValueSource(booleans = {true, false})
        void underUserTransactionCallbacksFollowTheRealOutcome(boolean commits) throws Exception {
            Run run = new Run(both.with());
            run.outside().execute("delete from sale");
            List<String> calls = new ArrayList<>();
            UserTransaction transaction = both.with().getBean(UserTransaction.class);
            transaction.begin();
            run.in(PROPAGATION_REQUIRED, status -> {
                entities(run).persist(new Sale(1));
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        calls.add("afterCommit sees " + Applications.sales(both.with(), "first"));
                    }

                    @Override
                    public void afterCompletion(int status) {
                        calls.add("status " + status);
                    }
                });
            });
            assertThat(calls).isEmpty();
            if (commits) {
                transaction.commit();
            } else {
                transaction.rollback();
            }

            assertThat(calls).isEqualTo(commits ? List.of("afterCommit sees [1:0]", "status 0") : List.of("status 1"));
        }

        /** Without Nemcon the nested transaction is refused. With it the entity must not be written after all. */
        @Test
        void theEntityOfANestedTransactionThatFailedIsNotCommitted() {
            Result result = Comparison.play(
                    both.with(),
                    run -> run.in(
                            PROPAGATION_REQUIRED,
                            outer -> assertThatThrownBy(() -> run.in(PROPAGATION_NESTED, nested -> {
                                entities(run).persist(new Sale(1));
                                throw new ArithmeticException();
                            }))));

            assertThat(result).isEqualTo(new Result(UnexpectedRollbackException.class, List.of()));
        }
    }

    @Nested
    class WithSpringBootsUnit extends Scenarios {
        @Override
        Comparison compare() {
            return Comparison.of(BootsUnit.class, "spring.datasource.url=${first.url}");
        }
    }

    @Nested
    class WithAUnitAndAPoolOfItsOwn extends Scenarios {
        @Override
        Comparison compare() {
            return Comparison.of(OwnUnit.class);
        }
    }

    @EnableAutoConfiguration
    static class ResourceLocalUnit {
        @Bean
        LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource source) {
            LocalContainerEntityManagerFactoryBean unit = new LocalContainerEntityManagerFactoryBean();
            unit.setDataSource(source);
            unit.setPersistenceXmlLocation("classpath:resource-local.xml");
            unit.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
            return unit;
        }
    }

    @Test
    void aUnitThatIsDeclaredResourceLocalStopsTheStart() {
        assertThatThrownBy(
                        () -> Applications.start(ResourceLocalUnit.class, true, "spring.datasource.url=${first.url}"))
                .hasStackTraceContaining("The persistence unit of bean 'entityManagerFactory' does not use JTA");
    }

    @Test
    void twoUnitsCommitTogetherOrNotAtAll() {
        try (ConfigurableApplicationContext shop = Applications.start(
                TwoUnits.class,
                true,
                "nemcon.datasource.first.url=${first.url}",
                "nemcon.datasource.first.primary=true",
                "nemcon.datasource.second.url=${second.url}")) {
            Applications.outside(shop, "second").update("insert into sale (id) values (2)");
            for (int id : new int[] {1, 2}) {
                Throwable failure = catchThrowable(() -> new Run(shop).in(PROPAGATION_REQUIRED, status -> {
                    for (String unit : List.of("firstUnit", "secondUnit")) {
                        SharedEntityManagerCreator.createSharedEntityManager(
                                        shop.getBean(unit, EntityManagerFactory.class))
                                .persist(new Sale(id));
                    }
                }));
                assertThat(failure == null)
                        .as("whether sale %d is committed: %s", id, failure)
                        .isEqualTo(id == 1);
            }

            assertThat(Applications.sales(shop, "first")).containsExactly("1:0");
            assertThat(Applications.sales(shop, "second")).containsExactly("1:0", "2:0");
        }
    }
}
