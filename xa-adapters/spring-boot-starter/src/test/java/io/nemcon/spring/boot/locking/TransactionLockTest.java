package io.nemcon.spring.boot.locking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.Nemcon;
import io.nemcon.client.lock.DistributedLock;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import io.nemcon.spring.boot.lock.TransactionLock;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import org.springframework.core.Ordered;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

class TransactionLockTest {

    private final ApplicationContextRunner bare = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(NemconAutoConfiguration.class))
            .withPropertyValues("nemcon.in-memory=true", "bank.wait=10ms");
    private final ApplicationContextRunner application = bare.withUserConfiguration(TransactionsLast.class);

    @Configuration(proxyBeanMethods = false)
    @EnableTransactionManagement
    static class TransactionsLast {}

    @Configuration(proxyBeanMethods = false)
    @EnableTransactionManagement(order = Ordered.HIGHEST_PRECEDENCE)
    static class TransactionsFirst {}

    static class Bank {

        @Transactional
        @TransactionLock({"'account:' + #p0", "#p1.!['account:' + #this]"})
        public void transfer(long from, List<Long> to, Runnable work) {
            work.run();
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        @TransactionLock(value = "#p0", waitTime = "${bank.wait}")
        public void briefly(String lock, Runnable work) {
            work.run();
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        @TransactionLock("#p0")
        public void alone(String lock, Runnable work) {
            work.run();
        }

        @Transactional
        @TransactionLock({"#p0", "'account:' + #p1"})
        public void byObjects(Object alone, Object appended) {}

        @Transactional(propagation = Propagation.SUPPORTS)
        @TransactionLock("'account:1'")
        public void maybeWithoutTransaction() {}
    }

    private static boolean isHeld(ApplicationContext context, String name) {
        return context.getBean(Nemcon.class).locks().askBack(name).join();
    }

    private static void awaitFree(ApplicationContext context, String name) {
        assertThat(CompletableFuture.runAsync(() -> {
                    DistributedLock lock = context.getBean(Nemcon.class).locks().lock(name);
                    lock.lock();
                    lock.unlock();
                }))
                .succeedsWithin(1, TimeUnit.MINUTES);
    }

    @ParameterizedTest
    @ValueSource(classes = {TransactionsFirst.class, TransactionsLast.class})
    void allLocksAreHeldFromTheMethodToTheCommit(Class<?> transactions) {
        bare.withUserConfiguration(transactions, Bank.class).run(context -> {
            List<Boolean> held = new ArrayList<>();
            context.getBean(Bank.class).transfer(1, List.of(2L, 3L), () -> {
                List.of("account:1", "account:2", "account:3").forEach(name -> held.add(isHeld(context, name)));
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCompletion() {
                        held.add(isHeld(context, "account:1"));
                    }
                });
            });

            assertThat(held).containsExactly(true, true, true, true);
            awaitFree(context, "account:1");
        });
    }

    @Configuration(proxyBeanMethods = false)
    static class Audit {

        final List<Boolean> sawLock = new ArrayList<>();

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static Advisor auditAdvisor(ApplicationContext context) {
            NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor((MethodInterceptor) call -> {
                context.getBean(Audit.class).sawLock.add(isHeld(context, "account:1"));
                return call.proceed();
            });
            advisor.setMappedName("transfer");
            advisor.setOrder(Ordered.HIGHEST_PRECEDENCE + 1);
            return advisor;
        }
    }

    @Test
    void otherAdviceInsideTheTransactionAlreadyHasTheLock() {
        bare.withUserConfiguration(TransactionsFirst.class, Audit.class, Bank.class)
                .run(context -> {
                    context.getBean(Bank.class).transfer(1, List.of(), () -> {});

                    assertThat(context.getBean(Audit.class).sawLock).containsExactly(true);
                });
    }

    @Test
    void theLockOfANewTransactionDoesNotBelongToTheSuspendedOne() {
        application
                .withUserConfiguration(Bank.class)
                .run(context -> new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
                        .executeWithoutResult(outer -> {
                            context.getBean(Bank.class).alone("account:1", () -> {});

                            awaitFree(context, "account:1");
                        }));
    }

    @Test
    void aCallWithoutItsLocksFailsAndDoesNotRun() {
        application.withUserConfiguration(Bank.class).run(context -> {
            Bank bank = context.getBean(Bank.class);
            CompletableFuture.runAsync(context.getBean(Nemcon.class).locks().lock("account:1")::lock)
                    .join();
            List<String> ran = new ArrayList<>();

            assertThatThrownBy(() -> bank.briefly("account:1", () -> ran.add("taken")))
                    .isInstanceOf(CannotAcquireLockException.class)
                    .hasMessageContaining("account:1 did not become free within 10 ms");
            assertThatThrownBy(() -> bank.briefly(null, () -> ran.add("null"))).hasMessageContaining("#p0 yields null");
            assertThatThrownBy(bank::maybeWithoutTransaction).isInstanceOf(IllegalTransactionStateException.class);
            assertThat(ran).isEmpty();
        });
    }

    static class Command {}

    @Test
    void anObjectWithoutItsOwnTextCannotNameALock() {
        application.withUserConfiguration(Bank.class).run(context -> {
            Bank bank = context.getBean(Bank.class);

            bank.byObjects(UUID.randomUUID(), Propagation.NEVER);
            assertThatThrownBy(() -> bank.byObjects(new Command(), 1)).hasMessageContaining("no toString() of its own");
            assertThatThrownBy(() -> bank.byObjects(1, new Command())).hasMessageContaining("no toString() of its own");
        });
    }

    @Test
    void withNemconSwitchedOffTheApplicationStartsButTheMethodFails() {
        application
                .withConfiguration(AutoConfigurations.of(LocksAutoConfiguration.class))
                .withPropertyValues("nemcon.enabled=false", "nemcon.in-memory=false")
                .withBean(
                        PlatformTransactionManager.class,
                        () -> new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")))
                .withUserConfiguration(Bank.class)
                .run(context -> assertThatThrownBy(
                                () -> context.getBean(Bank.class).alone("a", () -> {}))
                        .hasMessageContaining("nemcon.enabled=false"));
    }

    interface Counter {
        @TransactionLock("'counter'")
        void count(Runnable work);
    }

    @Transactional
    static class CircularCounter implements Counter {

        @Autowired
        Counter self;

        @Override
        public void count(Runnable work) {
            work.run();
        }
    }

    @Test
    void anAnnotationOnAnInterfaceAppliesEvenInACircularReference() {
        application
                .withAllowCircularReferences(true)
                .withUserConfiguration(CircularCounter.class)
                .run(context -> {
                    List<Boolean> held = new ArrayList<>();
                    context.getBean(Counter.class).count(() -> held.add(isHeld(context, "counter")));

                    assertThat(held).containsExactly(true);
                });
    }

    /** Makes Spring create the bank while it is still creating the post-processors. */
    record NeedsBank(Bank bank) implements BeanPostProcessor {}

    @Test
    void aBeanThatAPostProcessorDependsOnTakesItsLocks() {
        application.withUserConfiguration(Bank.class, NeedsBank.class).run(context -> {
            List<Boolean> held = new ArrayList<>();
            context.getBean(Bank.class).alone("account:1", () -> held.add(isHeld(context, "account:1")));

            assertThat(held).containsExactly(true);
        });
    }

    static class NotTransactional {
        @TransactionLock("'a'")
        public void work() {}
    }

    @Transactional
    static class Final {
        @TransactionLock("'a'")
        public final void work() {}
    }

    static class Private {
        @Transactional
        @TransactionLock("'a'")
        @SuppressWarnings("UnusedMethod")
        private void work() {}
    }

    @Transactional
    static class Static {
        @TransactionLock("'a'")
        public static void work() {}

        public void other() {}
    }

    @Transactional
    static class Misspelled {
        @TransactionLock("'account:' + #acount")
        public void work(long account) {}
    }

    @Transactional
    static class WithoutHashSign {
        @TransactionLock("'account:' + account.id")
        public void work(Object account) {}
    }

    @Transactional
    static class InvalidWaitTime {
        @TransactionLock(value = "'a'", waitTime = "soon")
        public void work() {}
    }

    @Test
    void anAnnotationThatCannotWorkStopsTheStart() {
        assertRefused(application, NotTransactional.class, "no proxy runs it in a transaction");
        assertRefused(application, Final.class, "a proxy can't intercept it");
        assertRefused(application, Private.class, "a proxy can't intercept it");
        assertRefused(application, Static.class, "a proxy can't intercept it");
        assertRefused(application, Misspelled.class, "#acount, which is not one of its parameters");
        assertRefused(application, WithoutHashSign.class, "the bare word account");
        assertRefused(application, InvalidWaitTime.class, "invalid waitTime 'soon'");
    }

    @Test
    void anEmbeddedLedgerIsRefusedUnlessTheApplicationAllowsIt(@TempDir Path folder) {
        ApplicationContextRunner embedded = application.withPropertyValues("nemcon.folder=" + folder);

        assertRefused(embedded, Bank.class, "nemcon.group is not set");
        embedded.withPropertyValues("nemcon.locks.require-group=false")
                .withUserConfiguration(Bank.class)
                .run(context -> assertThat(context).hasNotFailed());
    }

    private static void assertRefused(ApplicationContextRunner application, Class<?> bean, String reason) {
        application
                .withUserConfiguration(bean)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining(reason));
    }
}
