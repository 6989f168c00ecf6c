package io.nemcon.client.joined;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.nemcon.client.HostedClient;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.ServiceCall;
import io.nemcon.client.fake.FakeBranch;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import jakarta.transaction.RollbackException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The risks of a service's work, with the policy REFUSE. Each process is a separate client of one coordinator node. */
@SuppressWarnings("try") // a scope only has to be closed
class ServedCallRisksTest {

    private static final ResourceName SHELF = new ResourceName("shelf");

    private final List<Nemcon> clients = new ArrayList<>();
    private final FakeBranch shelf = new FakeBranch("shelf");

    private LedgerNode node;
    private Nemcon orders;
    private Nemcon stock;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        node = new LedgerNode(
                Host.real(), LedgerNodeConfig.forGroup(), new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().get(20, TimeUnit.SECONDS);
        orders = open("orders", RiskPolicy.REFUSE);
        stock = open("stock", RiskPolicy.REFUSE);
        orders.userTransaction().begin();
    }

    @AfterEach
    void stop() {
        clients.forEach(Nemcon::close);
        node.close();
    }

    private Nemcon open(String name, RiskPolicy policy) throws Exception {
        NemconConfig config =
                NemconConfig.group("127.0.0.1:1").name(name).risks(policy).closeTimeout(Duration.ZERO);
        Nemcon client = HostedClient.open(Host.real(), config, node.channel(name));
        clients.add(client);
        client.agentPort().request(new SessionCommand.RegisterAgent(SHELF, 1)).get(20, TimeUnit.SECONDS);
        return client;
    }

    private interface Work {
        void run() throws Exception;
    }

    private void call(Nemcon service, Work work) throws Exception {
        ServiceCall call = orders.propagation().beginCall();
        Map<String, String> headers = new HashMap<>();
        call.forEachHeader(headers::put);
        try (JoinedScope joined = service.propagation().joinRequired(headers::get, "POST /take")) {
            work.run();
            call.replied("stock", true, true, joined.receipt().toHeader());
        }
    }

    private JoinedScope joinWithoutNumber(Nemcon service) {
        return service.propagation().joinRequired(orders.propagation().require().toHeader());
    }

    private void write(Nemcon service) throws SQLException {
        service.enlister().enlist(SHELF, shelf);
        shelf.context().beforeChange();
    }

    private void assertOnlyRiskHasRolledBack(RiskKind kind, String subject) {
        assertThatExceptionOfType(RollbackException.class).isThrownBy(orders.userTransaction()::commit);
        assertThat(shelf.calls()).doesNotContain("commit");
        assertThat(stock.risks().list()).extracting(Risk::kind, Risk::subject).containsExactly(tuple(kind, subject));
    }

    private void assertCommitsWithoutRisk() throws Exception {
        orders.userTransaction().commit();
        assertThat(stock.risks().list()).isEmpty();
    }

    @Test
    void aCallWithoutANumberMayReadButNotWrite() throws Exception {
        try (JoinedScope joined = joinWithoutNumber(stock)) {
            stock.enlister().enlist(SHELF, shelf);
            assertThat(stock.risks().list()).isEmpty();

            assertThatThrownBy(() -> write(stock)).hasCauseInstanceOf(RiskRefusedException.class);
        }

        assertOnlyRiskHasRolledBack(RiskKind.UNNUMBERED_CALL, "");
    }

    @Test
    void aCallWithoutANumberCommitsIfRisksAreOnlyReported() throws Exception {
        Nemcon lenient = open("lenient", RiskPolicy.WARN);
        try (JoinedScope joined = joinWithoutNumber(lenient)) {
            write(lenient);
        }
        orders.userTransaction().commit();

        assertThat(shelf.calls()).contains("commit");
        assertThat(lenient.risks().list()).extracting(Risk::kind).containsExactly(RiskKind.UNNUMBERED_CALL);
    }

    @Test
    void aNumberedCallMayContinueItsWorkWithoutTheNumber() throws Exception {
        call(stock, () -> {});
        try (JoinedScope continued =
                stock.propagation().join(orders.propagation().require())) {
            write(stock);
        }

        assertCommitsWithoutRisk();
    }

    @Test
    void aBroadcastNeedsNoNumber() throws Exception {
        try (JoinedScope joined =
                stock.propagation().joinBroadcast(orders.propagation().require())) {
            write(stock);
        }

        assertCommitsWithoutRisk();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServiceMayNotWriteUnderTheLockOfItsThread(boolean unlocksFirst) throws Exception {
        call(stock, () -> {
            Lock lock = stock.locks().lock("item:42");
            lock.lock();
            if (unlocksFirst) {
                lock.unlock();
            }
            assertThatThrownBy(() -> write(stock)).hasCauseInstanceOf(RiskRefusedException.class);
        });

        assertOnlyRiskHasRolledBack(RiskKind.THREAD_LOCK_IN_SERVICE, "item");
    }

    @Test
    void aServiceMayWriteUnderTheLockOfTheTransaction() throws Exception {
        call(stock, () -> {
            stock.userTransaction().lock("item:42");
            write(stock);
        });

        assertCommitsWithoutRisk();
    }

    @Test
    void aServiceMayNotUseAResourceInWhichAnUnnamedProcessHasWritten() throws Exception {
        orders.enlister().enlist(SHELF, new FakeBranch("of the caller"));

        call(stock, () -> assertThatThrownBy(() -> write(stock)).hasMessageContaining("setServiceName()"));

        assertOnlyRiskHasRolledBack(RiskKind.SHARED_DATABASE, "shelf");
    }

    @Test
    void aResourceThatTheCallerHasButDoesNotUseIsNoRisk() throws Exception {
        call(stock, () -> write(stock));

        assertCommitsWithoutRisk();
    }
}
