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
import io.nemcon.core.protocol.LockAnswer;
import io.nemcon.core.protocol.LockQuery;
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

/** Repeated calls and timeouts, with a caller and two instances of a service over one node. */
class CallsOfServicesTest {

    private static final String TAKE = "POST /take";

    @TempDir
    Path folder;

    private LedgerNode node;
    private Nemcon caller;
    private Nemcon first;
    private Nemcon second;
    private TransactionManager transactions;

    @BeforeEach
    void start() throws Exception {
        node = new LedgerNode(
                Host.real(), LedgerNodeConfig.forGroup(), new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().get(20, TimeUnit.SECONDS);
        caller = client("caller");
        first = client("first");
        second = client("second");
        transactions = caller.transactionManager();
    }

    private Nemcon client(String name) {
        NemconConfig config = NemconConfig.group("127.0.0.1:1").name(name).closeTimeout(Duration.ZERO);
        return HostedClient.open(Host.real(), config, node.channel(name));
    }

    @AfterEach
    void close() {
        List.of(caller, first, second).forEach(Nemcon::close);
        node.close();
    }

    private TransactionContext begin() throws Exception {
        transactions.begin();
        return caller.propagation().require();
    }

    private static void serve(Nemcon service, NumberedCall call, String target) {
        service.propagation().joinOnce(call, target).close();
    }

    private List<LockAnswer.LockInfo> locksOfCalls() throws Exception {
        LockQuery.Locks query = new LockQuery.Locks("nemcon-call/", "", 10);
        return ((LockAnswer.Locks) caller.agentPort().query(query).get(20, TimeUnit.SECONDS)).locks();
    }

    /** The caller is 0: a load balancer may send a call back to the instance that began the transaction. */
    @ParameterizedTest
    @CsvSource({"1, 1", "1, 2", "0, 1", "1, 0"})
    void aRepeatIsRefusedAtWhicheverInstanceAndRollsBack(int served, int repeatedTo) throws Exception {
        List<Nemcon> instances = List.of(caller, first, second);
        NumberedCall call = new NumberedCall(begin(), 1);
        serve(instances.get(served), call, TAKE);

        assertThatThrownBy(() -> serve(instances.get(repeatedTo), call, TAKE))
                .isInstanceOf(JoinRefusedException.class)
                .hasMessageContaining("POST /take was sent twice");

        assertThat(instances.get(repeatedTo).propagation().isJoined()).isFalse();
        assertThatThrownBy(transactions::commit).isInstanceOf(RollbackException.class);
    }

    @Test
    void otherCallsRedirectsAndASecondFilterAreNoRepeats() throws Exception {
        TransactionContext context = begin();
        NumberedCall call = new NumberedCall(context, 1);
        try (JoinedScope outer = first.propagation().joinOnce(call, TAKE)) {
            serve(first, call, TAKE);
            assertThat(first.propagation().isJoined()).isTrue();
            assertThat(outer.context()).isEqualTo(context);
        }
        serve(first, call, "GET /taken");
        serve(first, new NumberedCall(context, 2), TAKE);
        serve(second, new NumberedCall(context, 3), TAKE);
        transactions.commit();
    }

    @Test
    void theLockOfACallIsReleasedWithItsTransactionAndALateRepeatIsStillRefused() throws Exception {
        NumberedCall call = new NumberedCall(begin(), 1);
        serve(first, call, TAKE);
        assertThat(locksOfCalls()).hasSize(1);
        transactions.commit();

        await().until(() -> locksOfCalls().isEmpty());
        assertThatThrownBy(() -> serve(second, call, TAKE)).isInstanceOf(JoinRefusedException.class);
        await().until(() -> locksOfCalls().isEmpty());
    }

    @Test
    void aTimeoutSaysThatServicesMayWaitForEachOtherAndDoesNotAdviseMoreTime() throws Exception {
        transactions.setTransactionTimeout(1);
        begin();
        Transaction own = transactions.getTransaction();
        await().until(() -> own.getStatus() == Status.STATUS_ROLLEDBACK);

        assertThatThrownBy(transactions::commit)
                .hasMessageContaining("it timed out after 1 s")
                .hasMessageContaining("if two of them write the same row, the transaction waits for itself")
                .hasMessageNotContaining("setTransactionTimeout");
    }
}
