package io.nemcon.spring.boot.services;

import io.nemcon.client.context.TransactionContext;
import io.nemcon.services.CalledServices;
import io.nemcon.services.spring.PropagatingRequests;
import io.nemcon.spring.support.EarlyPostProcessor;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.http.client.ClientHttpRequest;
import org.springframework.http.client.ClientHttpRequestInitializer;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestOperations;
import org.springframework.web.client.RestTemplate;

/**
 * Refuses the modifying requests that a {@code RestClient} or {@code RestTemplate} sends to a named service without the
 * transaction. It adds an initializer, because an interceptor would make the client buffer its request bodies.
 * Thread-safe.
 */
final class RestClientCheck implements EarlyPostProcessor, SmartInitializingSingleton {

    private static final String DEFAULT_CLIENT = "org.springframework.web.client.DefaultRestClient";
    private static final String INTERCEPTED_REQUEST = "org.springframework.http.client.InterceptingClientHttpRequest";

    private final BeanFactory beans;
    private final List<String> applicationPackages;
    private final ClientHttpRequestInitializer initializer = this::check;

    /** Null while beans are created, because a request must not create Nemcon's client then. */
    private volatile @Nullable CalledServices called;

    RestClientCheck(BeanFactory beans) {
        this.beans = beans;
        this.applicationPackages =
                AutoConfigurationPackages.has(beans) ? AutoConfigurationPackages.get(beans) : List.of();
    }

    @Override
    public void afterSingletonsInstantiated() {
        called = beans.getBean(CalledServices.class);
    }

    /** A {@code RestClient} is immutable, so one that lacks the check is replaced by a copy. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof RestClient client && client.getClass().getName().equals(DEFAULT_CLIENT)) {
            RestClient.Builder copy = client.mutate();
            return addTo(copy) ? copy.build() : bean;
        }
        if (!(bean instanceof ScopedObject)) {
            addTo(bean);
            addToFieldsOf(Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(bean), bean));
        }
        return bean;
    }

    /** A template in a field of the application's bean can be checked like a bean, because it is mutable. */
    private void addToFieldsOf(Object bean) {
        String type = bean.getClass().getName();
        if (applicationPackages.stream().anyMatch(name -> type.startsWith(name + "."))) {
            ReflectionUtils.doWithFields(
                    bean.getClass(),
                    field -> {
                        if (field.get(bean) instanceof RestTemplate template && !AopUtils.isAopProxy(template)) {
                            addTo(template);
                        }
                    },
                    field -> RestOperations.class.isAssignableFrom(field.getType()) && field.trySetAccessible());
        }
    }

    /** Adds the check to a template or a builder, and returns whether that lacked it. Ignores other objects. */
    private boolean addTo(Object client) {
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
        CalledServices services = called;
        if (services != null
                && services.takesPart(request.getURI())
                && request.getHeaders().getFirst(TransactionContext.HEADER) == null
                && !mayPropagate(request)) {
            services.ofThisThread().checkUnpropagated(request.getMethod().name(), request.getURI());
        }
    }

    /** Interceptors run later, and may be added at any time. Only the request has the final list, without a getter. */
    private static boolean mayPropagate(ClientHttpRequest request) {
        if (!request.getClass().getName().equals(INTERCEPTED_REQUEST)) {
            return false;
        }
        Field field = ReflectionUtils.findField(request.getClass(), "interceptors");
        if (field != null
                && field.trySetAccessible()
                && ReflectionUtils.getField(field, request) instanceof List<?> interceptors) {
            return interceptors.stream().anyMatch(PropagatingRequests.class::isInstance);
        }
        return true;
    }
}
