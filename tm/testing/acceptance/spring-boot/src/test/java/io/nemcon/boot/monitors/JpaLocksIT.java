package io.nemcon.boot.monitors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.Nemcon;
import io.nemcon.client.risk.Risk;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import io.nemcon.spring.boot.lock.TransactionLock;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.transaction.annotation.Transactional;

/** Hibernate writes the changes of entities at the commit, when a lock that a method has taken is free again. */
class JpaLocksIT {

    @Entity(name = "Counter")
    static class Counter {
        @Id
        long id = 1;

        int amount;
    }

    interface Counters extends JpaRepository<Counter, Long> {}

    @EnableJpaRepositories(considerNestedRepositories = true)
    static class Repositories {}

    static class Stock {
        private final Lock lock = new ReentrantLock();

        @Autowired
        private Counters counters;

        @Transactional
        public synchronized void inASynchronizedMethod() {
            increment();
        }

        @Transactional
        public void savedInABlock() {
            synchronized (this) {
                counters.save(increment());
            }
        }

        @Transactional
        public void changedInABlock() {
            synchronized (this) {
                increment();
            }
        }

        @Transactional
        public void savedUnderAReentrantLock() {
            lock.lock();
            try {
                counters.save(increment());
            } finally {
                lock.unlock();
            }
        }

        @Transactional
        public void bypassingTheLock() {
            underItsLock();
        }

        @Transactional
        @TransactionLock("'counter'")
        public void underItsLock() {
            counters.save(increment());
        }

        private Counter increment() {
            Counter counter = counters.findById(1L).orElseThrow();
            counter.amount++;
            return counter;
        }
    }

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withInitializer(context -> AutoConfigurationPackages.register(
                    (BeanDefinitionRegistry) context.getBeanFactory(), Counter.class.getPackageName()))
            .withConfiguration(AutoConfigurations.of(
                    NemconAutoConfiguration.class,
                    DataSourceAutoConfiguration.class,
                    HibernateJpaAutoConfiguration.class,
                    TransactionAutoConfiguration.class))
            .withUserConfiguration(Repositories.class, Stock.class)
            .withPropertyValues(
                    "nemcon.in-memory=true",
                    "nemcon.risks=refuse",
                    "spring.jpa.hibernate.ddl-auto=create",
                    "spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID());

    @Test
    void changesThatAreWrittenWithoutTheirLockAreRefused() {
        application.run(context -> {
            context.getBean(Counters.class).save(new Counter());

            assertRefused(context, Stock::inASynchronizedMethod, "lock-released-early");
            assertRefused(context, Stock::savedInABlock, "lock-released-early");
            assertRefused(context, Stock::savedUnderAReentrantLock, "lock-released-early");
            assertRefused(context, Stock::bypassingTheLock, "self-invocation");
        });
    }

    @Test
    void onlyAChangeThatMayHaveBeenMadeUnderAMonitorIsListedAsNotChecked() {
        application.run(context -> {
            context.getBean(Counters.class).save(new Counter());
            context.getBean(Stock.class).underItsLock();
            assertThat(risks(context)).isEmpty();

            context.getBean(Stock.class).changedInABlock();
            assertThat(risks(context)).extracting(Risk::status).containsExactly(Risk.Status.NOT_CHECKED);
            assertThat(amount(context)).isEqualTo(2);
        });
    }

    private static void assertRefused(ApplicationContext context, Consumer<Stock> call, String id) {
        assertThatThrownBy(() -> call.accept(context.getBean(Stock.class)))
                .hasStackTraceContaining("refused risk " + id);
        assertThat(amount(context)).isZero();
    }

    private static int amount(ApplicationContext context) {
        return context.getBean(Counters.class).findById(1L).orElseThrow().amount;
    }

    private static List<Risk> risks(ApplicationContext context) {
        return context.getBean(Nemcon.class).risks().list();
    }
}
