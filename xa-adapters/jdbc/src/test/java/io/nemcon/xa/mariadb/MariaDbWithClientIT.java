package io.nemcon.xa.mariadb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.fixtures.proxy.FaultProxy.Fault;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.TestMariaDb;
import jakarta.transaction.UserTransaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** MariaDB in transactions of a real client. */
class MariaDbWithClientIT extends MariaDbTest {

    @TempDir
    private Path folder;

    /** As after a change of leader, when the agent knows of a decision before the owner hears of it. */
    @Test
    void anOwnerThatIsLateIsLeftItsBranchAndItsConnection() throws Exception {
        AtomicLong owner = new AtomicLong();
        AtomicInteger agentsChecks = new AtomicInteger();
        try (FaultProxy proxy = FaultProxy.start(TestMariaDb.port())) {
            proxy.observe(() -> (toClient, data) -> {
                if (!toClient && new String(data, ISO_8859_1).endsWith("PROCESSLIST WHERE ID = " + owner.get())) {
                    agentsChecks.incrementAndGet();
                }
            });
            try (Nemcon nemcon = open(folder);
                    NemconDataSource orders = NemconDataSource.builder(nemcon, "orders")
                            .url(TestMariaDb.url(DATABASE, proxy.port()))
                            .build();
                    NemconDataSource stock =
                            NemconDataSource.builder(nemcon, "stock").url(url).build()) {
                UserTransaction transaction = nemcon.userTransaction();
                proxy.strike("XA COMMIT", Fault.DELAY);
                CompletableFuture<Void> commit =
                        CompletableFuture.runAsync(() -> transfer(transaction, orders, stock, owner));
                proxy.awaitStruck();
                // By its second check of the owner's connection, the agent has acted on the first.
                await().atMost(Duration.ofSeconds(90)).until(() -> agentsChecks.get() >= 2);

                proxy.deliverHeld();

                commit.get(60, TimeUnit.SECONDS);
                assertThat(ask("select count(*) from information_schema.processlist where id = " + owner.get()))
                        .isEqualTo("1");
                assertThat(balance(1)).isEqualTo("90");
                assertThat(balance(2)).isEqualTo("110");
            }
        }
    }

    /** Opens a client for which both databases prepare. */
    private static Nemcon open(Path folder) {
        return Nemcon.open(NemconConfig.embedded(folder).decidedBy(DecidedBy.GROUP));
    }

    /** Sets {@code owner} to the id of the connection that holds the branch in {@code orders}. */
    private static void transfer(
            UserTransaction transaction, NemconDataSource orders, NemconDataSource stock, AtomicLong owner) {
        try {
            transaction.begin();
            update(orders, WITHDRAW_TEN);
            owner.set(PlainSql.number(orders, "select connection_id()"));
            update(stock, "update account set balance = balance + 10 where id = 2");
            transaction.commit();
        } catch (Exception e) {
            throw new CompletionException(e);
        }
    }

    @Test
    void theAgentRemovesTheWitnessesOfWhatIsOver() throws Exception {
        try (Nemcon nemcon = open(folder);
                NemconDataSource orders =
                        NemconDataSource.builder(nemcon, "orders").url(url).build();
                NemconDataSource stock =
                        NemconDataSource.builder(nemcon, "stock").url(url).build()) {
            UserTransaction transaction = nemcon.userTransaction();
            transaction.begin();
            update(orders, "update account set balance = balance - 10 where id = 1");
            update(stock, "update account set balance = balance + 10 where id = 2");
            transaction.commit();
            assertThat(ask("select count(*) from nemcon_witness where server_started > 0"))
                    .isEqualTo("2");

            TestMariaDb.execute(url, "update nemcon_witness set prepared_at = prepared_at - 11 * 60000000");

            await().atMost(Duration.ofSeconds(90))
                    .untilAsserted(() -> assertThat(ask("select count(*) from nemcon_witness where server_started > 0"))
                            .isEqualTo("0"));
        }
    }
}
