package io.nemcon.spring.boot.locking;

import io.nemcon.client.Nemcon;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.spring.boot.lock.TransactionLock;
import io.nemcon.spring.failure.UnsafeBeanException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.env.Environment;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Adds a {@link LockInterceptor} to the proxy of each bean that has a {@link TransactionLock}, directly after the
 * transaction advice. An advisor with an order could not do that: depending on the application's configuration it would
 * run outside the transaction, or after other advice that has already used the database.
 *
 * <p>It is ordered last. So it runs after the post-processor that creates the transactional proxies, but is registered
 * together with it, and sees every bean that gets such a proxy. Thread-safe.
 */
public final class TransactionLockPostProcessor implements SmartInstantiationAwareBeanPostProcessor, Ordered {

    private final BeanFactory beans;
    private final Environment environment;
    private final Map<Class<?>, Map<Method, LockedMethod>> byType = new ConcurrentHashMap<>();

    /** Beans in a circular reference. Their proxy exists early, and is not passed in again. */
    private final Set<String> advisedEarly = ConcurrentHashMap.newKeySet();

    public TransactionLockPostProcessor(BeanFactory beans, Environment environment) {
        this.beans = beans;
        this.environment = environment;
    }

    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }

    @Override
    public Object getEarlyBeanReference(Object bean, String name) {
        advise(bean);
        advisedEarly.add(name);
        return bean;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!advisedEarly.remove(name)) {
            advise(bean);
        }
        return bean;
    }

    private void advise(Object bean) {
        if (bean instanceof ScopedObject) { // it stands for beans that have proxies of their own
            return;
        }
        Class<?> type = ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean));
        Map<Method, LockedMethod> methods = new HashMap<>(lockedMethodsOf(type));
        if (bean instanceof Advised proxy) { // the interface of a Spring Data repository is not its target's
            for (Class<?> declared : proxy.getProxiedInterfaces()) {
                lockedMethodsOf(declared)
                        .forEach((method, locked) ->
                                methods.putIfAbsent(AopUtils.getMostSpecificMethod(method, type), locked));
            }
        }
        if (methods.isEmpty()) {
            return;
        }
        Method first = methods.keySet().iterator().next();
        for (Object layer = bean; layer instanceof Advised proxy; layer = AopProxyUtils.getSingletonTarget(layer)) {
            Advisor[] advisors = proxy.getAdvisors();
            for (int index = 0; index < advisors.length; index++) {
                if (advisors[index].getAdvice() instanceof TransactionInterceptor transactions) {
                    methods.keySet().forEach(method -> requireInterceptable(method, AopUtils.isCglibProxy(proxy)));
                    methods.keySet().forEach(method -> requireTransactional(method, type, transactions));
                    proxy.addAdvice(index + 1, new LockInterceptor(type, methods, transactionFor(first)));
                    return;
                }
            }
        }
        methods.keySet().forEach(method -> requireInterceptable(method, true));
        throw notTransactional(first);
    }

    /** With Nemcon switched off the application starts, for example to repair a migration, but the method fails. */
    private Supplier<LockingTransaction> transactionFor(Method method) {
        if (!environment.getProperty("nemcon.enabled", Boolean.class, true)) {
            return () -> {
                throw new IllegalStateException(
                        "A method with @TransactionLock can't be called while nemcon.enabled=false, because it would run without its locks");
            };
        }
        GroupRequirement.check(environment, LockedMethod.describe(method));
        return SingletonSupplier.of(() -> beans.getBean(Nemcon.class).userTransaction());
    }

    private Map<Method, LockedMethod> lockedMethodsOf(Class<?> type) {
        if (!AnnotationUtils.isCandidateClass(type, TransactionLock.class)) {
            return Map.of();
        }
        return byType.computeIfAbsent(
                type,
                unused -> MethodIntrospector.selectMethods(type, (Method method) -> {
                    TransactionLock lock = AnnotatedElementUtils.findMergedAnnotation(method, TransactionLock.class);
                    return lock == null ? null : LockedMethod.parse(method, lock, environment::resolvePlaceholders);
                }));
    }

    /** The proxy of an interface reaches a final method, but a subclass does not. */
    private static void requireInterceptable(Method method, boolean bySubclass) {
        int bypassesProxy = Modifier.PRIVATE | Modifier.STATIC | (bySubclass ? Modifier.FINAL : 0);
        if ((method.getModifiers() & bypassesProxy) != 0) {
            throw new UnsafeBeanException(
                    LockedMethod.describe(method) + " would have no effect, because a proxy can't intercept it.",
                    "Remove the modifier private, static or final from the method.");
        }
    }

    private static void requireTransactional(Method method, Class<?> type, TransactionInterceptor transactions) {
        TransactionAttributeSource attributes = transactions.getTransactionAttributeSource();
        if (attributes == null || attributes.getTransactionAttribute(method, type) == null) {
            throw notTransactional(method);
        }
    }

    private static UnsafeBeanException notTransactional(Method method) {
        return new UnsafeBeanException(
                LockedMethod.describe(method) + " would have no effect, because no proxy runs it in a transaction.",
                "Annotate the method or its class with @Transactional, and use transaction management in proxy mode.");
    }
}
