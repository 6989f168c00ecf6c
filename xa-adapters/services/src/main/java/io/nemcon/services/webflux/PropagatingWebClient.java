package io.nemcon.services.webflux;

import io.nemcon.client.context.Receipt;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.services.CalledServices;
import io.nemcon.services.CarriedTransaction;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.http.client.reactive.ClientHttpRequest;
import org.springframework.web.reactive.function.BodyInserter;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFilterFunction;
import org.springframework.web.reactive.function.client.ExchangeFunction;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

/**
 * Sends transactions with the requests of a {@code WebClient}, in the header {@value TransactionContext#HEADER}.
 *
 * <pre>{@code
 * WebClient http = WebClient.builder()
 *         .apply(new PropagatingWebClient(CalledServices.named(nemcon, "stock.internal")))
 *         .build();
 * }</pre>
 *
 * <p>The transaction is that of the thread that calls {@code retrieve()} or {@code exchangeToMono()}. The request may
 * be subscribed to on any thread, as long as the transaction is open; later it fails. If it has no answer at the
 * commit, gets none or is cancelled, the transaction can only roll back. Repeated and redirected requests are refused.
 * Calls that a chain of operators makes on other threads have no transaction.
 *
 * <p>The connectors for the JDK, Apache and Jetty can follow a redirect unseen, with the transaction's headers, so switch
 * their redirects off. The starter does so for Spring Boot's connector, in the requests whose Reactor context has this
 * class as a key.
 */
public final class PropagatingWebClient implements Consumer<WebClient.Builder> {

    private static final String SENDER = PropagatingWebClient.class.getName();

    private static final ExchangeFilterFunction FILTER = PropagatingWebClient::send;

    private final CalledServices called;

    public PropagatingWebClient(CalledServices called) {
        this.called = called;
    }

    /** Adds its filter only once, however often it is applied to a builder. */
    @Override
    public void accept(WebClient.Builder builder) {
        builder.defaultRequest(request -> request.attribute(SENDER, called.ofThisThread()))
                .filters(filters -> {
                    if (!filters.contains(FILTER)) {
                        filters.add(FILTER);
                    }
                });
    }

    private static Mono<ClientResponse> send(ClientRequest request, ExchangeFunction next) {
        CarriedTransaction carried = request.attribute(SENDER)
                .map(sender -> ((CalledServices.Sender) sender).carriedTo(request.url()))
                .orElse(null);
        if (carried == null) {
            return next.exchange(request);
        }
        String call = request.method() + " " + request.url();
        carried.awaitAnswer(call);
        AtomicBoolean answered = new AtomicBoolean();
        return sendToRightInstance(request, next, carried, call)
                .map(answer -> {
                    answered.set(true);
                    carried.answered(
                            request.method().name(),
                            request.url(),
                            answer.statusCode().value(),
                            receiptOf(answer));
                    return answer.mutate()
                            .body(body -> body.doOnError(failure -> carried.failed(call, failure)))
                            .build();
                })
                .doOnError(failure -> carried.failed(call, failure))
                .doOnCancel(() -> {
                    if (!answered.get()) {
                        carried.failed(call, null);
                    }
                });
    }

    /** Sends the request only once, unless a load balancer below has used the affinity. */
    private static Mono<ClientResponse> sendToRightInstance(
            ClientRequest request, ExchangeFunction next, CarriedTransaction carried, String call) {
        ClientRequest carrying = ClientRequest.from(request)
                .headers(headers -> carried.forEachHeader(headers::set))
                .body(sentOnce(request.body(), carried, call))
                .build();
        Mono<ClientResponse> again = Mono.defer(() -> sendToRightInstance(request, next, carried, call));
        return next.exchange(carrying)
                .contextWrite(context -> context.put(PropagatingWebClient.class, call))
                .map(answer -> carried.affinity().triesAnotherAfter(receiptOf(answer))
                        ? answer.releaseBody().then(again)
                        : Mono.just(answer))
                .onErrorReturn(carried.affinity()::triesAnotherAfterFailure, again)
                .flatMap(Function.identity());
    }

    private static @Nullable String receiptOf(ClientResponse answer) {
        return answer.headers().header(Receipt.HEADER).stream().findFirst().orElse(null);
    }

    /**
     * Refuses a second attempt to send the request. Later filters and the HTTP library may repeat it, or follow a
     * redirection to a service that was not named.
     */
    private static BodyInserter<?, ClientHttpRequest> sentOnce(
            BodyInserter<?, ? super ClientHttpRequest> body, CarriedTransaction carried, String call) {
        AtomicBoolean sent = new AtomicBoolean();
        return (output, context) -> {
            if (sent.getAndSet(true)) {
                return Mono.error(new IllegalStateException(call + " is repeated or redirected in a transaction, where"
                        + " its work may have been done already: roll back and repeat the transaction, and call the"
                        + " address that it is redirected to"));
            }
            carried.sent();
            return body.insert(output, context);
        };
    }
}
