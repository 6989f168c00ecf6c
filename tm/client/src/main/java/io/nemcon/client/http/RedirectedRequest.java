package io.nemcon.client.http;

import io.nemcon.client.context.ServiceCall;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpResponse.PushPromiseHandler;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Follows the redirects of one request. The JDK's client would send the transaction's header to any address; here each
 * address is checked. Everything else is as in the JDK: which responses are followed, with which method, and how many.
 * Immutable.
 *
 * @param direct a client that follows no redirects
 * @param policy redirect policy of the wrapped client
 * @param takesPart whether requests to an address may carry the transaction
 */
record RedirectedRequest<T>(
        HttpClient direct, HttpClient.Redirect policy, Predicate<URI> takesPart, BodyHandler<T> handler) {

    static final int REDIRECTS_MAX = 4; // five requests with the first one

    HttpResponse<T> send(HttpRequest first) throws IOException, InterruptedException {
        HttpRequest asked = first;
        HttpResponse<T> previous = null;
        for (int followed = 0; ; followed++) {
            HttpResponse<T> response = RedirectedResponse.after(previous, direct.send(asked, ofLast(asked, followed)));
            HttpRequest next = next(asked, followed, response.statusCode(), response.headers());
            if (next == null) {
                return response;
            }
            asked = next;
            previous = response;
        }
    }

    CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest first, @Nullable PushPromiseHandler<T> pushed) {
        return sendAsync(first, pushed, 0, null);
    }

    private CompletableFuture<HttpResponse<T>> sendAsync(
            HttpRequest asked,
            @Nullable PushPromiseHandler<T> pushed,
            int followed,
            @Nullable HttpResponse<T> previous) {
        return direct.sendAsync(asked, ofLast(asked, followed), pushed).thenCompose(answer -> {
            HttpResponse<T> response = RedirectedResponse.after(previous, answer);
            HttpRequest next = next(asked, followed, response.statusCode(), response.headers());
            return next == null
                    ? CompletableFuture.completedFuture(response)
                    : sendAsync(next, pushed, followed + 1, response);
        });
    }

    /** Gives the application's handler the last response only, not the redirects. */
    private BodyHandler<T> ofLast(HttpRequest asked, int followed) {
        return answer -> next(asked, followed, answer.statusCode(), answer.headers()) == null
                ? handler.apply(answer)
                : BodySubscribers.replacing(null);
    }

    /** Returns the request that follows a redirect; null if this response is the last. */
    private @Nullable HttpRequest next(HttpRequest asked, int followed, int status, HttpHeaders headers) {
        String location = headers.firstValue("Location").orElse(null);
        boolean redirects = status == 301 || status == 302 || status == 303 || status == 307 || status == 308;
        if (!redirects || location == null || followed >= REDIRECTS_MAX) {
            return null;
        }
        URI address = asked.uri().resolve(location);
        return mayFollow(asked.uri(), address) ? to(address, asked, status) : null;
    }

    private boolean mayFollow(URI from, URI to) {
        return switch (policy) {
            case NEVER -> false;
            case ALWAYS -> true;
            case NORMAL ->
                "https".equalsIgnoreCase(to.getScheme()) || from.getScheme().equalsIgnoreCase(to.getScheme());
        };
    }

    private static boolean isOfTransaction(String header) {
        return ServiceCall.HEADERS.stream().anyMatch(header::equalsIgnoreCase);
    }

    private HttpRequest to(URI address, HttpRequest asked, int status) {
        boolean carries = takesPart.test(address);
        HttpRequest.Builder next = HttpRequest.newBuilder(asked, (name, value) -> carries || !isOfTransaction(name))
                .uri(address);
        boolean isGetNow = status == 303
                || (status == 301 || status == 302) && asked.method().equals("POST");
        return (isGetNow ? next.method("GET", BodyPublishers.noBody()) : next).build();
    }
}
