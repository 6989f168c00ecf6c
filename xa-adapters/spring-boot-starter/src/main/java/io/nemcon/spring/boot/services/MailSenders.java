package io.nemcon.spring.boot.services;

import io.nemcon.client.risk.RiskKind;
import io.nemcon.services.IndependentWork;
import io.nemcon.spring.boot.risk.BeanWatcher;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Checks the emails of each {@code MailSender} bean. It goes by name, because most applications have none. */
final class MailSenders extends BeanWatcher implements Ordered {
    static final String TYPE = "org.springframework.mail.MailSender";

    private final Class<?> senderType = ClassUtils.resolveClassName(TYPE, null);
    private final DeferredChecks checks;

    MailSenders(DeferredChecks checks, ConfigurableListableBeanFactory beans) {
        super(RiskKind.UNDECLARED_SERVICE, beans);
        this.checks = checks;
    }

    /** Is registered before post-processors such as Shiro's filter, which create the application's beans early. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }

    @Override
    protected boolean concerns(Object bean) {
        return senderType.isInstance(bean);
    }

    @Override
    protected boolean watchInPlace(Object bean, String name) {
        if (!(bean instanceof Advised advised) || advised.isFrozen()) {
            return false;
        }
        advised.addAdvice(checkOf(name)); // It comes last, so that it runs on the thread that sends.
        return true;
    }

    @Override
    protected Object watch(Object bean, String name) {
        if (watchInPlace(bean, name)) {
            return bean;
        }
        if (!allowsSubclass(bean.getClass())) {
            notChecked(
                    name,
                    "The emails of the bean '" + name + "' are not seen, because no proxy can extend "
                            + bean.getClass().getName() + ". Make that class and its methods non-final");
            return bean;
        }
        ProxyFactory proxy = new ProxyFactory(bean);
        proxy.setProxyTargetClass(true); // Spring Boot's health check asks for the class.
        proxy.addAdvice(checkOf(name));
        return proxy.getProxy(bean.getClass().getClassLoader());
    }

    private MethodInterceptor checkOf(String name) {
        return call -> {
            IndependentWork work = call.getMethod().getName().equals("send") ? checks.inTransaction() : null;
            if (work != null) {
                work.ofThisThread().beforeMail(name);
            }
            return call.proceed();
        };
    }

    /** A final method would run on the proxy, whose fields are empty. */
    private static boolean allowsSubclass(Class<?> type) {
        return !Modifier.isFinal(type.getModifiers())
                && Stream.of(ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS))
                        .map(method -> method.getModifiers())
                        .noneMatch(modifiers -> Modifier.isFinal(modifiers) && !Modifier.isStatic(modifiers));
    }
}
