package io.nemcon.spring.boot.services;

import io.nemcon.services.CalledServices;
import io.nemcon.services.ThreadHandOff;
import io.nemcon.spring.failure.UnsafeBeanException;
import io.nemcon.spring.support.EarlyPostProcessor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Lets Spring Cloud's circuit breakers take the transaction to the threads on which they run their calls. Their
 * factories are proxied, because executors and bulkheads belong to the application and differ between implementations.
 * Spring Cloud's types are used by their names, so that the starter does not depend on a version of it. Thread-safe.
 */
final class PropagatingCircuitBreakers implements EarlyPostProcessor, SmartInitializingSingleton {

    static final String FACTORY = "org.springframework.cloud.client.circuitbreaker.CircuitBreakerFactory";
    private static final String BREAKER = "org.springframework.cloud.client.circuitbreaker.CircuitBreaker";

    private final Class<?> factoryType;
    private final Class<?> breakerType;
    private final ConfigurableListableBeanFactory beans;
    private final SingletonSupplier<CalledServices> called;
    private final Set<String> proxied = ConcurrentHashMap.newKeySet();

    PropagatingCircuitBreakers(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
        this.factoryType = ClassUtils.resolveClassName(FACTORY, beans.getBeanClassLoader());
        this.breakerType = ClassUtils.resolveClassName(BREAKER, beans.getBeanClassLoader());
        this.called = SingletonSupplier.of(() -> beans.getBean(CalledServices.class));
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!factoryType.isInstance(bean)) {
            return bean;
        }
        requireProxyable(AopProxyUtils.ultimateTargetClass(bean), name);
        ProxyFactory proxy = new ProxyFactory(bean);
        proxy.setProxyTargetClass(true); // applications ask for the factory by its class, to configure it
        proxy.addAdvice((MethodInterceptor) call -> {
            Object result = call.proceed();
            return result != null && creates(call.getMethod()) ? propagating(result) : result;
        });
        proxied.add(name);
        return proxy.getProxy(beans.getBeanClassLoader());
    }

    /** Finds factories that were created before this post-processor, or were registered as finished objects. */
    @Override
    public void afterSingletonsInstantiated() {
        for (String name : beans.getBeanNamesForType(factoryType, false, false)) {
            if (factoryType.isInstance(beans.getSingleton(name)) && !proxied.contains(name)) {
                throw refused(
                        name,
                        "the bean was not post-processed",
                        "Declare it with @Bean, and let no BeanPostProcessor depend on it, except by an"
                                + " ObjectProvider.");
            }
        }
    }

    private boolean creates(Method method) {
        return method.getName().equals("create") && breakerType.isAssignableFrom(method.getReturnType());
    }

    private void requireProxyable(Class<?> factory, String name) {
        boolean proxyable = !Modifier.isFinal(factory.getModifiers());
        for (Method method : factory.getMethods()) {
            if (creates(method)) {
                proxyable &= !Modifier.isFinal(method.getModifiers()) && method.getReturnType() == breakerType;
            }
        }
        if (!proxyable) {
            throw refused(
                    name,
                    "it can't proxy " + factory.getName(),
                    "Make that class and its methods 'create' non-final, and let them return the interface"
                            + " CircuitBreaker.");
        }
    }

    private static UnsafeBeanException refused(String name, String why, String remedy) {
        return new UnsafeBeanException(
                "The circuit breakers of the bean '" + name + "' may call services from other threads. Nemcon can't"
                        + " carry the transaction there, because " + why
                        + ", so the work of these services would commit independently.",
                remedy);
    }

    private Object propagating(Object breaker) {
        return Proxy.newProxyInstance(
                breakerType.getClassLoader(),
                new Class<?>[] {breakerType},
                (self, method, arguments) -> switch (method.getName()) {
                    case "run" -> run(breaker, method, arguments);
                    case "equals" -> self == arguments[0];
                    default -> AopUtils.invokeJoinpointUsingReflection(breaker, method, arguments);
                });
    }

    /** Runs {@code run(work)} or {@code run(work, fallback)}. */
    private @Nullable Object run(Object breaker, Method method, Object[] arguments) throws Throwable {
        try (ThreadHandOff handOff = called.obtain().handOff()) {
            arguments[0] = handOff.wrap((Supplier<?>) arguments[0]);
            if (arguments.length > 1 && arguments[1] instanceof Function<?, ?> fallback) {
                arguments[1] = abandoning(handOff, fallback);
            }
            try {
                return AopUtils.invokeJoinpointUsingReflection(breaker, method, arguments);
            } catch (RuntimeException failed) {
                handOff.abandon();
                throw failed;
            }
        }
    }

    private static <F, T> Function<F, T> abandoning(ThreadHandOff handOff, Function<F, T> fallback) {
        return failure -> {
            handOff.abandon();
            return fallback.apply(failure);
        };
    }
}
