package io.nemcon.client.joined;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.HostedClient;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.core.id.ResourceName;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import jakarta.transaction.Status;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests many concurrent calls to one service, which join transactions on pooled and on virtual threads. */
class JoinedThreadsTest {

    private static final int CALLS = 48;

    @TempDir
    Path folder;

    private LedgerNode node;
    private Nemcon app;
    private Nemcon stock;

    @BeforeEach
    void open() throws Exception {
        node = new LedgerNode(
                Host.real(), LedgerNodeConfig.forGroup(), new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().get(20, TimeUnit.SECONDS);
        app = openClient("app");
        stock = openClient("stock");
    }

    private Nemcon openClient(String name) {
        NemconConfig config = NemconConfig.group("127.0.0.1:1").name(name).closeTimeout(Duration.ZERO);
        return HostedClient.open(Host.real(), config, node.channel(name));
    }

    @AfterEach
    void close() {
        app.close();
        stock.close();
        node.close();
    }

    @Test
    void pooledThreadKeepsNoStateFromOneJoinedTransactionToTheNext() throws Exception {
        runCallsOfTwoTransactions(Executors.newFixedThreadPool(4));
    }

    @Test
    void virtualThreadsJoinAndLeaveTransactionsLikePlatformThreads() throws Exception {
        runCallsOfTwoTransactions(Executors.newVirtualThreadPerTaskExecutor());
    }

    /**
     * Runs alternating calls of two transactions on the threads. The first transaction commits, and the second rolls
     * back.
     */
    private void runCallsOfTwoTransactions(ExecutorService threads) throws Exception {
        try {
            app.transactionManager().begin();
            TransactionContext first = app.propagation().require();
            var firstTransaction = app.transactionManager().suspend();
            app.transactionManager().begin();
            TransactionContext second = app.propagation().require();

            List<FakeBranch> committedBranches = new ArrayList<>();
            List<FakeBranch> rolledBackBranches = new ArrayList<>();
            List<Future<?>> calls = new ArrayList<>();
            for (int i = 0; i < CALLS; i++) {
                FakeBranch branch = new FakeBranch("item-" + i);
                (i % 2 == 0 ? committedBranches : rolledBackBranches).add(branch);
                TransactionContext context = i % 2 == 0 ? first : second;
                ResourceName resource = new ResourceName("item-" + i);
                calls.add(threads.submit(() -> {
                    joinAndEnlist(context, resource, branch);
                    return null;
                }));
            }
            for (Future<?> call : calls) {
                call.get(30, TimeUnit.SECONDS);
            }
            app.transactionManager().rollback();
            app.transactionManager().resume(firstTransaction);
            app.transactionManager().commit();
            for (FakeBranch branch : committedBranches) {
                branch.awaitCall("release");
                assertThat(branch.calls()).contains("commit").doesNotContain("rollback");
            }
            for (FakeBranch branch : rolledBackBranches) {
                branch.awaitCall("rollback");
                assertThat(branch.calls()).doesNotContain("commit", "prepare");
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private void joinAndEnlist(TransactionContext context, ResourceName resource, FakeBranch branch) throws Exception {
        assertThat(stock.transactionManager().getStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
        try (JoinedScope joined = stock.propagation().joinRequired(context.toHeader())) {
            assertThat(stock.transactionManager().getStatus()).isEqualTo(Status.STATUS_ACTIVE);
            stock.enlister().enlist(resource, branch);
        }
        assertThat(stock.transactionManager().getTransaction()).isNull();
        assertThat(stock.enlister().inTransaction()).isFalse();
    }
}
