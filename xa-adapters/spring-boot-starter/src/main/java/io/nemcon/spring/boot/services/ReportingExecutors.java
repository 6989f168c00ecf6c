package io.nemcon.spring.boot.services;

import io.nemcon.services.CalledServices;
import java.util.Set;
import java.util.concurrent.Callable;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.NativeDetector;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/**
 * Lets Spring's executors report the service calls of tasks that a transaction hands to them, as {@code @Async} does.
 * The executors are proxied, because their one task decorator belongs to the application. Subclasses are left alone,
 * because they may depend on the class of a task. Thread-safe.
 */
final class ReportingExecutors implements BeanPostProcessor, SmartInitializingSingleton {

    private static final Set<Class<?>> EXECUTORS = Set.of(ThreadPoolTaskExecutor.class, SimpleAsyncTaskExecutor.class);

    private final ConfigurableListableBeanFactory beans;

    /** Null during startup, when executors may be creating beans. */
    private volatile @Nullable CalledServices services;

    ReportingExecutors(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public void afterSingletonsInstantiated() {
        services = beans.getBean(CalledServices.class);
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!EXECUTORS.contains(bean.getClass()) || NativeDetector.inNativeImage()) {
            return bean;
        }
        ProxyFactory proxy = new ProxyFactory(bean);
        proxy.setProxyTargetClass(true); // Applications and Micrometer ask for these by their class.
        proxy.addAdvice((MethodInterceptor) this::invoke);
        return proxy.getProxy(beans.getBeanClassLoader());
    }

    private @Nullable Object invoke(MethodInvocation call) throws Throwable {
        CalledServices called = services;
        String name = call.getMethod().getName();
        if ((name.equals("execute") || name.startsWith("submit")) && called != null) {
            Object[] arguments = call.getArguments();
            Class<?> type = call.getMethod().getParameterTypes()[0];
            if (type == Callable.class && arguments[0] instanceof Callable<?> task) {
                arguments[0] = called.reportingCalls(task);
            } else if (arguments[0] instanceof Runnable task) {
                arguments[0] = called.reportingCalls(task);
            }
        }
        return call.proceed();
    }
}
