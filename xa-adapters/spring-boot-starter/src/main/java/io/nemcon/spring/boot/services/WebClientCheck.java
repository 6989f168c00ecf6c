package io.nemcon.spring.boot.services;

import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.services.IndependentWork;
import io.nemcon.services.webflux.PropagatingWebClient;
import io.nemcon.spring.boot.risk.BeanWatcher;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFilterFunction;
import org.springframework.web.reactive.function.client.ExchangeFunction;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;

/** Checks the requests of each {@code WebClient} that does not propagate transactions. Thread-safe. */
final class WebClientCheck extends BeanWatcher implements Ordered {

    private static final String DEFAULT_CLIENT = "org.springframework.web.reactive.function.client.DefaultWebClient";

    /** The attribute for the transaction of the thread that has built a request, which another thread may send. */
    private static final String ORIGIN = WebClientCheck.class.getName();

    /** The attribute that the requests of a propagating client have. */
    private static final String PROPAGATING = PropagatingWebClient.class.getName();

    private static final ExchangeFilterFunction FILTER = WebClientCheck::send;

    private final DeferredChecks checks;

    WebClientCheck(DeferredChecks checks, ConfigurableListableBeanFactory beans) {
        super(RiskKind.UNDECLARED_SERVICE, beans);
        this.checks = checks;
    }

    @Override
    protected boolean concerns(Object bean) {
        return bean instanceof WebClient || bean instanceof WebClient.Builder;
    }

    /** Is registered before post-processors such as Shiro's filter, which create the application's beans early. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }

    /** This comes before Spring Cloud's load balancer, and before the bean's own initialization. */
    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        addTo(bean);
        return bean;
    }

    /** A {@code WebClient} is immutable, so one that lacks the check is replaced by a copy. */
    @Override
    protected Object watch(Object bean, String name) {
        if (bean instanceof WebClient client && client.getClass().getName().equals(DEFAULT_CLIENT)) {
            WebClient.Builder copy = client.mutate();
            return addTo(copy) ? copy.build() : bean;
        }
        if (!watchInPlace(bean, name)) {
            notChecked(
                    name,
                    "The requests of the bean '" + name + "' are not seen, because it is a "
                            + bean.getClass().getName()
                            + ". Create the client behind it with Spring Boot's builder, or declare that as a bean");
        }
        return bean;
    }

    @Override
    protected boolean watchInPlace(Object bean, String name) {
        if (bean instanceof WebClient client) {
            try {
                return !addTo(client.mutate());
            } catch (UnsupportedOperationException doesNotTell) {
                return false;
            }
        }
        addTo(bean);
        return true;
    }

    /** Adds the check to a builder, and returns whether that lacked it. Ignores other objects. */
    boolean addTo(Object client) {
        if (!(client instanceof WebClient.Builder builder)) {
            return false;
        }
        AtomicBoolean added = new AtomicBoolean();
        builder.filters(filters -> {
            if (!filters.contains(FILTER)) {
                filters.add(0, FILTER); // A load balancer's filter replaces the service's name.
                added.set(true);
            }
        });
        if (added.get()) {
            builder.defaultRequest(request -> {
                IndependentWork work = checks.inTransaction();
                if (work != null) {
                    request.attribute(ORIGIN, work.ofThisThread());
                }
            });
        }
        return added.get();
    }

    private static Mono<ClientResponse> send(ClientRequest request, ExchangeFunction next) {
        if (request.attributes().get(ORIGIN) instanceof IndependentWork.Origin origin
                && request.attribute(PROPAGATING).isEmpty()
                && request.headers().getFirst(TransactionContext.HEADER) == null) {
            origin.beforeRequest(request.method().name(), request.url());
        }
        return next.exchange(request);
    }
}
