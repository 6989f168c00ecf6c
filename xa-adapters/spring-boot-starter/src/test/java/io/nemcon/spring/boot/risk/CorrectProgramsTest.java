package io.nemcon.spring.boot.risk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

import io.nemcon.client.Nemcon;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import io.nemcon.spring.boot.services.ServicesAutoConfiguration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.JdbcTemplateAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.ContextConsumer;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mail.MailSender;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** With the default settings, programs that rely on Spring's rules work as without Nemcon, and have no risk. */
class CorrectProgramsTest {

    @EnableAsync
    @AutoConfigurationPackage
    static class Application {}

    static class WrongPassword extends Exception {
        private static final long serialVersionUID = 1L;
    }

    static class Records {
        @Autowired
        private JdbcTemplate jdbc;

        @Async
        public CompletableFuture<Integer> countLater() {
            return CompletableFuture.completedFuture(jdbc.update("INSERT INTO entry VALUES ('statistic')"));
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void audit() {
            jdbc.update("INSERT INTO entry VALUES ('audit')");
        }
    }

    static class Shop {
        @Autowired
        private JdbcTemplate jdbc;

        @Autowired
        private Records records;

        @Autowired
        private MailSender mail;

        @Transactional
        public void logIn() throws WrongPassword {
            jdbc.update("INSERT INTO entry VALUES ('failed login')");
            throw new WrongPassword();
        }

        @Transactional
        public void order() {
            jdbc.update("INSERT INTO entry VALUES ('order')");
        }

        public void orderThroughASelfCall() {
            order();
        }

        @Transactional
        public void orderWithAStatistic() {
            order();
            records.countLater().join();
        }

        @Transactional
        public void orderWithAMail() {
            order();
            mail.send(new SimpleMailMessage());
        }

        @Transactional
        public void failAfterAnAudit() {
            order();
            records.audit();
            throw new IllegalStateException("sold out");
        }
    }

    private static void assertStores(List<String> entries, ContextConsumer<AssertableApplicationContext> program) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        NemconAutoConfiguration.class,
                        ServicesAutoConfiguration.class,
                        DataSourceAutoConfiguration.class,
                        JdbcTemplateAutoConfiguration.class,
                        TaskExecutionAutoConfiguration.class,
                        TransactionAutoConfiguration.class))
                .withUserConfiguration(Application.class, Shop.class, Records.class)
                .withBean(MailSender.class, () -> mock(MailSender.class))
                .withPropertyValues("nemcon.in-memory=true", "spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID())
                .run(context -> {
                    JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
                    jdbc.execute("CREATE TABLE entry(text VARCHAR(20))");

                    program.accept(context);

                    assertThat(jdbc.queryForList("SELECT text FROM entry", String.class))
                            .containsExactlyInAnyOrderElementsOf(entries);
                    assertThat(context.getBean(Nemcon.class).risks().policy()).isEqualTo(RiskPolicy.REFUSE);
                    assertThat(context.getBean(Nemcon.class).risks().list()).isEmpty();
                });
    }

    @Test
    void aFailedLoginIsCountedAlthoughItsMethodThrowsACheckedException() {
        assertStores(
                List.of("failed login"),
                context -> assertThatExceptionOfType(WrongPassword.class)
                        .isThrownBy(context.getBean(Shop.class)::logIn)
                        .satisfies(thrown -> assertThat(thrown).hasNoSuppressedExceptions()));
    }

    @Test
    void eachOrderMayStartAnAsyncMethodThatWrites() {
        assertStores(List.of("order", "statistic", "order", "statistic"), context -> {
            context.getBean(Shop.class).orderWithAStatistic();
            context.getBean(Shop.class).orderWithAStatistic();
        });
    }

    @Test
    void anAuditRowInANewTransactionSurvivesTheRollbackOfItsCaller() {
        assertStores(
                List.of("audit"),
                context -> assertThatIllegalStateException()
                        .isThrownBy(context.getBean(Shop.class)::failAfterAnAudit)
                        .withMessage("sold out"));
    }

    @Test
    void aSelfCallWritesWithoutATransaction() {
        assertStores(List.of("order"), context -> context.getBean(Shop.class).orderThroughASelfCall());
    }

    @Test
    void aTransactionMaySendAMail() {
        assertStores(List.of("order"), context -> {
            context.getBean(Shop.class).orderWithAMail();

            verify(context.getBean(MailSender.class)).send(any(SimpleMailMessage.class));
        });
    }
}
