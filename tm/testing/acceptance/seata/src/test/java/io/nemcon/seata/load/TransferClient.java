package io.nemcon.seata.load;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.io.entity.EntityUtils;

/** Requests transfers from the first service of a system, and repeats none. Thread-safe. */
final class TransferClient implements AutoCloseable {

    /** Longer than the transaction timeout of each system, so that no transfer is running when the money is counted. */
    private static final int RESPONSE_TIMEOUT_SECONDS = 90;

    private final String url;
    private final CloseableHttpClient http;

    TransferClient(String url, int connections) {
        this.url = url;
        this.http = HttpClients.custom()
                .setConnectionManager(PoolingHttpClientConnectionManagerBuilder.create()
                        .setMaxConnPerRoute(connections)
                        .setMaxConnTotal(connections)
                        .build())
                .setDefaultRequestConfig(RequestConfig.custom()
                        .setResponseTimeout(RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .build())
                .disableAutomaticRetries()
                .build();
    }

    /** Returns a description of the failure, or nothing if the transfer was committed. */
    Optional<String> transfer() {
        return send(Workload.WRITES);
    }

    /** Like {@link #transfer}, for a transaction of any workload. */
    Optional<String> send(Workload workload) {
        return post(workload.path());
    }

    /** Like {@link #transfer}, but asks the third service to fail after it has changed its row. */
    Optional<String> transferThatFails() {
        return post("/transfer?fail=true");
    }

    private Optional<String> post(String path) {
        try {
            return http.execute(
                    new HttpPost(url + path),
                    response -> response.getCode() == HttpStatus.SC_OK
                            ? Optional.empty()
                            : Optional.of(response.getCode() + " " + EntityUtils.toString(response.getEntity())));
        } catch (IOException e) {
            return Optional.of(e.toString());
        }
    }

    @Override
    public void close() throws IOException {
        http.close();
    }
}
