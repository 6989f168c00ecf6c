package io.nemcon.spring.boot.services;

import io.nemcon.services.IndependentWork;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Checks the emails of each {@code MailSender} bean. It goes by name, because most applications have none. */
final class MailSenders implements BeanPostProcessor {
    static final String TYPE = "org.springframework.mail.MailSender";

    private final Class<?> senderType = ClassUtils.resolveClassName(TYPE, null);
    private final DeferredChecks checks;

    MailSenders(DeferredChecks checks) {
        this.checks = checks;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!senderType.isInstance(bean)) {
            return bean;
        }
        MethodInterceptor check = call -> {
            IndependentWork work = call.getMethod().getName().equals("send") ? checks.inTransaction() : null;
            if (work != null) {
                work.ofThisThread().beforeMail(name);
            }
            return call.proceed();
        };
        if (bean instanceof Advised advised && !advised.isFrozen()) {
            advised.addAdvice(check); // It comes last, so that it runs on the thread that sends.
            return bean;
        }
        if (!allowsSubclass(bean.getClass())) {
            return bean;
        }
        ProxyFactory proxy = new ProxyFactory(bean);
        proxy.setProxyTargetClass(true); // Spring Boot's health check asks for the class.
        proxy.addAdvice(check);
        return proxy.getProxy(bean.getClass().getClassLoader());
    }

    /** A final method would run on the proxy, whose fields are empty. */
    private static boolean allowsSubclass(Class<?> type) {
        return !Modifier.isFinal(type.getModifiers())
                && Stream.of(ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS))
                        .map(method -> method.getModifiers())
                        .noneMatch(modifiers -> Modifier.isFinal(modifiers) && !Modifier.isStatic(modifiers));
    }
}
