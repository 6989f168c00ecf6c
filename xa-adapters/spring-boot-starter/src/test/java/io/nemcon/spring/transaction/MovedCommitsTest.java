package io.nemcon.spring.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

import io.nemcon.client.Nemcon;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import io.nemcon.spring.boot.services.ServicesAutoConfiguration;
import jakarta.transaction.RollbackException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.core.task.VirtualThreadTaskExecutor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** A Java lock around a method that commits with the transaction of a calling service, or of another manager. */
class MovedCommitsTest {
    private static final String KEY = RiskKind.LOCK_RELEASED_EARLY.id() + ":" + Accounts.class.getName() + ".book";

    static class Accounts {
        @Autowired
        @Qualifier("bank")
        private DataSource bank;

        @Transactional
        public void book() {
            new JdbcTemplate(bank).update("INSERT INTO booking VALUES (1)");
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void bookAlone() {
            book();
        }

        @Transactional
        public int count() {
            return new JdbcTemplate(bank).queryForObject("SELECT count(*) FROM booking", Integer.class);
        }

        @Transactional
        public void around(Runnable work) {
            work.run();
        }
    }

    static class TwoManagers {
        @Bean
        @Primary
        JdbcTransactionManager bankManager(@Qualifier("bank") DataSource bank) {
            return new JdbcTransactionManager(bank);
        }

        @Bean
        DataSource shop() {
            return database();
        }

        @Bean
        JdbcTransactionManager shopManager(@Qualifier("shop") DataSource shop) {
            return new JdbcTransactionManager(shop);
        }
    }

    private final ApplicationContextRunner service = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    NemconAutoConfiguration.class, ServicesAutoConfiguration.class, TransactionAutoConfiguration.class))
            .withBean("bank", DataSource.class, MovedCommitsTest::database)
            .withBean(Accounts.class)
            .withPropertyValues("nemcon.in-memory=true", "nemcon.services.join=supported");

    private final ApplicationContextRunner withTwoManagers =
            service.withUserConfiguration(TwoManagers.class).withPropertyValues("nemcon.transaction-managers=join");

    /** Its thread holds a lock of the pool during each task, as those of a server do. */
    private final ExecutorService server = Executors.newSingleThreadExecutor();

    private final Lock lock = new ReentrantLock();

    @AfterEach
    void stopServer() {
        server.shutdownNow();
    }

    private static DataSource database() {
        DataSource database = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        new JdbcTemplate(database).execute("CREATE TABLE booking(id INT)");
        return database;
    }

    private void underLock(Runnable work) {
        lock.lock();
        try {
            work.run();
        } finally {
            lock.unlock();
        }
    }

    private synchronized void underMonitor(Runnable work) {
        work.run();
    }

    private static Runnable servedCall(Nemcon nemcon, Runnable work) {
        TransactionContext propagated = nemcon.propagation().require();
        return () -> {
            JoinedScope call = nemcon.propagation().join(propagated);
            try (call) {
                work.run();
            }
        };
    }

    private void callAndCommit(ApplicationContext context, Runnable work) throws Exception {
        Nemcon nemcon = context.getBean(Nemcon.class);
        nemcon.transactionManager().begin();
        server.submit(servedCall(nemcon, work)).get();
        nemcon.transactionManager().commit();
    }

    private static void inShopTransaction(ApplicationContext context, Runnable work) {
        new TransactionTemplate(context.getBean("shopManager", PlatformTransactionManager.class))
                .executeWithoutResult(status -> work.run());
    }

    private static List<Risk> risks(ApplicationContext context) {
        return context.getBean(Nemcon.class).risks().list();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aServiceThatWritesUnderALockIsRefusedFromItsFirstCallOn(boolean isMonitor) {
        service.run(context -> {
            Accounts accounts = context.getBean(Accounts.class);
            Runnable booking = isMonitor ? () -> underMonitor(accounts::book) : () -> underLock(accounts::book);

            assertThatExceptionOfType(RollbackException.class)
                    .isThrownBy(() -> callAndCommit(context, booking))
                    .withMessageContaining(KEY);
            assertThatExceptionOfType(RollbackException.class)
                    .isThrownBy(() -> callAndCommit(
                            context,
                            () -> assertThatExceptionOfType(RiskRefusedException.class)
                                    .isThrownBy(booking::run)));

            assertThat(accounts.count()).isZero();
            assertThat(risks(context)).extracting(Risk::key).containsExactly(KEY);
        });
    }

    @Test
    void aServiceMayReadUnderALockOrWriteInANewTransactionOrWithoutALock() {
        service.run(context -> {
            Accounts accounts = context.getBean(Accounts.class);

            for (int call = 0; call < 2; call++) {
                callAndCommit(context, () -> {
                    underLock(accounts::bookAlone);
                    accounts.book();
                    underLock(accounts::count);
                });
            }

            assertThat(accounts.count()).isEqualTo(4);
            assertThat(risks(context)).isEmpty();
        });
    }

    @Test
    void aLockInsideAMethodThatWouldCommitAfterItAnywayIsTheApplicationsOwnLogic() {
        service.run(context -> {
            Accounts accounts = context.getBean(Accounts.class);
            Runnable booking = () -> accounts.around(() -> underLock(accounts::book));

            booking.run();
            callAndCommit(context, booking);

            assertThat(accounts.count()).isEqualTo(2);
            assertThat(risks(context)).isEmpty();
        });
    }

    @Test
    void withThePolicyWarnTheMethodCommitsAndIsListed() {
        service.withPropertyValues("nemcon.risks=warn").run(context -> {
            Accounts accounts = context.getBean(Accounts.class);

            callAndCommit(context, () -> underLock(accounts::book));

            assertThat(accounts.count()).isOne();
            assertThat(risks(context))
                    .extracting(Risk::key, Risk::status)
                    .containsExactly(tuple(KEY, Risk.Status.OPEN));
        });
    }

    @Test
    void aLockInsideTheTransactionOfAnotherManagerIsRefusedEachTime() {
        withTwoManagers.run(context -> {
            Accounts accounts = context.getBean(Accounts.class);

            for (int call = 0; call < 2; call++) {
                assertThatExceptionOfType(RiskRefusedException.class)
                        .isThrownBy(() -> inShopTransaction(context, () -> underLock(accounts::book)))
                        .withMessageContaining(KEY);
            }

            assertThat(accounts.count()).isZero();
            underLock(accounts::book);
            assertThat(accounts.count()).isOne();
        });
    }

    @Test
    void aLockAroundTheTransactionOfAnotherManagerGuardsItsCommit() {
        withTwoManagers.run(context -> {
            Accounts accounts = context.getBean(Accounts.class);

            underLock(() -> inShopTransaction(context, () -> underLock(accounts::book)));

            assertThat(accounts.count()).isOne();
            assertThat(risks(context)).isEmpty();
        });
    }

    @Test
    void aVirtualThreadIsListedAsNotCheckedAndLeavesTheMethodToTheNextCall() {
        withTwoManagers.run(context -> {
            Accounts accounts = context.getBean(Accounts.class);
            Runnable booking = () -> inShopTransaction(context, () -> underLock(accounts::book));
            FutureTask<Boolean> task = new FutureTask<>(booking, true);

            new VirtualThreadTaskExecutor().execute(task);
            task.get();

            assertThat(risks(context))
                    .extracting(Risk::key, Risk::status)
                    .containsExactly(tuple("lock-released-early:virtual-threads", Risk.Status.NOT_CHECKED));
            assertThatExceptionOfType(RiskRefusedException.class).isThrownBy(booking::run);
        });
    }
}
