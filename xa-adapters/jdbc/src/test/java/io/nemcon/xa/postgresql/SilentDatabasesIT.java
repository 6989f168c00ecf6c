package io.nemcon.xa.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.fixtures.proxy.FaultProxy.Fault;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.TestPostgres;
import jakarta.transaction.RollbackException;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both databases of a commit fall silent at once, while one thread waits for the two of them. */
class SilentDatabasesIT extends PostgresTest {

    private static final int BEFORE = 5;

    @TempDir
    private Path folder;

    private FaultProxy toOrders;
    private FaultProxy toStock;
    private Nemcon nemcon;
    private NemconDataSource orders;
    private NemconDataSource stock;

    @BeforeEach
    void connect() throws Exception {
        toOrders = FaultProxy.start(TestPostgres.port());
        toStock = FaultProxy.start(TestPostgres.port());
        nemcon = Nemcon.open(NemconConfig.embedded(folder).decidedBy(DecidedBy.GROUP));
        orders = source("orders", toOrders);
        stock = source("stock", toStock);
        for (int i = 0; i < BEFORE; i++) { // so that they are known to be quick
            transfer().commit();
        }
    }

    @AfterEach
    void disconnect() throws IOException {
        stock.close();
        orders.close();
        nemcon.close();
        toStock.close();
        toOrders.close();
    }

    private NemconDataSource source(String name, FaultProxy proxy) throws SQLException {
        return NemconDataSource.builder(nemcon, name)
                .url(TestPostgres.ownerUrl(DATABASE, proxy.port()))
                .answerTimeout(Duration.ofMillis(300))
                .examine(false) // the fault strikes the first of its kind, and that is to be the test's
                .build();
    }

    private UserTransaction transfer() throws Exception {
        UserTransaction transaction = nemcon.userTransaction();
        transaction.begin();
        update(orders, "update account set balance = balance - 1 where id = 1");
        update(stock, "update account set balance = balance + 1 where id = 2");
        return transaction;
    }

    private void silence(String message) {
        toOrders.strike(message, Fault.SWALLOW_ANSWER);
        toStock.strike(message, Fault.SWALLOW_ANSWER);
    }

    private void awaitTransfers(int count) {
        Awaitility.await().untilAsserted(() -> {
            assertThat(prepared()).isEqualTo("0");
            assertThat(balance(1)).isEqualTo(String.valueOf(100 - count));
            assertThat(balance(2)).isEqualTo(String.valueOf(100 + count));
        });
    }

    @Test
    void whenTheyAreToPrepareNothingIsLeftOfIt() throws Exception {
        UserTransaction transaction = transfer();
        silence("PREPARE TRANSACTION");

        assertThatThrownBy(transaction::commit).isInstanceOf(RollbackException.class);

        awaitTransfers(BEFORE);
    }

    @Test
    void whenTheyAreToCommitBothDo() throws Exception {
        UserTransaction transaction = transfer();
        silence("COMMIT PREPARED");

        transaction.commit();

        awaitTransfers(BEFORE + 1);
    }
}
