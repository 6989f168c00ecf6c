package io.nemcon.daemon.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.daemon.http.HttpAnswer;
import io.nemcon.daemon.http.HttpAsk;
import io.nemcon.daemon.http.HttpRoute;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Reads pages with metrics as Prometheus does. */
final class Pages {

    private Pages() {}

    static String read(HttpRoute page) throws Exception {
        HttpAnswer answer = page.answer(new HttpAsk("GET", "/metrics", Map.of(), new byte[0], "", false));
        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.type()).startsWith("text/plain; version=0.0.4");
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        answer.body().writeTo(body);
        return body.toString(StandardCharsets.UTF_8);
    }

    /** The value of a series, as in {@code nemcon_raft_leader{group="orders"}}. */
    static double valueOf(HttpRoute page, String series) throws Exception {
        return read(page)
                .lines()
                .filter(line -> line.startsWith(series + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length() + 1)))
                .findFirst()
                .orElseThrow(() -> new AssertionError("there is no " + series));
    }
}
