package io.nemcon.client.jta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.ListedRisks;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.branch.NamedXa;
import io.nemcon.client.context.Participant;
import io.nemcon.client.context.Receipt;
import io.nemcon.client.context.ServiceCall;
import io.nemcon.client.http.PropagatingHttpClient;
import io.nemcon.client.internal.ServiceCallGuard;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.client.transaction.CallNames;
import io.nemcon.core.id.SessionId;
import jakarta.transaction.RollbackException;
import jakarta.transaction.TransactionManager;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The risks that a caller finds in the results of its service calls. */
class CallRisksTest {

    private final FakeXa database = new FakeXa();

    @TempDir
    private Path folder;

    private Nemcon open(RiskPolicy policy, String... accepted) {
        return Nemcon.open(
                NemconConfig.embedded(folder).risks(policy).acceptedRisks("resource-without-agent", accepted));
    }

    private void beginAndWrite(Nemcon nemcon) throws Exception {
        nemcon.transactionManager().begin();
        nemcon.transactionManager().getTransaction().enlistResource(new NamedXa("orders", database));
    }

    private void assertRollsBack(TransactionManager transactions) {
        assertThatThrownBy(transactions::commit)
                .isInstanceOf(RollbackException.class)
                .hasRootCauseInstanceOf(RiskRefusedException.class);
        assertThat(database.calls)
                .noneMatch(call -> call.contains("commit"))
                .anyMatch(call -> call.contains("rollback"));
    }

    private static List<String> risksOf(Nemcon nemcon) {
        return nemcon.risks().needingAttention().stream().map(Risk::key).toList();
    }

    private static void declinedCall(Nemcon nemcon, String method) {
        ServiceCall call = nemcon.propagation().beginCall();
        String receipt = new Receipt(call.numbered().number(), Receipt.Kind.DECLINED).toHeader();
        call.repliedOverHttp("stock:80", method, 200, receipt);
    }

