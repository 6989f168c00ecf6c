package io.nemcon.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.spring.boot.NemconAutoConfiguration;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionManagerCustomizationAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionManagerCustomizer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** What the generated programs do not cover: unusual settings of the manager, and methods that never end. */
class OutermostMethodsTest {

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    NemconAutoConfiguration.class,
                    TransactionAutoConfiguration.class,
                    TransactionManagerCustomizationAutoConfiguration.class))
            .withBean(DataSource.class, OutermostMethodsTest::database)
            .withPropertyValues("nemcon.in-memory=true");

    static class Tolerant implements TransactionManagerCustomizer<AbstractPlatformTransactionManager> {
        @Override
        public void customize(AbstractPlatformTransactionManager manager) {
            manager.setGlobalRollbackOnParticipationFailure(false);
        }
    }

    private static DataSource database() {
        DataSource database = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        new JdbcTemplate(database).execute("CREATE TABLE booking(id INT)");
        return database;
    }

    private static void inListener(ApplicationContext context, Runnable listener) {
        new TransactionTemplate(context.getBean(SpringTransactionManager.class).surrounding())
                .executeWithoutResult(status -> listener.run());
    }

    private static void inMethod(ApplicationContext context, Runnable body) {
        context.getBean(TransactionTemplate.class).executeWithoutResult(status -> body.run());
    }

    private static void book(ApplicationContext context, int id) {
        new JdbcTemplate(context.getBean(DataSource.class)).update("INSERT INTO booking VALUES (?)", id);
    }

    private static void catchFailedBooking(ApplicationContext context, int id) {
        assertThatThrownBy(() -> inMethod(context, () -> {
                    book(context, id);
                    throw new ArithmeticException();
                }))
                .isInstanceOf(ArithmeticException.class);
    }

    private static List<Integer> bookings(ApplicationContext context) {
        return new JdbcTemplate(context.getBean(DataSource.class)).queryForList("SELECT id FROM booking", int.class);
    }

    @Test
    void aManagerThatToleratesInnerFailuresStillRollsBackAnOutermostMethod() {
        application.withBean(Tolerant.class).run(context -> {
            inListener(context, () -> inMethod(context, () -> catchFailedBooking(context, 1)));

            assertThatThrownBy(() -> inListener(context, () -> catchFailedBooking(context, 2)))
                    .isInstanceOf(UnexpectedRollbackException.class);
            assertThat(bookings(context)).containsExactly(1);
        });
    }

    @Test
    void aMethodThatNeverCommitsIsNotCommittedByItsListener() {
        application.run(context -> {
            assertThatThrownBy(() -> inListener(context, () -> {
                        context.getBean(SpringTransactionManager.class)
                                .getTransaction(TransactionDefinition.withDefaults());
                        book(context, 1);
                    }))
                    .hasMessageContaining("has neither committed nor rolled back");

            assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
            inMethod(context, () -> book(context, 2));
            assertThat(bookings(context)).containsExactly(2);
        });
    }
}
