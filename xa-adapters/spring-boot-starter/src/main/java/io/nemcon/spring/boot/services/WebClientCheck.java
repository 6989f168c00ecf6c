package io.nemcon.spring.boot.services;

import io.nemcon.client.context.TransactionContext;
import io.nemcon.services.CalledServices;
import io.nemcon.services.webflux.PropagatingWebClient;
import io.nemcon.spring.support.EarlyPostProcessor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFilterFunction;
import org.springframework.web.reactive.function.client.ExchangeFunction;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

/**
 * Refuses the modifying requests that a {@code WebClient} sends to a named service without the transaction. Thread-safe.
 */
final class WebClientCheck implements EarlyPostProcessor, SmartInitializingSingleton {

    private static final String DEFAULT_CLIENT = "org.springframework.web.reactive.function.client.DefaultWebClient";

    /** The attribute for the transaction of the thread that has built a request, which another thread may send. */
    private static final String SENDER = WebClientCheck.class.getName();

    /** The attribute that the requests of a propagating client have. */
    private static final String PROPAGATING = PropagatingWebClient.class.getName();

    private static final ExchangeFilterFunction FILTER = WebClientCheck::send;

    private final BeanFactory beans;

    /** Null while beans are created, because a request must not create Nemcon's client then. */
    private volatile @Nullable CalledServices called;

    WebClientCheck(BeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public void afterSingletonsInstantiated() {
        called = beans.getBean(CalledServices.class);
    }

    /** A {@code WebClient} is immutable, so one that lacks the check is replaced by a copy. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof WebClient client && client.getClass().getName().equals(DEFAULT_CLIENT)) {
            WebClient.Builder copy = client.mutate();
            return addTo(copy) ? copy.build() : bean;
        }
        if (bean instanceof WebClient.Builder builder && !(bean instanceof ScopedObject)) {
            addTo(builder);
        }
        return bean;
    }

    /** Adds the check, and returns whether the builder lacked it. */
    private boolean addTo(WebClient.Builder builder) {
        AtomicBoolean added = new AtomicBoolean();
        builder.filters(filters -> {
            if (!filters.contains(FILTER)) {
                filters.add(0, FILTER); // A load balancer's filter replaces the service's name.
                added.set(true);
            }
        });
        if (added.get()) {
            builder.defaultRequest(request -> {
                CalledServices services = called;
                if (services != null) {
                    request.attribute(SENDER, services.ofThisThread());
                }
            });
        }
        return added.get();
    }

    private static Mono<ClientResponse> send(ClientRequest request, ExchangeFunction next) {
        if (request.attributes().get(SENDER) instanceof CalledServices.Sender sender
                && request.attribute(PROPAGATING).isEmpty()
                && request.headers().getFirst(TransactionContext.HEADER) == null) {
            sender.checkUnpropagated(request.method().name(), request.url());
        }
        return next.exchange(request);
    }
}
