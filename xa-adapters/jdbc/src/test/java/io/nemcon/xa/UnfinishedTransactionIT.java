package io.nemcon.xa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.ListedRisks;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.fixtures.database.PlainSql;
import jakarta.transaction.Status;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Without a framework that marks the end of a request, the timeout shows a transaction that was left open. */
class UnfinishedTransactionIT {

    @Test
    @Tag("release")
    void onlyTheTransactionThatNobodyEndsAfterItsTimeoutIsReported() throws Exception {
        try (Nemcon nemcon = Nemcon.open(NemconConfig.inMemory());
                NemconDataSource shop = NemconDataSource.builder(nemcon, "shop")
                        .url("jdbc:h2:mem:" + UUID.randomUUID())
                        .build()) {
            PlainSql.execute(shop, "create table item (id int)");
            TransactionManager transactions = nemcon.transactionManager();
            transactions.setTransactionTimeout(3);
            transactions.begin();
            PlainSql.execute(shop, "insert into item values (1)");
            Transaction slow = transactions.getTransaction();
            await().atMost(Duration.ofMinutes(1)).until(() -> slow.getStatus() == Status.STATUS_ROLLEDBACK);
            transactions.rollback();

            transactions.begin();
            PlainSql.execute(shop, "insert into item values (2)");
            String leftOpen = transactions.getTransaction().toString();

            await().atMost(Duration.ofMinutes(2))
                    .until(() -> !ListedRisks.of(nemcon).isEmpty());
            assertThat(ListedRisks.of(nemcon)).singleElement().satisfies(risk -> {
                assertThat(risk.kind()).isEqualTo(RiskKind.UNFINISHED_TRANSACTION);
                assertThat(risk.detail()).contains(leftOpen);
            });
        }
    }
}
