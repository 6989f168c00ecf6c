package io.nemcon.spring.boot.services;

import feign.Capability;
import feign.Client;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.services.IndependentWork;
import io.nemcon.services.feign.PropagatingFeign;
import java.net.URI;
import java.net.URISyntaxException;

/**
 * Checks the requests of Feign's clients in an application that declares no services. It is public because Feign calls
 * it by reflection. Thread-safe.
 */
public final class FeignCheck implements Capability {

    private final DeferredChecks checks;

    FeignCheck(DeferredChecks checks) {
        this.checks = checks;
    }

    @Override
    public Client enrich(Client client) {
        if (client.getClass().getNestHost() == PropagatingFeign.class) {
            return client;
        }
        return (request, options) -> {
            IndependentWork work = checks.inTransaction();
            if (work != null && !request.headers().containsKey(TransactionContext.HEADER)) {
                work.ofThisThread().beforeRequest(request.httpMethod().name(), serverOf(request.url()));
            }
            return client.execute(request, options);
        };
    }

    /** Some HTTP libraries accept addresses that {@link URI} does not, and the check must not make those fail. */
    private static URI serverOf(String url) {
        try {
            return new URI(url.replaceFirst("(://[^/?#]*).*", "$1"));
        } catch (URISyntaxException unusual) {
            return URI.create("//unknown_host");
        }
    }
}
