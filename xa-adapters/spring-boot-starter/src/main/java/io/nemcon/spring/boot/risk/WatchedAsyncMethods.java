package io.nemcon.spring.boot.risk;

import io.nemcon.client.jta.internal.UnfinishedTransactions;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.scheduling.annotation.AsyncAnnotationAdvisor;
import org.springframework.util.ClassUtils;

/**
 * Tells {@link UnfinishedTransactions} of each run of an {@code @Async} method. Its interceptor follows Spring's, and so
 * runs on the executor's thread. This post-processor has no order, so that it follows the one that creates the proxies.
 * Thread-safe.
 */
public final class WatchedAsyncMethods implements BeanPostProcessor, SmartInitializingSingleton {
    private final BeanFactory beans;

    /** Null during the start, when a method on another thread must not create the client. */
    private volatile @Nullable UnfinishedTransactions unfinished;

    public WatchedAsyncMethods(BeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public void afterSingletonsInstantiated() {
        unfinished = beans.getBean(UnfinishedTransactions.class);
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Advised proxy && !proxy.isFrozen()) {
            Advisor[] advisors = proxy.getAdvisors();
            for (int index = advisors.length - 1; index >= 0; index--) {
                if (advisors[index] instanceof AsyncAnnotationAdvisor async) {
                    MethodInterceptor watching = this::run;
                    proxy.addAdvisor(index + 1, new DefaultPointcutAdvisor(async.getPointcut(), watching));
                }
            }
        }
        return bean;
    }

    private @Nullable Object run(MethodInvocation call) throws Throwable {
        UnfinishedTransactions transactions = unfinished;
        if (transactions == null) {
            return call.proceed();
        }
        transactions.beforeCall(call);
        try {
            return call.proceed();
        } finally {
            transactions.afterCall(call, ClassUtils.getQualifiedMethodName(call.getMethod()));
        }
    }
}
