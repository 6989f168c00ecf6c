package io.nemcon.spring.boot.services;

import io.nemcon.services.webflux.PropagatingWebClient;
import java.net.URI;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.reactive.ClientHttpConnector;
import org.springframework.http.client.reactive.ClientHttpRequest;
import org.springframework.http.client.reactive.ClientHttpResponse;
import reactor.core.publisher.Mono;

/**
 * Fails a redirected request of a {@code WebClient} that carries a transaction. Its body can be sent only once.
 *
 * @param direct gives a connector that follows no redirects
 */
record RefusedRedirects(ClientHttpConnector usual, Supplier<ClientHttpConnector> direct)
        implements ClientHttpConnector {

    static final String BUILDER = "org.springframework.boot.http.client.reactive.ClientHttpConnectorBuilder";

    @Override
    public Mono<ClientHttpResponse> connect(
            HttpMethod method, URI address, Function<? super ClientHttpRequest, Mono<Void>> writer) {
        return Mono.deferContextual(context -> context.hasKey(PropagatingWebClient.class)
                ? direct.get().connect(method, address, writer).flatMap(RefusedRedirects::failIfRedirect)
                : usual.connect(method, address, writer));
    }

    private static Mono<ClientHttpResponse> failIfRedirect(ClientHttpResponse answer) {
        if (!answer.getStatusCode().is3xxRedirection() || answer.getHeaders().getFirst(HttpHeaders.LOCATION) == null) {
            return Mono.just(answer);
        }
        return answer.getBody()
                .doOnNext(DataBufferUtils::release)
                .then(Mono.error(new IllegalStateException("the request is redirected, which a WebClient does not"
                        + " follow in a transaction: call the address that it is redirected to")));
    }
}
