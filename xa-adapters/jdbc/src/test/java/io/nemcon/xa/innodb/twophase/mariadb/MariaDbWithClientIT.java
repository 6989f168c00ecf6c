package io.nemcon.xa.innodb.twophase.mariadb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.fixtures.proxy.FaultProxy.Fault;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.testkit.TestMariaDb;
import jakarta.transaction.UserTransaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** MariaDB in transactions of a real client. */
class MariaDbWithClientIT extends MariaDbTest {

    private static final String MARKERS = "select count(*) from nemcon_witness where server_started > 0";

    @TempDir
    private Path folder;

    /** As after a change of leader, when the agent knows of a decision before the owner hears of it. */
    @Test
    void agentLeavesBranchAndConnectionOfSlowOwnerAlone() throws Exception {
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

    /** The second purge follows a check of the database, which must not postpone it as an outage does. */
    @Test
    void theAgentKeepsRemovingTheMarkersOfFinishedBranches() throws Exception {
        try (Nemcon nemcon = open(folder);
                NemconDataSource orders =
                        NemconDataSource.builder(nemcon, "orders").url(url).build();
                NemconDataSource stock =
                        NemconDataSource.builder(nemcon, "stock").url(url).build()) {
            for (int purge = 0; purge < 2; purge++) {
                Map<NemconDataSource, List<Counter>> before =
                        Map.of(orders, countersOf(nemcon, orders), stock, countersOf(nemcon, stock));
                transfer(nemcon.userTransaction(), orders, stock, new AtomicLong());
                assertThat(ask(MARKERS)).isEqualTo("2");
                // The application looks for its markers until a step has counted them.
                before.forEach((source, counters) -> await().atMost(Duration.ofSeconds(90))
                        .until(() -> !countersOf(nemcon, source).equals(counters)));

                TestMariaDb.execute(url, "update nemcon_witness set prepared_at = prepared_at - 11 * 60000000");

                await().atMost(Duration.ofSeconds(90))
                        .untilAsserted(() -> assertThat(ask(MARKERS)).isEqualTo("0"));
            }
        }
    }

    private static List<Counter> countersOf(Nemcon nemcon, NemconDataSource source) throws Exception {
        Answer known = nemcon.agentPort()
                .query(new DeciderQuery.Counters(source.name()))
                .get();
        return ((Answer.PrimaryAnswer.Counters) known).all();
    }
}
