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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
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
import org.springframework.orm.ObjectOptimisticLockingFailureException;
import org.springframework.orm.jpa.EntityManagerHolder;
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

    /** Does what the interceptor of open-in-view does around a request. */
    static <T> T inView(EntityManagerFactory unit, Supplier<T> request) {
        try (EntityManager ofView = unit.createEntityManager()) {
            TransactionSynchronizationManager.bindResource(unit, new EntityManagerHolder(ofView));
            try {
                return request.get();
            } finally {
                assertThat(((EntityManagerHolder) TransactionSynchronizationManager.unbindResource(unit))
                                .getEntityManager())
                        .isSameAs(ofView);
            }
        }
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
        void aLostOptimisticLockAtTheCommitKeepsItsException() {
            both.expect(ObjectOptimisticLockingFailureException.class, List.of("1:5"), run -> {
                run.sell(1);
                return run.in(PROPAGATION_REQUIRED, status -> {
                    entities(run).find(Sale.class, 1).price = 9;
                    run.outside().update("update sale set price = 5, version = 1");
                });
            });
        }

        @Test
        void aReadOnlyTransactionDoesNotWriteAChangedEntity() {
            both.expect(9, List.of("1:0"), run -> {
                run.sell(1);
                TransactionTemplate readOnly = run.transaction();
                readOnly.setReadOnly(true);
                return readOnly.execute(status -> entities(run).find(Sale.class, 1).price = 9);
            });
        }

        @Test
        void aQueryWorksAfterAnInnerMethodHasFailed() {
            both.expect(1L, List.of(), run -> run.transaction().execute(test -> {
                test.setRollbackOnly();
                entities(run).persist(new Sale(1));
                assertThatThrownBy(() -> run.in(PROPAGATION_REQUIRED, inner -> {
                    throw new ArithmeticException();
                }));
                return entities(run).createQuery("select count(s) from Sale s").getSingleResult();
            }));
        }

        @Test
        void workOnTheSessionsConnectionIsPartOfTheTransaction() {
            both.expect(List.of(1, 1), List.of(), run -> run.transaction().execute(status -> {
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
        void openInViewWritesOnlyInTransactionsThatMayWrite() {
            both.expect("done", List.of("1:5"), run -> {
                run.sell(1);
                return inView(run.application().getBean(EntityManagerFactory.class), () -> {
                    Sale sale = entities(run).find(Sale.class, 1);
                    run.in(PROPAGATION_REQUIRED, status -> entities(run).find(Sale.class, 1).price = 5);
                    sale.price = 9;
                    return "done";
                });
            });
        }

        @Test
        void anEntityManagerOfTheApplicationCommitsByItselfOutsideOfTransactions() {
            both.expect("done", List.of("1:0"), run -> sellByOwnCommit(run, 1));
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

        /** A difference that the manual names: lazy associations can't be loaded there. */
        @Test
        void afterTheCommitAnEntityIsDetachedOnlyWithNemcon() {
            Comparison.Scenario managedAfterCommit = run -> {
                AtomicBoolean managed = new AtomicBoolean();
                run.in(PROPAGATION_REQUIRED, status -> {
                    Sale sale = new Sale(1);
                    entities(run).persist(sale);
                    EntityManager own = entities(run).unwrap(org.hibernate.Session.class);
                    TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                        @Override
                        public void afterCommit() {
                            managed.set(own.isOpen() && own.contains(sale));
                        }
                    });
                });
                return managed.get();
            };

            assertThat(Comparison.play(both.without(), managedAfterCommit).outcome())
                    .isEqualTo(true);
            assertThat(Comparison.play(both.with(), managedAfterCommit).outcome())
                    .isEqualTo(false);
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
