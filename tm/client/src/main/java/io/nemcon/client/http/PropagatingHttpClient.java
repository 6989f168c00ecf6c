package io.nemcon.client.http;

import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.Propagation;
import io.nemcon.client.context.Receipt;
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
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP client that sends the calling thread's transaction with each request, in the header
 * {@value TransactionContext#HEADER}, unless the request has that header. Each request is a {@link NumberedCall}. As
 * thread-safe as the client that it wraps.
 *
 * <p>The transaction is that of the thread that calls {@code send} or {@code sendAsync}. Commit only after the response
 * has come: a process that is still at work when its vote is asked for delays the commit.
 */
public final class PropagatingHttpClient extends HttpClient {

    private final HttpClient client;

    /**
     * The same client without redirects, which are then followed here; null if every address may get the transaction,
     * or if the client follows no redirects.
     */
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

    /** Wraps a client that only talks to services of the same group: each request carries the transaction. */
    public static HttpClient of(HttpClient client, Propagation propagation) {
        return new PropagatingHttpClient(client, propagation, any -> true, null);
    }

    /**
     * Wraps a client that talks to other services too.
     *
     * @param takesPart whether requests to an address carry the transaction; asked for each redirect too. Other
     *     requests leave the transaction as it is: one whose context is never handed out may commit in one phase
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

    private static HttpRequest carrying(HttpRequest request, @Nullable ServiceCall call) {
        if (call == null) {
            return request;
        }
        HttpRequest.Builder carrying = HttpRequest.newBuilder(request, (name, value) -> true);
        call.forEachHeader(carrying::setHeader);
        return carrying.build();
    }

    /** A redirect may have led to a service that did not get the transaction. */
    private <T> HttpResponse<T> replied(HttpResponse<T> response, @Nullable ServiceCall call) {
        if (call != null && takesPart.test(response.uri())) {
            call.repliedOverHttp(
                    response.uri().getHost()
                            + (response.uri().getPort() < 0
                                    ? ""
                                    : ":" + response.uri().getPort()),
                    response.request().method(),
                    response.statusCode(),
                    response.headers().firstValue(Receipt.HEADER).orElse(null));
        }
        return response;
    }

    @Override
    public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> handler)
            throws IOException, InterruptedException {
        ServiceCall call = callFor(request);
        HttpRequest first = carrying(request, call);
        HttpClient own = ownFor(first);
        return replied(
                own == null
                        ? client.send(first, handler)
                        : following(own, handler).send(first),
                call);
    }

    @Override
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest request, BodyHandler<T> handler) {
        return sendAsync(request, handler, null);
    }

    @Override
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(
            HttpRequest request, BodyHandler<T> handler, @Nullable PushPromiseHandler<T> pushed) {
        ServiceCall call = callFor(request);
        HttpRequest first = carrying(request, call);
        HttpClient own = ownFor(first);
        CompletableFuture<HttpResponse<T>> response;
        if (own != null) {
            response = following(own, handler).sendAsync(first, pushed);
        } else {
            response = pushed == null ? client.sendAsync(first, handler) : client.sendAsync(first, handler, pushed);
        }
        return call == null ? response : response.thenApply(answer -> replied(answer, call));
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

    /** Closes the wrapped client. Does nothing before JDK 21, where clients can't be closed. */
    @SuppressWarnings("MissingOverride") // compiled for JDK 17
    public void close() {
        close(client);
        if (direct != null) {
            close(direct);
        }
    }

    private static void close(HttpClient one) {
        if (one instanceof AutoCloseable open) {
            try {
                open.close();
            } catch (RuntimeException failed) {
                throw failed;
            } catch (Exception undeclared) {
                throw new IllegalStateException("the HTTP client failed to close", undeclared);
            }
        }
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
