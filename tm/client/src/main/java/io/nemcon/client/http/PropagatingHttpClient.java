package io.nemcon.client.http;

import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.Propagation;
import io.nemcon.client.context.ServiceCall;
import io.nemcon.client.context.TransactionContext;
import java.io.IOException;
import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.PushPromiseHandler;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP client that sends the calling thread's transaction to the services that take part, in the header
 * {@value TransactionContext#HEADER}, unless a request has that header. Each request is a {@link NumberedCall}. As
 * thread-safe as the client that it wraps.
 *
 * <p>The transaction is that of the thread that calls {@code send} or {@code sendAsync}. It can only roll back after
 * a request that may have done its work unnoticed: one that has failed, was answered with the status 502, 503 or 504,
 * or has no response yet when the commit begins.
 */
public final class PropagatingHttpClient extends HttpClient {

    private final HttpClient client;

    /** The same client without redirects, which are then followed here; null if the client follows none. */
    private final @Nullable HttpClient direct;

    private final Propagation propagation;
    private final Predicate<URI> takesPart;

    private PropagatingHttpClient(
            HttpClient client, Propagation propagation, Predicate<URI> takesPart, @Nullable HttpClient direct) {
        this.client = client;
        this.propagation = propagation;
        this.takesPart = takesPart;
        this.direct = direct;
    }

    private static HttpClient withoutRedirects(HttpClient client) {
        HttpClient.Builder same = HttpClient.newBuilder()
                .followRedirects(Redirect.NEVER)
                .version(client.version())
                .sslContext(client.sslContext())
                .sslParameters(client.sslParameters());
        client.cookieHandler().ifPresent(same::cookieHandler);
        client.connectTimeout().ifPresent(same::connectTimeout);
        client.proxy().ifPresent(same::proxy);
        client.authenticator().ifPresent(same::authenticator);
        client.executor().ifPresent(same::executor);
        return same.build();
    }

    /**
     * Wraps a client.
     *
     * @param takesPart whether requests to an address carry the transaction; asked for each redirect too. Select only
     *     your own services, because the header lets its receiver join. Other requests leave the transaction as it is:
     *     one whose context is never handed out may commit in one phase
     */
    public static HttpClient of(HttpClient client, Propagation propagation, Predicate<URI> takesPart) {
        boolean follows = client.followRedirects() != Redirect.NEVER;
        return new PropagatingHttpClient(client, propagation, takesPart, follows ? withoutRedirects(client) : null);
    }

    /** Returns null if the request is not to carry the thread's transaction. */
    private @Nullable ServiceCall callFor(HttpRequest request) {
        boolean hasOne = request.headers().firstValue(TransactionContext.HEADER).isPresent();
        return hasOne || !takesPart.test(request.uri()) ? null : propagation.beginCall();
    }

    @Override
    public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> handler)
            throws IOException, InterruptedException {
        ServiceCall call = callFor(request);
        if (call == null) {
            return forward(request, handler);
        }
        HttpCall tracked = new HttpCall(call, request, client.followRedirects());
        try {
            HttpResponse<T> response = forward(tracked.requestWithHeaders(), handler);
            tracked.onResponse(response);
            return response;
        } catch (IOException | InterruptedException | RuntimeException failure) {
            tracked.onFailure(failure);
            throw failure;
        }
    }

    @Override
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest request, BodyHandler<T> handler) {
        return sendAsync(request, handler, null);
    }

    @Override
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(
            HttpRequest request, BodyHandler<T> handler, @Nullable PushPromiseHandler<T> pushed) {
        ServiceCall call;
        try {
            call = callFor(request);
        } catch (IllegalStateException cannotPropagate) {
            return CompletableFuture.failedFuture(cannotPropagate);
        }
        if (call == null) {
            return forwardAsync(request, handler, pushed);
        }
        HttpCall tracked = new HttpCall(call, request, client.followRedirects());
        try {
            tracked.requireResponseBeforeCommit();
        } catch (IllegalStateException cannotCommit) {
            return CompletableFuture.failedFuture(cannotCommit);
        }
        return forwardAsync(tracked.requestWithHeaders(), handler, pushed).whenComplete((response, failure) -> {
            if (failure == null) {
                tracked.onResponse(response);
            } else {
                tracked.onFailure(failure);
            }
        });
    }

    private <T> HttpResponse<T> forward(HttpRequest request, BodyHandler<T> handler)
            throws IOException, InterruptedException {
        HttpClient own = ownFor(request);
        return own == null
                ? client.send(request, handler)
                : following(own, handler).send(request);
    }

    private <T> CompletableFuture<HttpResponse<T>> forwardAsync(
            HttpRequest request, BodyHandler<T> handler, @Nullable PushPromiseHandler<T> pushed) {
        HttpClient own = ownFor(request);
        if (own != null) {
            return following(own, handler).sendAsync(request, pushed);
        }
        return pushed == null ? client.sendAsync(request, handler) : client.sendAsync(request, handler, pushed);
    }

    /** The client for a request that carries a transaction, so that its redirects can be checked. Null for others. */
    private @Nullable HttpClient ownFor(HttpRequest request) {
        boolean carries =
                request.headers().firstValue(TransactionContext.HEADER).isPresent();
        return carries ? direct : null;
    }

    private <T> RedirectedRequest<T> following(HttpClient own, BodyHandler<T> handler) {
        return new RedirectedRequest<>(own, client.followRedirects(), takesPart, handler);
    }

    @Override
    public void close() {
        clients().forEach(HttpClient::close);
    }

    @Override
    public void shutdown() {
        clients().forEach(HttpClient::shutdown);
    }

    @Override
    public void shutdownNow() {
        clients().forEach(HttpClient::shutdownNow);
    }

    @Override
    public boolean awaitTermination(Duration duration) throws InterruptedException {
        long began = System.nanoTime();
        return client.awaitTermination(duration)
                && (direct == null || direct.awaitTermination(duration.minusNanos(System.nanoTime() - began)));
    }

    @Override
    public boolean isTerminated() {
        return clients().allMatch(HttpClient::isTerminated);
    }

    private Stream<HttpClient> clients() {
        return direct == null ? Stream.of(client) : Stream.of(client, direct);
    }

    /** Returns the wrapped client's: a WebSocket belongs to no transaction. */
    @Override
    public WebSocket.Builder newWebSocketBuilder() {
        return client.newWebSocketBuilder();
    }

    @Override
    public Optional<CookieHandler> cookieHandler() {
        return client.cookieHandler();
    }

    @Override
    public Optional<Duration> connectTimeout() {
        return client.connectTimeout();
    }

    @Override
    public Redirect followRedirects() {
        return client.followRedirects();
    }

    @Override
    public Optional<ProxySelector> proxy() {
        return client.proxy();
    }

    @Override
    public SSLContext sslContext() {
        return client.sslContext();
    }

    @Override
    public SSLParameters sslParameters() {
        return client.sslParameters();
    }

    @Override
    public Optional<Authenticator> authenticator() {
        return client.authenticator();
    }

    @Override
    public Version version() {
        return client.version();
    }

    @Override
    public Optional<Executor> executor() {
        return client.executor();
    }
}
