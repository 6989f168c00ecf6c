package io.nemcon.xa.mariadb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.fixtures.proxy.FaultProxy.Fault;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.TestMariaDb;
import jakarta.transaction.UserTransaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** MariaDB in transactions of a real client. */
class MariaDbWithClientIT extends MariaDbTest {

    @TempDir
    private Path folder;

    /** As after a change of leader, when the agent knows of a decision before the owner hears of it. */
    @Test
    void anOwnerThatIsLateIsLeftItsBranchAndItsConnection() throws Exception {
        ListAppender<ILoggingEvent> heard = new ListAppender<>();
        heard.start();
        Logger all = (Logger) LoggerFactory.getLogger("io.nemcon");
        Logger adapters = (Logger) LoggerFactory.getLogger("io.nemcon.xa");
        Level before = adapters.getLevel();
        all.setLevel(Level.INFO);
        adapters.setLevel(Level.INFO);
        all.addAppender(heard);
        try (FaultProxy proxy = FaultProxy.start(TestMariaDb.port());
                Nemcon nemcon = open(folder);
                NemconDataSource orders = NemconDataSource.builder(nemcon, "orders")
                        .url(TestMariaDb.url(DATABASE, proxy.port()))
                        .build();
                NemconDataSource stock =
                        NemconDataSource.builder(nemcon, "stock").url(url).build()) {
            UserTransaction transaction = nemcon.userTransaction();
            proxy.strike("XA COMMIT", Fault.DELAY);
            CompletableFuture<Void> commit = CompletableFuture.runAsync(() -> transfer(transaction, orders, stock));
            proxy.awaitStruck();
            await().atMost(Duration.ofSeconds(90)).until(() -> heardOf(heard, "more time to finish the branch itself"));

            proxy.deliverHeld();

            commit.get(60, TimeUnit.SECONDS);
            assertThat(heardOf(heard, "its commit failed")).isFalse();
            assertThat(balance(1)).isEqualTo("90");
            assertThat(balance(2)).isEqualTo("110");
        } finally {
            all.detachAppender(heard);
            all.setLevel(null);
            adapters.setLevel(before);
        }
    }

    /** Opens a client for which both databases prepare. */
    private static Nemcon open(Path folder) {
        return Nemcon.open(NemconConfig.embedded(folder).decidedBy(DecidedBy.GROUP));
    }

    private static boolean heardOf(ListAppender<ILoggingEvent> heard, String message) {
        return List.copyOf(heard.list).stream()
                .anyMatch(event -> event.getFormattedMessage().contains(message));
    }

    private static void transfer(UserTransaction transaction, NemconDataSource orders, NemconDataSource stock) {
        try {
            transaction.begin();
            update(orders, WITHDRAW_TEN);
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
