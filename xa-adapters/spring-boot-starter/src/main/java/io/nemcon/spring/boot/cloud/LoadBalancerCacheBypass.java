package io.nemcon.spring.boot.cloud;

import java.util.concurrent.Callable;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.Cache;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Keeps Nemcon's instances out of the load balancer's cache, which would return a dead instance until its entry
 * expires. The cache manager is proxied instead of the instance supplier being replaced, so that every supplier of the
 * application stays as it is, and the services of other discovery clients are still cached. Thread-safe.
 */
final class LoadBalancerCacheBypass implements BeanPostProcessor {

    static final String MANAGER = "org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager";

    private final ConfigurableListableBeanFactory beans;
    private final Class<?> managerType;
    private final SingletonSupplier<WatchedServices> services;

    LoadBalancerCacheBypass(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
        this.managerType = ClassUtils.resolveClassName(MANAGER, beans.getBeanClassLoader());
        this.services = SingletonSupplier.of(() -> beans.getBean(WatchedServices.class));
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!managerType.isInstance(bean)) {
            return bean;
        }
        ProxyFactory proxy = new ProxyFactory(bean);
        proxy.addAdvice((MethodInterceptor) call -> {
            Object result = call.proceed();
            return result instanceof Cache cache ? new SelectiveCache(cache, services.obtain()) : result;
        });
        return proxy.getProxy(beans.getBeanClassLoader());
    }

    /** A cache by service name that does not store the services that Nemcon provides. */
    private record SelectiveCache(Cache cache, WatchedServices services) implements Cache {

        @Override
        public void put(Object key, @Nullable Object value) {
            if (!(key instanceof String service && services.provides(service))) {
                cache.put(key, value);
            }
        }

        @Override
        public String getName() {
            return cache.getName();
        }

        @Override
        public Object getNativeCache() {
            return cache.getNativeCache();
        }

        @Override
        public @Nullable ValueWrapper get(Object key) {
            return cache.get(key);
        }

        @Override
        public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
            return cache.get(key, type);
        }

        @Override
        public <T> @Nullable T get(Object key, Callable<T> loader) {
            return cache.get(key, loader);
        }

        @Override
        public void evict(Object key) {
            cache.evict(key);
        }

        @Override
        public void clear() {
            cache.clear();
        }
    }
}
