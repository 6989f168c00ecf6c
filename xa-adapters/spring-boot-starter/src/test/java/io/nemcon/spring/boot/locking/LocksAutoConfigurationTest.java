package io.nemcon.spring.boot.locking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.client.lock.DistributedLock;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.leader.event.OnRevokedEvent;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

class LocksAutoConfigurationTest {

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(NemconAutoConfiguration.class, LocksAutoConfiguration.class))
            .withPropertyValues("nemcon.in-memory=true");

    @Configuration(proxyBeanMethods = false)
    @EnableTransactionManagement
    @EnableSchedulerLock(defaultLockAtMostFor = "1h")
    static class Jobs {}

    static class Billing {

        @Transactional
        @SchedulerLock(name = "billing")
        public void bill(Runnable work) {
            work.run();
        }

        @Transactional
        @SchedulerLock(name = "slow", lockAtMostFor = "50ms")
        public void billSlowly(Runnable work) {
            work.run();
        }
    }

    @Test
    void aShedLockJobCommitsOnlyWhileItHasItsLock() {
        application
                .withPropertyValues("nemcon.datasource.bills.url=jdbc:h2:mem:shedlock;DB_CLOSE_DELAY=-1")
                .withUserConfiguration(Jobs.class, Billing.class)
                .run(context -> {
                    JdbcTemplate bills = new JdbcTemplate(context.getBean(DataSource.class));
                    bills.execute("CREATE TABLE bill (id INT)");
                    Billing billing = context.getBean(Billing.class);
                    Nemcon nemcon = context.getBean(Nemcon.class);

                    billing.bill(() -> bills.update("INSERT INTO bill VALUES (1)"));
                    assertThatThrownBy(() -> billing.billSlowly(() -> {
                                bills.update("INSERT INTO bill VALUES (2)");
                                await().until(() ->
                                        !nemcon.locks().askBack("slow").join());
                            }))
                            .isInstanceOf(UnexpectedRollbackException.class)
                            .hasStackTraceContaining("LOCK_LOST");

                    assertThat(bills.queryForList("SELECT id FROM bill", Integer.class))
                            .containsExactly(1);
                });
    }

    @Test
    void springIntegrationElectsOneLeaderAtATime() {
        application.run(context -> {
            LockRegistry locks = context.getBean(LockRegistry.class);
            LockRegistryLeaderInitiator first = candidate(locks, "first");
            LockRegistryLeaderInitiator second = candidate(locks, "second");
            try {
                first.start();
                await().until(first.getContext()::isLeader);
                second.start();
                assertThat(locks.obtain("mailer").tryLock()).isFalse();
                assertThat(second.getContext().isLeader()).isFalse();

                first.stop();

                await().until(second.getContext()::isLeader);
            } finally {
                first.destroy();
                second.destroy();
            }
        });
    }

    @Test
    void aLeaderStepsDownWhenItsLockIsUncertain() {
        application.run(context -> {
            AtomicBoolean cutOff = new AtomicBoolean();
            ProxyFactory lock =
                    new ProxyFactory(context.getBean(Nemcon.class).locks().lock("mailer"));
            lock.addAdvice((MethodInterceptor)
                    call -> cutOff.get() && call.getMethod().getName().equals("isValid") ? false : call.proceed());
            LockRegistryLeaderInitiator leader = candidate(
                    key -> new IntegrationLockRegistry.ConfirmedLock((DistributedLock) lock.getProxy()), "first");
            List<Object> events = new CopyOnWriteArrayList<>();
            leader.setApplicationEventPublisher(events::add);
            try {
                leader.start();
                await().until(leader.getContext()::isLeader);

                cutOff.set(true);

                await().until(() -> events.stream().anyMatch(OnRevokedEvent.class::isInstance));
            } finally {
                leader.destroy();
            }
        });
    }

    private static LockRegistryLeaderInitiator candidate(LockRegistry locks, String name) {
        return new LockRegistryLeaderInitiator(locks, new DefaultCandidate(name, "mailer"));
    }

    @Test
    void theApplicationsOwnProviderIsUsed() {
        LockProvider own = job -> Optional.empty();

        application
                .withBean(LockProvider.class, () -> own)
                .run(context -> assertThat(context).getBean(LockProvider.class).isSameAs(own));
    }

    @Test
    void withoutAGroupTheApplicationStartsButGetsNoLocks(@TempDir Path folder) {
        application.withPropertyValues("nemcon.folder=" + folder).run(context -> {
            assertThat(context).hasNotFailed();
            assertThatThrownBy(() -> context.getBean(LockProvider.class)).hasMessageContaining("Set nemcon.group");
            assertThatThrownBy(() -> context.getBean(LockRegistry.class)).hasMessageContaining("Set nemcon.group");
        });
    }

    @Test
    void aGroupThatIsWrittenAsAListCounts() {
        MockEnvironment environment = new MockEnvironment().withProperty("nemcon.group[0]", "127.0.0.1:7650");

        assertThatNoException().isThrownBy(() -> GroupRequirement.check(environment, "A job"));
    }

    @Test
    void bothLibrariesAreOptional() {
        application
                .withClassLoader(new FilteredClassLoader(LockProvider.class, LockRegistry.class))
                .run(context -> assertThat(context)
                        .hasNotFailed()
                        .doesNotHaveBean("nemconLockProvider")
                        .doesNotHaveBean("nemconLockRegistry"));
    }
}
