package io.nemcon.boot.monitors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.nemcon.client.Nemcon;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import io.nemcon.spring.transaction.SpringTransactionManager;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** In a listener's transaction, Hibernate writes changes only at the commit, when each Java lock is free again. */
class JpaLocksIT {

    @Entity(name = "Counter")
    static class Counter {
        @Id
        long id = 1;

        int amount;
    }

    @AutoConfigurationPackage
    static class Stock {
        @PersistenceContext
        private EntityManager entities;

        @Transactional
        public void create() {
            entities.persist(new Counter());
        }

        @Transactional
        public void increment() {
            entities.find(Counter.class, 1L).amount++;
        }

        @Transactional
        public int amount() {
            return entities.find(Counter.class, 1L).amount;
        }
    }

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    NemconAutoConfiguration.class,
                    DataSourceAutoConfiguration.class,
                    HibernateJpaAutoConfiguration.class,
                    TransactionAutoConfiguration.class))
            .withUserConfiguration(Stock.class)
            .withPropertyValues(
                    "nemcon.in-memory=true",
                    "spring.jpa.hibernate.ddl-auto=create",
                    "spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID());

    private static void inListener(ApplicationContext context, Runnable listener) {
        new TransactionTemplate(context.getBean(SpringTransactionManager.class).surrounding())
                .executeWithoutResult(status -> listener.run());
    }

    private synchronized void underALock(Runnable work) {
        work.run();
    }

    @Test
    void anEntityThatIsChangedUnderALockIsRefused() {
        application.run(context -> {
            Stock stock = context.getBean(Stock.class);
            stock.create();

            assertThatExceptionOfType(RiskRefusedException.class)
                    .isThrownBy(() -> inListener(context, () -> underALock(stock::increment)))
                    .withMessageContaining("refused risk lock-released-early");

            assertThat(stock.amount()).isZero();
        });
    }

    @Test
    void aMethodThatReadsUnderALockIsNotBlamedForTheChangesOfAnEarlierOne() {
        application.run(context -> {
            Stock stock = context.getBean(Stock.class);
            stock.create();

            inListener(context, () -> {
                stock.increment();
                underALock(stock::amount);
            });

            assertThat(stock.amount()).isOne();
            assertThat(context.getBean(Nemcon.class).risks().list()).isEmpty();
        });
    }
}
