package io.nemcon.spring.boot.services;

import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.services.IndependentWork;
import io.nemcon.services.spring.PropagatingRequests;
import io.nemcon.spring.boot.code.ApplicationPackages;
import io.nemcon.spring.boot.risk.BeanWatcher;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.http.client.ClientHttpRequest;
import org.springframework.http.client.ClientHttpRequestInitializer;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestOperations;
import org.springframework.web.client.RestTemplate;

/**
 * Checks the requests of each {@code RestClient} and {@code RestTemplate} that does not propagate transactions. It adds
 * an initializer, because an interceptor would make the client buffer its request bodies. Thread-safe.
 */
final class RestClientCheck extends BeanWatcher implements Ordered {

    private static final String DEFAULT_CLIENT = "org.springframework.web.client.DefaultRestClient";
    private static final String INTERCEPTED_REQUEST = "org.springframework.http.client.InterceptingClientHttpRequest";

    private final DeferredChecks checks;
    private final ConfigurableListableBeanFactory beans;
    private volatile @Nullable ApplicationPackages application;
    private final ClientHttpRequestInitializer initializer = this::check;

    RestClientCheck(DeferredChecks checks, ConfigurableListableBeanFactory beans) {
        super(RiskKind.UNDECLARED_SERVICE, beans);
        this.beans = beans;
        this.checks = checks;
    }

    @Override
    protected boolean concerns(Object bean) {
        return bean instanceof RestClient
                || bean instanceof RestClient.Builder
                || bean instanceof RestTemplate
                || !templatesIn(bean).isEmpty();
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

    /** A {@code RestClient} is immutable, so one that lacks the check is replaced by a copy. */
    @Override
    protected Object watch(Object bean, String name) {
        if (bean instanceof RestClient client && client.getClass().getName().equals(DEFAULT_CLIENT)) {
            RestClient.Builder copy = client.mutate();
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
        if (bean instanceof RestClient client) {
            try {
                return !addTo(client.mutate());
            } catch (UnsupportedOperationException doesNotTell) {
                return false;
            }
        }
        addTo(bean);
        templatesIn(bean).forEach(this::addTo);
        return true;
    }

    /** A setter may have replaced the initializers, or have given the bean another template. */
    @Override
    protected void watchAgain(Object bean, String name) {
        watchInPlace(bean, name);
    }

    /** A template in a field of the application's bean can be watched like a bean, because it is mutable. */
    private List<Object> templatesIn(Object bean) {
        Object behindProxy = AopProxyUtils.getSingletonTarget(bean);
        if (behindProxy != null) {
            return templatesIn(behindProxy);
        }
        ApplicationPackages packages = application;
        if (packages == null || !packages.contain(bean.getClass().getName())) {
            return List.of();
        }
        List<Object> templates = new ArrayList<>(0);
        ReflectionUtils.doWithFields(
                bean.getClass(),
                field -> {
                    if (field.get(bean) instanceof RestTemplate template && !AopUtils.isAopProxy(template)) {
                        templates.add(template);
                    }
                },
                field -> (RestOperations.class.isAssignableFrom(field.getType()) || field.getType() == Object.class)
                        && field.trySetAccessible());
        return templates;
    }

    /** The packages are asked for only now, because a post-processor must not create them early. */
    @Override
    public void afterSingletonsInstantiated() {
        application = beans.getBeanProvider(ApplicationPackages.class).getIfAvailable();
        super.afterSingletonsInstantiated();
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
        notChecked(
                "",
                "The interceptors of an HTTP client could not be read. Open the package of " + INTERCEPTED_REQUEST
                        + " to reflection");
        return true;
    }
}
