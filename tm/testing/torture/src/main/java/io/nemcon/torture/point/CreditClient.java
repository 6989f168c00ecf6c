package io.nemcon.torture.point;

import io.nemcon.client.context.Propagation;
import io.nemcon.client.http.PropagatingHttpClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.time.Duration;

/** Calls the peer application's {@link CreditService} within the calling thread's transaction. Thread-safe. */
final class CreditClient {

    /** Longer than an injected pause, and shorter than the transaction timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final int HTTP_OK = 200;

    private final HttpClient http;
    private final int port;

    CreditClient(Propagation propagation, int port) {
        this.http = PropagatingHttpClient.of(
                HttpClient.newHttpClient(), propagation, address -> "127.0.0.1".equals(address.getHost()));
        this.port = port;
    }

    /**
     * @throws SQLException if the credit failed, or its result is unknown
     */
    void requestCredit(WorkKind kind, int account) throws SQLException {
        URI address = URI.create("http://127.0.0.1:" + port + CreditService.PATH + kind + "/" + account);
        HttpRequest request = HttpRequest.newBuilder(address)
                .timeout(TIMEOUT)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        try {
            int status =
                    http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
            if (status != HTTP_OK) {
                throw new SQLException("the peer application did not credit the account: status " + status);
            }
        } catch (IOException unanswered) {
            throw new SQLException("the peer application did not respond: " + unanswered, unanswered);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted while waiting for the peer application", interrupted);
        }
    }
}
