package io.nemcon.services.feign;

import feign.Capability;
import feign.Client;
import feign.Request;
import feign.Response;
import io.nemcon.client.context.Receipt;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.services.CalledServices;
import io.nemcon.services.CarriedTransaction;
import io.nemcon.services.InstanceAffinity;
import io.nemcon.services.internal.WatchedAnswer;
import java.io.IOException;
import java.net.URI;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends the calling thread's transaction with the requests of Feign's clients, in the header
 * {@value TransactionContext#HEADER}. If a request gets no answer, half of one, or the status 502, 503 or 504, the
 * transaction can only roll back, and Feign's attempt to repeat it is refused. Redirects are not followed.
 *
 * <pre>{@code
 * StockService stock = Feign.builder()
 *         .addCapability(new PropagatingFeign(CalledServices.named(nemcon, "stock.internal")))
 *         .target(StockService.class, "http://stock.internal");
 * }</pre>
 *
 * <p>If the HTTP library or a load balancer below Feign repeats a request, the service refuses the repeat.
 */
public final class PropagatingFeign implements Capability {

    private final CalledServices called;

    public PropagatingFeign(CalledServices called) {
        this.called = called;
    }

    @Override
    public Client enrich(Client client) {
        return (request, options) -> send(request, options, client);
    }

    private Response send(Request request, Request.Options options, Client client) throws IOException {
        CarriedTransaction carried = called.carriedTo(URI.create(request.url()));
        if (carried == null) {
            return client.execute(request, options);
        }
        String call = request.httpMethod() + " " + request.url();
        try {
            Response answer = sendToRightInstance(
                    carrying(request, carried), withoutRedirects(options), client, carried.affinity());
            carried.answered(
                    request.httpMethod().name(), URI.create(request.url()), answer.status(), receiptOf(answer));
            Response.Body body = answer.body();
            return body == null || body.isRepeatable()
                    ? answer
                    : answer.toBuilder()
                            .body(
                                    new WatchedAnswer(body.asInputStream(), failure -> carried.failed(call, failure)),
                                    body.length())
                            .build();
        } catch (IOException | RuntimeException failed) {
            carried.failed(call, failed);
            throw failed;
        }
    }

    /** Sends the request only once, unless a load balancer below has used the affinity. */
    private static Response sendToRightInstance(
            Request request, Request.Options options, Client client, InstanceAffinity affinity) throws IOException {
        while (true) {
            try {
                Response answer = client.execute(request, options);
                if (!affinity.triesAnotherAfter(receiptOf(answer))) {
                    return answer;
                }
                answer.close();
            } catch (IOException failed) {
                if (!affinity.triesAnotherAfterFailure(failed)) {
                    throw failed;
                }
            }
        }
    }

    private static @Nullable String receiptOf(Response answer) {
        return answer.headers().getOrDefault(Receipt.HEADER, List.of()).stream()
                .findFirst()
                .orElse(null);
    }

    /** A redirect could lead to a service that was not named, and takes the header with it. */
    private static Request.Options withoutRedirects(Request.Options options) {
        return new Request.Options(
                options.connectTimeout(),
                options.connectTimeoutUnit(),
                options.readTimeout(),
                options.readTimeoutUnit(),
                false);
    }

    private static Request carrying(Request request, CarriedTransaction carried) {
        Map<String, Collection<String>> headers = new LinkedHashMap<>(request.headers());
        carried.forEachHeader((name, value) -> headers.put(name, List.of(value)));
        return Request.create(
                request.httpMethod(),
                request.url(),
                headers,
                request.body(),
                request.charset(),
                request.requestTemplate());
    }
}
