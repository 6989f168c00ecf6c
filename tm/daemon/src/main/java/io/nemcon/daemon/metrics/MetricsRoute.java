package io.nemcon.daemon.metrics;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.nemcon.daemon.http.HttpAnswer;
import io.nemcon.daemon.http.HttpAsk;
import io.nemcon.daemon.http.HttpRoute;
import io.nemcon.daemon.http.HttpStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/**
 * The page with all meters, in the text format of Prometheus.
 *
 * @param refresh finds out what gauges show; called before each page
 */
record MetricsRoute(PrometheusMeterRegistry registry, Runnable refresh) implements HttpRoute {

    private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";

    /** Size of the page of a node with some applications. */
    private static final int BYTES = 64 * 1024;

    @Override
    public HttpAnswer answer(HttpAsk ask) throws IOException {
        if (!ask.method().equals("GET")) {
            return HttpAnswer.text(HttpStatus.NOT_ALLOWED, "/metrics allows only GET\n")
                    .withHeader("Allow", "GET");
        }
        refresh.run();
        ByteArrayOutputStream page = new ByteArrayOutputStream(BYTES);
        registry.scrape(page, TEXT);
        return HttpAnswer.of(HttpStatus.OK, TEXT, page.toByteArray());
    }
}
