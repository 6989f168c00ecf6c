package io.nemcon.client.joined;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.HostedClient;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests duplicate service calls and timeouts, with a caller and two service instances that share one coordinator node.
 */
class ServiceCallRetryAndTimeoutTest {

    private static final String TAKE_ENDPOINT = "POST /take";

    @TempDir
    Path folder;

    private LedgerNode node;
    private Nemcon caller;
    private Nemcon firstInstance;
    private Nemcon secondInstance;
    private TransactionManager transactions;

    @BeforeEach
    void start() throws Exception {
        node = new LedgerNode(
                Host.real(), LedgerNodeConfig.forGroup(), new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().get(20, TimeUnit.SECONDS);
        caller = openClient("caller");
        firstInstance = openClient("first");
        secondInstance = openClient("second");
        transactions = caller.transactionManager();
    }

    private Nemcon openClient(String name) {
        NemconConfig config = NemconConfig.group("127.0.0.1:1").name(name).closeTimeout(Duration.ZERO);
        return HostedClient.open(Host.real(), config, node.channel(name));
    }

    @AfterEach
    void close() {
        List.of(caller, firstInstance, secondInstance).forEach(Nemcon::close);
        node.close();
    }

    private TransactionContext begin() throws Exception {
        transactions.begin();
        return caller.propagation().require();
    }

    private static void serveCall(Nemcon service, NumberedCall call, String target) {
        service.propagation().joinOnce(call, target).close();
    }

    /**
     * Instance 0 is the caller, because a load balancer may send a call back to the instance that began the
     * transaction.
     */
    @ParameterizedTest
    @CsvSource({"1, 1", "1, 2", "0, 1", "1, 0"})
    void duplicateCallIsRefusedByAnyInstanceAndRollsBackTransaction(int originalInstance, int retryInstance)
            throws Exception {
        List<Nemcon> instances = List.of(caller, firstInstance, secondInstance);
        NumberedCall call = new NumberedCall(begin(), 1);
        serveCall(instances.get(originalInstance), call, TAKE_ENDPOINT);

        assertThatThrownBy(() -> serveCall(instances.get(retryInstance), call, TAKE_ENDPOINT))
                .isInstanceOf(JoinRefusedException.class)
                .hasMessageContaining("POST /take was sent twice");

        assertThat(instances.get(retryInstance).propagation().isJoined()).isFalse();
        assertThatThrownBy(transactions::commit).isInstanceOf(RollbackException.class);
    }

    @Test
    void newCallsRedirectsAndNestedJoinsAreNotTreatedAsDuplicates() throws Exception {
        TransactionContext context = begin();
        NumberedCall call = new NumberedCall(context, 1);
        try (JoinedScope outer = firstInstance.propagation().joinOnce(call, TAKE_ENDPOINT)) {
            serveCall(firstInstance, call, TAKE_ENDPOINT);
            assertThat(firstInstance.propagation().isJoined()).isTrue();
            assertThat(outer.context()).isEqualTo(context);
        }
        serveCall(firstInstance, call, "GET /taken");
        serveCall(firstInstance, new NumberedCall(context, 2), TAKE_ENDPOINT);
        serveCall(secondInstance, new NumberedCall(context, 3), TAKE_ENDPOINT);
        transactions.commit();
    }

    @Test
    void duplicateCallThatArrivesAfterTheCommitIsRefused() throws Exception {
        NumberedCall call = new NumberedCall(begin(), 1);
        serveCall(firstInstance, call, TAKE_ENDPOINT);
        transactions.commit();

        assertThatThrownBy(() -> serveCall(secondInstance, call, TAKE_ENDPOINT))
                .isInstanceOf(JoinRefusedException.class);
    }

    @Test
    void timeoutOfPropagatedTransactionHintsAtSelfDeadlockInsteadOfLongerTimeout() throws Exception {
        transactions.setTransactionTimeout(1);
        begin();
        Transaction transaction = transactions.getTransaction();
        await().until(() -> transaction.getStatus() == Status.STATUS_ROLLEDBACK);

        assertThatThrownBy(transactions::commit)
                .hasMessageContaining("it timed out after 1 s")
                .hasMessageContaining("if two of them write the same row, the transaction waits for itself")
                .hasMessageNotContaining("setTransactionTimeout");
    }
}
