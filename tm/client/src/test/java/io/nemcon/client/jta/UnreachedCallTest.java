package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.internal.ServiceCallGuard;
import io.nemcon.client.risk.Risks;
import jakarta.transaction.TransactionManager;
import java.net.ConnectException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A call that can't connect does no work, so a fallback can make the transaction commit without it. */
class UnreachedCallTest {

    private final Nemcon nemcon = Nemcon.open(NemconConfig.inMemory());
    private final TransactionManager transactions = nemcon.transactionManager();
    private final Logger logger = (Logger) LoggerFactory.getLogger(Risks.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void captureLog() {
        RiskRegistry.of(nemcon.risks()).log().summarize(List.of());
        log.start();
        logger.addAppender(log);
    }

    @AfterEach
    void close() {
        logger.detachAppender(log);
        nemcon.close();
    }

    private ServiceCallGuard call() {
        return ((ServiceCallGuard.Factory) nemcon.propagation().beginCall()).newGuard();
    }

    @Test
    void aCommitWithoutTheCallIsReportedOnceForEachService() throws Exception {
        for (int item = 1; item <= 2; item++) {
            transactions.begin();
            call().onFailure("POST http://stock/take/" + item + "?token=secret", new ConnectException());
            call().onHttpResponse("POST http://billing/pay", 200);
            transactions.commit();
        }

        assertThat(log.list).singleElement().satisfies(event -> assertThat(event.getFormattedMessage())
                .contains("without the work of the call POST http://stock/take/1,"));
    }

    @Test
    void theAnswerOfAnotherRemoteMethodDoesNotHideTheCall() throws Exception {
        transactions.begin();
        call().onFailure("shop.Stock/Take", new ConnectException());
        call().onFailure("shop.Billing/Pay", new ConnectException());
        call().onAnswer("shop.Billing/Pay");
        call().onAnswer();
        transactions.commit();

        assertThat(log.list).singleElement().satisfies(event -> assertThat(event.getFormattedMessage())
                .contains("without the work of the call shop.Stock/Take,"));
    }

    @Test
    void aSuccessfulRetryOrARollbackIsNotReported() throws Exception {
        transactions.begin();
        call().onFailure("POST http://stock/take", new ConnectException());
        call().onHttpResponse("POST http://stock/take", 200);
        transactions.commit();

        transactions.begin();
        call().onFailure("POST http://stock/take", new ConnectException());
        transactions.rollback();

        assertThat(log.list).isEmpty();
    }
}
