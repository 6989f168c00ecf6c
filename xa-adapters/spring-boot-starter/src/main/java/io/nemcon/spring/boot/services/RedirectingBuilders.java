package io.nemcon.spring.boot.services;

import java.lang.reflect.Method;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Gives each request factory or connector that Spring Boot builds a twin that follows no redirects, for the requests
 * that carry a transaction. An HTTP library would take the join key to any host, and has no setting for one request.
 * Spring Boot 3 and 4 have different classes for the settings, so their methods are called by name. Thread-safe.
 *
 * @param <T> what the builder builds
 */
final class RedirectingBuilders<T> implements BeanPostProcessor {

    private final Class<?> builderType;
    private final Class<T> productType;
    private final BiFunction<T, Supplier<T>, T> combine;

    /** @param combine takes the usual product and its twin, which is built at its first use */
    RedirectingBuilders(String builderType, Class<T> productType, BiFunction<T, Supplier<T>, T> combine) {
        this.builderType = ClassUtils.resolveClassName(builderType, RedirectingBuilders.class.getClassLoader());
        this.productType = productType;
        this.combine = combine;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return builderType.isInstance(bean) ? wrap(bean) : bean;
    }

    private Object wrap(Object builder) {
        ProxyFactory proxy = new ProxyFactory(builderType, (MethodInterceptor) call -> invoke(builder, call));
        proxy.setTarget(builder);
        return proxy.getProxy(builderType.getClassLoader());
    }

    private @Nullable Object invoke(Object builder, MethodInvocation call) throws Throwable {
        Object result = call.proceed();
        if (!productType.isInstance(result)) {
            return result != null && builderType.isInstance(result) ? wrap(result) : result;
        }
        Method build = methodWithOneParameter(builderType, "build");
        Object given = call.getArguments().length == 0 ? null : call.getArguments()[0];
        Object settings = given != null
                ? given
                : build.getParameterTypes()[0].getMethod("defaults").invoke(null);
        Object withoutRedirects = withoutRedirects(settings);
        if (withoutRedirects.equals(settings)) {
            return result;
        }
        return combine.apply(
                productType.cast(result),
                SingletonSupplier.of(
                        () -> productType.cast(ReflectionUtils.invokeMethod(build, builder, withoutRedirects))));
    }

    private static Object withoutRedirects(Object settings) throws ReflectiveOperationException {
        Method change = methodWithOneParameter(settings.getClass(), "withRedirects");
        Object dontFollow =
                change.getParameterTypes()[0].getField("DONT_FOLLOW").get(null);
        return Objects.requireNonNull(change.invoke(settings, dontFollow));
    }

    private static Method methodWithOneParameter(Class<?> type, String name) {
        return Stream.of(type.getMethods())
                .filter(method -> method.getName().equals(name) && method.getParameterCount() == 1)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(type.getName() + " has no method " + name));
    }
}
