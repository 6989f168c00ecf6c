package io.nemcon.spring.boot.services;

import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.services.IndependentWork;
import io.nemcon.services.spring.PropagatingRequests;
import java.lang.reflect.Field;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.http.client.ClientHttpRequest;
import org.springframework.http.client.ClientHttpRequestInitializer;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;

/**
 * Checks the requests of each {@code RestClient} and {@code RestTemplate} that does not propagate transactions. It adds
 * an initializer, because an interceptor would make the client buffer its request bodies. Thread-safe.
 */
final class RestClientCheck implements BeanPostProcessor {

    private static final String DEFAULT_CLIENT = "org.springframework.web.client.DefaultRestClient";
    private static final String INTERCEPTED_REQUEST = "org.springframework.http.client.InterceptingClientHttpRequest";

    private final DeferredChecks checks;
    private final ClientHttpRequestInitializer initializer = this::check;

    RestClientCheck(DeferredChecks checks) {
        this.checks = checks;
    }

    /** A {@code RestClient} is immutable, so one that lacks the check is replaced by a copy. */
    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof RestClient client && client.getClass().getName().equals(DEFAULT_CLIENT)) {
            RestClient.Builder copy = client.mutate();
            return addTo(copy) ? copy.build() : bean;
        }
        addTo(bean);
        return bean;
    }

    /** Adds the check to a template or a builder, and returns whether that lacked it. Ignores other objects. */
    boolean addTo(Object client) {
        AtomicBoolean added = new AtomicBoolean();
        if (client instanceof RestTemplate template) {
            added.set(addOnce(template.getClientHttpRequestInitializers()));
        } else if (client instanceof RestClient.Builder builder) {
            builder.requestInitializers(initializers -> added.set(addOnce(initializers)));
        }
        return added.get();
    }

    private boolean addOnce(List<ClientHttpRequestInitializer> initializers) {
        return !initializers.contains(initializer) && initializers.add(initializer);
    }

    private void check(ClientHttpRequest request) {
        IndependentWork work = checks.inTransaction();
        if (work != null
                && request.getHeaders().getFirst(TransactionContext.HEADER) == null
                && !mayPropagate(request)) {
            work.ofThisThread().beforeRequest(request.getMethod().name(), request.getURI());
        }
    }

    /** Interceptors run later, and may be added at any time. Only the request has the final list, without a getter. */
    private boolean mayPropagate(ClientHttpRequest request) {
        if (!request.getClass().getName().equals(INTERCEPTED_REQUEST)) {
            return false;
        }
        Field field = ReflectionUtils.findField(request.getClass(), "interceptors");
        if (field != null
                && field.trySetAccessible()
                && ReflectionUtils.getField(field, request) instanceof List<?> interceptors) {
            return interceptors.stream().anyMatch(PropagatingRequests.class::isInstance);
        }
        checks.notChecked(RiskKind.UNDECLARED_SERVICE, "", "The interceptors of an HTTP client could not be read");
        return true;
    }
}
