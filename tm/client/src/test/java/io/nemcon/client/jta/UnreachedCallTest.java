package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.BranchSettings;
import io.nemcon.client.internal.ServiceCallGuard;
import io.nemcon.client.risk.RiskRefusedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.TransactionManager;
import java.net.ConnectException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A call that can't connect does no work, so a fallback must not make the transaction commit without it. */
class UnreachedCallTest {

    private final Nemcon nemcon = Nemcon.open(NemconConfig.inMemory());
    private final TransactionManager transactions = nemcon.transactionManager();

    @AfterEach
    void close() {
        nemcon.close();
    }

    private ServiceCallGuard call() {
        return ((ServiceCallGuard.Factory) nemcon.propagation().beginCall()).newGuard();
    }

    private void assertCommitIsRefusedWithout(String call) {
        assertThatThrownBy(transactions::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContaining("without the work of the call " + call + ",")
                .hasRootCauseInstanceOf(RiskRefusedException.class);
    }

    @Test
    void eachCommitWithoutTheCallIsRefused() throws Exception {
        for (int item = 1; item <= 2; item++) {
            transactions.begin();
            call().onFailure("POST http://stock/take/" + item + "?token=secret", new ConnectException());
            call().onHttpResponse("POST http://billing/pay", 200);
            assertCommitIsRefusedWithout("POST http://stock/take/" + item);
        }
    }

    @Test
    void theAnswerOfAnotherRemoteMethodDoesNotHideTheCall() throws Exception {
        transactions.begin();
        call().onFailure("shop.Stock/Take", new ConnectException());
        call().onFailure("shop.Billing/Pay", new ConnectException());
        call().onAnswer("shop.Billing/Pay");
        call().onAnswer();
        assertCommitIsRefusedWithout("shop.Stock/Take");
    }

    @Test
    void aSuccessfulRetryOrARollbackIsNoRisk() throws Exception {
        transactions.begin();
        call().onFailure("POST http://stock/take", new ConnectException());
        call().onHttpResponse("POST http://stock/take", 200);
        transactions.commit();

        transactions.begin();
        call().onFailure("POST http://stock/take", new ConnectException());
        transactions.rollback();

        assertThat(nemcon.risks().needingAttention()).isEmpty();
    }

    @Test
    void aReadOnlyTransactionMayFallBack() throws Exception {
        transactions.begin();
        TransactionControl.of(transactions.getTransaction())
                .configure(new BranchSettings(BranchSettings.DEFAULT_ISOLATION, true));
        call().onFailure("shop.Prices/Look", new ConnectException());
        transactions.commit();

        assertThat(nemcon.risks().needingAttention()).isEmpty();
    }
}
