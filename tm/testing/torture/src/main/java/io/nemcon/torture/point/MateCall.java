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

/** Calls another process to make its half of a transfer, as part of the calling thread's transaction. Thread-safe. */
final class MateCall {

    /** Longer than a pause, and shorter than a transaction may take. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final int OK = 200;

    private final HttpClient http;
    private final int port;

    MateCall(Propagation propagation, int port) {
        this.http = PropagatingHttpClient.of(HttpClient.newHttpClient(), propagation);
        this.port = port;
    }

    /** @throws SQLException if it was not done, or that is unknown */
    void doSecondHalf(WorkKind kind, int account) throws SQLException {
        URI address = URI.create("http://127.0.0.1:" + port + HalfService.PATH + kind + "/" + account);
        HttpRequest request = HttpRequest.newBuilder(address)
                .timeout(TIMEOUT)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        try {
            int status =
                    http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
            if (status != OK) {
                throw new SQLException("the mate did not do its half: status " + status);
            }
        } catch (IOException unanswered) {
            throw new SQLException("the mate did not answer: " + unanswered, unanswered);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted while the mate was at work", interrupted);
        }
    }
}
