package io.nemcon.client.http;

import io.nemcon.client.context.Receipt;
import io.nemcon.client.context.ServiceCall;
import io.nemcon.client.internal.ServiceCallGuard;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Optional;

/** One HTTP request that carries a transaction. Reports the request's result to that transaction. Thread-safe. */
final class HttpCall {

    private final ServiceCall call;
    private final HttpRequest request;
    private final Optional<ServiceCallGuard> guard;

    HttpCall(ServiceCall call, HttpRequest request, HttpClient.Redirect redirects) {
        this.call = call;
        this.request = request;
        this.guard =
                call instanceof ServiceCallGuard.Factory factory ? Optional.of(factory.newGuard()) : Optional.empty();
        if (redirects != HttpClient.Redirect.NEVER) {
            // A failure to connect may then follow a redirect from a service that has done its work.
            guard.ifPresent(ServiceCallGuard::onSent);
        }
    }

    HttpRequest requestWithHeaders() {
        HttpRequest.Builder copy = HttpRequest.newBuilder(request, (name, value) -> true);
        call.forEachHeader(copy::setHeader);
        return copy.build();
    }

    void requireResponseBeforeCommit() {
        guard.ifPresent(present -> present.requireAnswerBeforeCommit(describe()));
    }

    void onResponse(HttpResponse<?> response) {
        call.repliedOverHttp(
                hostAndPort(response.uri()),
                response.request().method(),
                response.statusCode(),
                response.headers().firstValue(Receipt.HEADER).orElse(null));
        guard.ifPresent(present -> present.onHttpResponse(describe(), response.statusCode()));
    }

    void onFailure(Throwable failure) {
        guard.ifPresent(present -> present.onFailure(describe(), failure));
    }

    /** Leaves out the user information and the query, which may contain secrets. */
    private String describe() {
        return request.method() + " " + hostAndPort(request.uri())
                + request.uri().getRawPath();
    }

    private static String hostAndPort(URI address) {
        return address.getHost() + (address.getPort() < 0 ? "" : ":" + address.getPort());
    }
}
