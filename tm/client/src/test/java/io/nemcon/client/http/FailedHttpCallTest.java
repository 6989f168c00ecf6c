package io.nemcon.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.nemcon.client.HostedClient;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the outcome of a transaction in which a request of {@link PropagatingHttpClient} has not succeeded. */
class FailedHttpCallTest {

    private LedgerNode node;
    private Nemcon nemcon;
    private UserTransaction transaction;
    private HttpServer server;
    private HttpClient client;

    @BeforeEach
    void begin(@TempDir Path folder) throws Exception {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        node = new LedgerNode(
                Host.real(), LedgerNodeConfig.forGroup(), new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().get(20, TimeUnit.SECONDS);
        nemcon = HostedClient.open(Host.real(), NemconConfig.group("127.0.0.1:1"), node.channel("orders"));
        client = PropagatingHttpClient.of(HttpClient.newHttpClient(), nemcon.propagation(), any -> true);
        transaction = nemcon.userTransaction();
        transaction.begin();
    }

    @AfterEach
    void stop() {
        server.stop(0);
        nemcon.close();
        node.close();
    }

    private HttpRequest request() {
        return HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/stock?key=secret"))
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
    }

    private void send(boolean async) throws Exception {
        if (async) {
            client.sendAsync(request(), BodyHandlers.discarding()).get(20, TimeUnit.SECONDS);
        } else {
            client.send(request(), BodyHandlers.discarding());
        }
    }

    private void respondWith(int status) {
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
    }

    private void assertCommitRollsBack(String reason) {
        assertThatThrownBy(transaction::commit)
                .isInstanceOf(RollbackException.class)
                .hasMessageContainingAll("/stock", reason)
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConnectionThatClosesWithoutAResponseRollsTheTransactionBack(boolean async) {
        server.createContext("/", HttpExchange::close);
        assertThatThrownBy(() -> send(async)).hasRootCauseInstanceOf(IOException.class);
        assertCommitRollsBack("has failed");
    }

    @ParameterizedTest
    @CsvSource({"502, false", "503, false", "504, false", "504, true"})
    void aProxyErrorRollsTheTransactionBack(int status, boolean async) throws Exception {
        respondWith(status);
        send(async);
        assertCommitRollsBack("status " + status);
    }

    @Test
    void aCommitBeforeTheResponseRollsBack() {
        server.createContext("/", neverAnswered -> {});
        assertThat(client.sendAsync(request(), BodyHandlers.discarding())).isNotDone();
        assertCommitRollsBack("has no answer yet");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theTransactionCanCommitAfterAClientError(boolean async) throws Exception {
        respondWith(404);
        send(async);
        assertThatCode(transaction::commit).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRefusedConnectionMayBeRepeatedButNotIgnored(boolean async) throws Exception {
        server.stop(0);
        assertThatThrownBy(() -> send(async)).hasStackTraceContaining("ConnectException");
        assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_ACTIVE);
        assertCommitRollsBack("ignored-failed-call");
    }

    @Test
    void aRefusedConnectionRollsBackIfItMayHaveFollowedARedirect() {
        client = PropagatingHttpClient.of(
                HttpClient.newBuilder()
                        .followRedirects(HttpClient.Redirect.NORMAL)
                        .build(),
                nemcon.propagation(),
                any -> true);
        server.stop(0);
        assertThatThrownBy(() -> send(false)).hasStackTraceContaining("ConnectException");
        assertCommitRollsBack("has failed");
    }

    @Test
    void anAsynchronousRepeatOfAFailedCallReturnsAFailedFuture() throws Exception {
        respondWith(504);
        send(true);
        assertThat(client.sendAsync(request(), BodyHandlers.discarding())).isCompletedExceptionally();
        assertCommitRollsBack("status 504");
    }

    @Test
    void anAsynchronousCallAfterTheTransactionHasTimedOutReturnsAFailedFuture() throws Exception {
        transaction.rollback();
        transaction.setTransactionTimeout(1);
        transaction.begin();
        await().pollInSameThread().until(() -> transaction.getStatus() == Status.STATUS_ROLLEDBACK);

        assertThat(client.sendAsync(request(), BodyHandlers.discarding())).isCompletedExceptionally();
        assertThatThrownBy(transaction::commit).isInstanceOf(RollbackException.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {502, 503, 504})
    void aProxyErrorThatTheApplicationReportsItselfRollsTheTransactionBack(int status) {
        nemcon.propagation()
                .beginCall()
                .repliedOverHttp("http://user:secret@shop/stock?key=secret", "POST", status, null);
        assertCommitRollsBack("status " + status);
    }
}