    private static int closedPort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private static void ignoreFailedCall(Nemcon nemcon, String method, int port) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/take"))
                .method(method, BodyPublishers.noBody())
                .build();
        HttpClient http = PropagatingHttpClient.of(HttpClient.newHttpClient(), nemcon.propagation(), any -> true);
        assertThatThrownBy(() -> http.send(request, BodyHandlers.discarding())).isInstanceOf(ConnectException.class);
    }

    @Test
    void aModifyingCallThatTheServiceHasNotJoinedIsReported() throws Exception {
        try (Nemcon nemcon = open(RiskPolicy.WARN)) {
            beginAndWrite(nemcon);
            declinedCall(nemcon, "POST");
            nemcon.transactionManager().commit();
            assertThat(risksOf(nemcon)).containsExactly(RiskKind.UNCONFIRMED_CALL.id() + ":stock:80");
        }
    }

    @Test
    void aRefusedUnconfirmedCallRollsBackEvenAfterAReadOfTheSameService() throws Exception {
        try (Nemcon nemcon = open(RiskPolicy.REFUSE)) {
            beginAndWrite(nemcon);
            declinedCall(nemcon, "GET");
            declinedCall(nemcon, "POST");
            assertRollsBack(nemcon.transactionManager());
        }
    }

    @Test
    void aServiceThatIsSetNeverToJoinIsNoRisk() throws Exception {
        try (Nemcon nemcon = open(RiskPolicy.REFUSE)) {
            beginAndWrite(nemcon);
            ServiceCall call = nemcon.propagation().beginCall();
            String receipt = new Receipt(call.numbered().number(), Receipt.Kind.INDEPENDENT).toHeader();
            call.repliedOverHttp("audit:80", "POST", 200, receipt);
            nemcon.transactionManager().commit();
            assertThat(risksOf(nemcon)).isEmpty();
        }
    }

    @Test
    void readsThatAreUnconfirmedOrFailAreNoRisk() throws Exception {
        try (Nemcon nemcon = open(RiskPolicy.REFUSE)) {
            beginAndWrite(nemcon);
            declinedCall(nemcon, "GET");
            nemcon.propagation().beginCall().repliedOverHttp("prices:80", "GET", 200, null);
            ignoreFailedCall(nemcon, "GET", closedPort());
            nemcon.transactionManager().commit();
            assertThat(risksOf(nemcon)).isEmpty();
        }
    }

    private static void failToConnect(Nemcon nemcon, String service, int calls) {
        for (int i = 0; i < calls; i++) {
            ServiceCallGuard.Factory call =
                    (ServiceCallGuard.Factory) nemcon.propagation().beginCall();
            call.newGuard().onFailure("POST http://" + service + "/" + i, new ConnectException());
        }
    }

    @Test
    void failedCallsOfAnAcceptedServiceDoNotHideThatOfAnother() throws Exception {
        try (Nemcon nemcon = open(RiskPolicy.REFUSE, "ignored-failed-call:mail")) {
            beginAndWrite(nemcon);
            failToConnect(nemcon, "mail", 100);
            failToConnect(nemcon, "stock", 1);
            assertRollsBack(nemcon.transactionManager());
        }
    }

    @Test
    void failedCallsBeyondTheLimitAreListedAsNotChecked() throws Exception {
        try (Nemcon nemcon = open(RiskPolicy.WARN)) {
            beginAndWrite(nemcon);
            failToConnect(nemcon, "mail", 1_001);
            nemcon.transactionManager().commit();
            assertThat(notChecked(nemcon)).containsExactly("ignored-failed-call:*");
        }
    }

    @Test
    void participantsThatDoNotFitIntoAHeaderAreListedAsNotChecked() throws Exception {
        try (Nemcon nemcon = open(RiskPolicy.WARN)) {
            beginAndWrite(nemcon);
            Set<Integer> written = IntStream.range(0, 120).boxed().collect(Collectors.toSet());
            for (int session = 1_000; session < 1_002; session++) {
                assertThat(notChecked(nemcon)).isEmpty();
                ServiceCall call = nemcon.propagation().beginCall();
                List<Participant> service = List.of(new Participant(new SessionId(session), written));
                call.received(new Receipt(call.numbered().number(), Receipt.Kind.JOINED, service));
                assertThat(call.participants()).containsAll(service);
            }
            nemcon.transactionManager().rollback();
            assertThat(notChecked(nemcon)).containsExactly("shared-database:*");
        }
    }

    private static List<String> notChecked(Nemcon nemcon) {
        return ListedRisks.of(nemcon).stream()
                .filter(risk -> risk.status() == Risk.Status.NOT_CHECKED)
                .map(Risk::key)
                .toList();
    }

    @Test
    void aStubThatATestCallsWithALedgerInMemoryIsNotChecked() throws Exception {
        try (Nemcon nemcon =
                Nemcon.open(NemconConfig.inMemory().risks(RiskPolicy.REFUSE).acceptedRisks("in-memory-ledger"))) {
            beginAndWrite(nemcon);
            nemcon.propagation().beginCall().repliedOverHttp("stock:80", "POST", 200, null);
            nemcon.transactionManager().commit();
            assertThat(ListedRisks.of(nemcon))
                    .filteredOn(risk -> risk.kind() == RiskKind.UNCONFIRMED_CALL)
                    .extracting(Risk::status)
                    .containsExactly(Risk.Status.NOT_CHECKED);
        }
    }

    @Test
    void aRefusedCommitAfterAnIgnoredFailureRollsBack() throws Exception {
        int port = closedPort();
        try (Nemcon nemcon = open(RiskPolicy.REFUSE)) {
            beginAndWrite(nemcon);
            ignoreFailedCall(nemcon, "POST", port);
            assertRollsBack(nemcon.transactionManager());
            assertThat(risksOf(nemcon)).containsExactly(RiskKind.IGNORED_FAILED_CALL.id() + ":127.0.0.1:" + port);
        }
    }

    @Test
    void aFallbackThatIsAcceptedForItsServiceCommits() throws Exception {
        try (Nemcon nemcon = open(RiskPolicy.REFUSE, "ignored-failed-call:127.0.0.1")) {
            beginAndWrite(nemcon);
            ignoreFailedCall(nemcon, "POST", closedPort());
            nemcon.transactionManager().commit();
            assertThat(database.calls).anyMatch(call -> call.contains("commit"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "POST http://stock:8080/take/1.json, stock:8080",
        "PUT stock/take, stock",
        "shop.Stock/Take, shop.Stock",
        "shop.StockService.take, shop.StockService"
    })
    void theSubjectOfAFailedCallIsItsService(String call, String service) {
        assertThat(CallNames.serviceOf(call)).isEqualTo(service);
    }
}
