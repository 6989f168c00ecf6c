package io.nemcon.spring.boot.services;

import io.nemcon.client.risk.RiskKind;
import io.nemcon.services.IndependentWork;
import io.nemcon.spring.boot.risk.BeanWatcher;
import io.nemcon.spring.boot.risk.PartialCommits;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.scheduling.annotation.AsyncAnnotationAdvisor;
import org.springframework.util.ClassUtils;

/**
 * Checks the writes and calls of {@code @Async} methods that a transaction calls, whichever executor runs them. One
 * interceptor runs before Spring's, on the caller's thread, and two after it, on the executor's. This post-processor has
 * no order, so that it follows the one that creates the proxies. Thread-safe.
 */
final class ReportingAsyncMethods extends BeanWatcher {

    private static final String CHECKED_CALL = ReportingAsyncMethods.class.getName();

    private final DeferredChecks checks;

    ReportingAsyncMethods(DeferredChecks checks, ConfigurableListableBeanFactory beans) {
        super(RiskKind.WORK_ON_OTHER_THREAD, beans);
        this.checks = checks;
    }

    @Override
    protected boolean concerns(Object bean) {
        return bean instanceof Advised proxy
                && Stream.of(proxy.getAdvisors()).anyMatch(AsyncAnnotationAdvisor.class::isInstance);
    }

    @Override
    protected boolean watchInPlace(Object bean, String name) {
        Advised proxy = (Advised) bean;
        if (proxy.isFrozen()) {
            notChecked(
                    name,
                    "The @Async methods of the bean '" + name
                            + "' are not seen, because its proxy is frozen. Do not freeze it");
            return true;
        }
        Advisor[] advisors = proxy.getAdvisors();
        for (int index = advisors.length - 1; index >= 0; index--) {
            if (advisors[index] instanceof AsyncAnnotationAdvisor async) {
                MethodInterceptor before = this::onCallersThread;
                MethodInterceptor after = ReportingAsyncMethods::onExecutorsThread;
                MethodInterceptor last = this::asOnePieceOfWork;
                proxy.addAdvisor(index + 1, new DefaultPointcutAdvisor(async.getPointcut(), last));
                proxy.addAdvisor(index + 1, new DefaultPointcutAdvisor(async.getPointcut(), after));
                proxy.addAdvisor(index, new DefaultPointcutAdvisor(async.getPointcut(), before));
            }
        }
        return true;
    }

    private @Nullable Object onCallersThread(MethodInvocation call) throws Throwable {
        IndependentWork work = checks.inTransaction();
        if (work != null && call instanceof ProxyMethodInvocation shared) {
            String method = ClassUtils.getQualifiedMethodName(call.getMethod());
            work.beforeRepeatedTask(method);
            Callable<@Nullable Object> rest = () -> proceed(call);
            shared.setUserAttribute(CHECKED_CALL, work.watching(method, rest));
        }
        return call.proceed();
    }

    private static @Nullable Object onExecutorsThread(MethodInvocation call) throws Throwable {
        return call instanceof ProxyMethodInvocation shared
                        && shared.getUserAttribute(CHECKED_CALL) instanceof Callable<?> checked
                ? checked.call()
                : call.proceed();
    }

    private @Nullable Object asOnePieceOfWork(MethodInvocation call) throws Throwable {
        PartialCommits commits = checks.partialCommits();
        return commits == null ? call.proceed() : commits.runAsyncMethod(call);
    }

    private static @Nullable Object proceed(MethodInvocation call) throws Exception {
        try {
            return call.proceed();
        } catch (Exception | Error failed) {
            throw failed;
        } catch (Throwable unusual) {
            throw new UndeclaredThrowableException(unusual);
        }
    }
}
