package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.nemcon.client.ListedRisks;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.NamedXa;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.Risks;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.SessionCommand;
import jakarta.transaction.TransactionManager;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import javax.transaction.xa.XAResource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * Tests the warning about enlisted resources that have no recovery agent, and whose branches would stay in doubt after
 * a crash.
 */
class RecoveryNoticeTest {

    private final JtaFixture fixture = new JtaFixture();
    private final Logger logger = (Logger) LoggerFactory.getLogger(Risks.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void captureLog() {
        log.start();
        logger.addAppender(log);
    }

    @AfterEach
    void close() {
        logger.detachAppender(log);
        fixture.close();
    }

    private void enlistInTwoTransactions(XAResource resource) throws Exception {
        for (int i = 0; i < 2; i++) {
            fixture.manager.begin();
            fixture.manager.getTransaction().enlistResource(resource);
            fixture.manager.commit();
        }
    }

    private List<String> warnings() {
        return List.copyOf(log.list).stream()
                .filter(event -> event.getLevel() == Level.WARN)
                .map(ILoggingEvent::getFormattedMessage)
                .toList();
    }

    @Test
    void resourceWithoutRecoveryAgentLogsOneWarningThatShowsHowToRegisterIt() throws Exception {
        fixture.sessions.request(new SessionCommand.RegisterAgent(new ResourceName("stock"), 1));
        enlistInTwoTransactions(new NamedXa("stock", new FakeXa()));
        enlistInTwoTransactions(new FakeXa());
        enlistInTwoTransactions((XAResource) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {XAResource.class},
                (self, method, arguments) -> method.invoke(new FakeXa(), arguments)));
        enlistInTwoTransactions(new FakeXa() {}); // An anonymous class has no simple name.
        enlistInTwoTransactions(new NamedXa("mails", new FakeXa()));

        Awaitility.await().until(() -> warnings().size() >= 4);
        assertThat(warnings())
                .satisfiesExactly(
                        first -> assertThat(first)
                                .contains("register(new XaRecoverableResource(\"xa.FakeXa\", sessions))"),
                        second -> assertThat(second).contains("\"xa.Proxy\""),
                        third -> assertThat(third).contains("\"xa.RecoveryNoticeTest_1\""),
                        fourth -> assertThat(fourth).contains("\"mails\"", NamedXa.class.getName()));
    }

    @Test
    void resourceIsCheckedAgainAfterItsRiskWasWithdrawn(@TempDir Path folder) throws Exception {
        try (Nemcon nemcon = Nemcon.open(NemconConfig.embedded(folder))) {
            for (int round = 0; round < 2; round++) {
                RiskRegistry.of(nemcon.risks()).resourceClosed("stock");
                nemcon.transactionManager().begin();
                nemcon.transactionManager().getTransaction().enlistResource(new NamedXa("stock", new FakeXa()));
                nemcon.transactionManager().commit();
                Awaitility.await()
                        .untilAsserted(() -> assertThat(ListedRisks.of(nemcon))
                                .extracting(Risk::key, Risk::status)
                                .containsExactly(
                                        tuple(RiskKind.RESOURCE_WITHOUT_AGENT.id() + ":stock", Risk.Status.NOTE)));
            }
        }
    }

    @Test
    void agentThatHasNotYetReachedTheGroupIsNoRisk(@TempDir Path folder) throws Exception {
        try (Nemcon nemcon = Nemcon.open(NemconConfig.embedded(folder))) {
            TransactionManager transactions = nemcon.transactionManager();
            nemcon.agentPort().recovers(new ResourceName("mails"), true);
            transactions.begin();
            transactions.getTransaction().enlistResource(new NamedXa("mails", new FakeXa()));
            transactions.commit();

            assertThat(ListedRisks.of(nemcon)).isEmpty();
        }
    }
}
