package io.nemcon.boot.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.springframework.transaction.TransactionDefinition.ISOLATION_SERIALIZABLE;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;

import io.nemcon.boot.comparison.Comparison.Run;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Spring's transaction attributes and exceptions in an application with one database and plain JDBC. */
class JdbcTransactionsIT {

    private static Comparison both;

    @EnableAutoConfiguration
    static class Shop {

        @Bean
        Commits commits() {
            return new Commits();
        }
    }

    static class Commits implements TransactionExecutionListener {
        final List<String> names = new ArrayList<>();

        @Override
        public void afterCommit(TransactionExecution transaction, Throwable failure) {
            names.add(transaction.getTransactionName());
        }
    }

    @BeforeAll
    static void start() {
        both = Comparison.of(
                Shop.class,
                Applications.WITHOUT_JPA,
                "spring.datasource.url=${first.url}",
                "spring.datasource.hikari.maximum-pool-size=1",
                "spring.transaction.default-timeout=45s");
    }

    @AfterAll
    static void stop() {
        both.close();
    }

    private static void failIn(Run run, int propagation, int sale) {
        run.in(propagation, inner -> {
            run.sell(sale);
            throw new ArithmeticException();
        });
    }

    @Test
    void aNestedTransactionThatFailsTakesBackOnlyItsOwnWork() {
        both.expect(
                "done",
                List.of("1:0", "3:0", "4:0"),
                run -> run.in(PROPAGATION_REQUIRED, outer -> {
                    assertThatThrownBy(() -> failIn(run, PROPAGATION_NESTED, 0));
                    run.sell(1);
                    assertThatThrownBy(() -> run.in(PROPAGATION_NESTED, nested -> run.sell(1)));
                    assertThatThrownBy(
                            () -> run.in(PROPAGATION_NESTED, nested -> failIn(run, PROPAGATION_REQUIRED, 2)));
                    run.in(PROPAGATION_NESTED, nested -> run.sell(3));
                    run.sell(4);
                }));
    }

    @Test
    void aTransactionThatIsMarkedCanStillReadAndWriteButNotCommit() {
        both.expect(List.of(2, UnexpectedRollbackException.class), List.of(), run -> {
            List<Object> seen = new ArrayList<>();
            Throwable end = catchThrowable(() -> run.in(PROPAGATION_REQUIRED, outer -> {
                assertThatThrownBy(() -> failIn(run, PROPAGATION_REQUIRED, 1));
                run.sell(2);
                seen.add(run.jdbc().queryForObject("select count(*) from sale", Integer.class));
            }));
            seen.add(end.getClass());
            return seen;
        });
    }

    @Test
    void aDeferredConstraintFailsTheCommitAsADuplicateKey() {
        both.expect(
                DuplicateKeyException.class,
                List.of(),
                run -> run.in(
                        PROPAGATION_REQUIRED,
                        status -> run.jdbc().update("insert into sale (id, receipt) values (1, 7), (2, 7)")));
    }

    /** Without Nemcon this commit returns normally, although PostgreSQL has rolled back. */
    @Test
    void aCaughtDuplicateKeyFailsTheCommitAsARollback() {
        Comparison.Result result = Comparison.play(
                both.with(),
                run -> run.in(PROPAGATION_REQUIRED, status -> {
                    run.sell(1);
                    assertThatThrownBy(() -> run.sell(1)).isInstanceOf(DuplicateKeyException.class);
                }));

        assertThat(result).isEqualTo(new Comparison.Result(UnexpectedRollbackException.class, List.of()));
    }

    @Test
    void aSerializationFailureAtTheCommitCanBeRetried() {
        both.expect(CannotAcquireLockException.class, List.of("2:0"), run -> {
            TransactionTemplate serializable = run.transaction();
            serializable.setIsolationLevel(ISOLATION_SERIALIZABLE);
            return serializable.execute(status -> {
                run.jdbc().update("insert into sale (id, price) select 1, count(*) from sale");
                run.outside()
                        .execute("begin isolation level serializable;"
                                + " insert into sale (id, price) select 2, count(*) from sale; commit");
                return "done";
            });
        });
    }

    @Test
    void propertiesAndListenersOfSpringBootApply() {
        both.expect(List.of(45, true), List.of(), run -> {
            TransactionTemplate named = run.transaction();
            named.setName("named");
            named.executeWithoutResult(status -> {});
            return List.of(
                    run.application()
                            .getBean(AbstractPlatformTransactionManager.class)
                            .getDefaultTimeout(),
                    run.application().getBean(Commits.class).names.contains("named"));
        });
    }

    @Test
    void theInterfacesOfJakartaTransactionsAreBeans() throws Exception {
        both.with().getBean(UserTransaction.class).begin();

        assertThat(both.with().getBean(TransactionSynchronizationRegistry.class).getTransactionKey())
                .isNotNull();
        both.with().getBean(TransactionManager.class).rollback();
    }
}
