package io.nemcon.spring.boot.joined;

import io.nemcon.client.Nemcon;
import io.nemcon.client.context.Propagation;
import jakarta.persistence.EntityManager;
import java.lang.reflect.Proxy;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.orm.jpa.AbstractEntityManagerFactoryBean;
import org.springframework.orm.jpa.EntityManagerFactoryAccessor;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.JpaDialect;
import org.springframework.orm.jpa.JpaVendorAdapter;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Keeps the entity managers that Spring opens outside of {@code @Transactional} methods from writing: that of
 * open-in-view, and that of a single query. In a joined request they are opened inside the caller's transaction, whose
 * commit would write what a controller has changed in an entity only for its answer. Thread-safe.
 */
public final class ReadingEntityManagers implements BeanPostProcessor, Ordered {

    /** By name, because the class needs the Servlet API. */
    private static final String OPEN_IN_VIEW_FILTER =
            "org.springframework.orm.jpa.support.OpenEntityManagerInViewFilter";

    private final Supplier<Nemcon> nemcon;

    public ReadingEntityManagers(Supplier<Nemcon> nemcon) {
        this.nemcon = nemcon;
    }

    /** Is registered before post-processors such as Shiro's filter, which create the application's beans early. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }

    /** The vendor adapter sees each new entity manager. The factory's initializer is left to the application. */
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof AbstractEntityManagerFactoryBean factory) {
            JpaVendorAdapter adapter = factory.getJpaVendorAdapter();
            JpaDialect dialect = factory.getJpaDialect();
            if (adapter != null && dialect != null) {
                factory.setJpaVendorAdapter(watching(adapter, dialect));
                factory.setJpaDialect(readingOutsideOfMethods(dialect));
            }
        }
        return bean;
    }

    /** Spring lets an entity manager write whenever it is used while synchronization is active. */
    private JpaDialect readingOutsideOfMethods(JpaDialect dialect) {
        Nemcon client = nemcon.get();
        ProxyFactory proxy = new ProxyFactory(dialect);
        proxy.addAdvice((MethodInterceptor) call -> {
            if (call.getMethod().getName().equals("prepareTransaction")
                    && call.getArguments()[0] instanceof EntityManager used) {
                PersistenceContexts.add(client, used);
                JoinedSynchronization joined = JoinedSynchronization.current();
                if (joined != null && !joined.writesEntities()) {
                    call.getArguments()[1] = true;
                }
            }
            return call.proceed();
        });
        return (JpaDialect) proxy.getProxy(dialect.getClass().getClassLoader());
    }

    private static boolean isInMethod() {
        JoinedSynchronization joined = JoinedSynchronization.current();
        return joined == null ? TransactionSynchronizationManager.isSynchronizationActive() : joined.isInMethod();
    }

    private JpaVendorAdapter watching(JpaVendorAdapter adapter, JpaDialect dialect) {
        Propagation threads = nemcon.get().propagation();
        ProxyFactory proxy = new ProxyFactory(adapter);
        proxy.addAdvice((MethodInterceptor) call -> {
            Object result = call.proceed();
            if (call.getMethod().getName().equals("postProcessEntityManager")
                    && call.getArguments()[0] instanceof EntityManager opened
                    && threads.isJoined()
                    && !isInMethod()
                    && isOpenedBySpring()) {
                dialect.prepareTransaction(opened, true, null);
            }
            return result;
        });
        return (JpaVendorAdapter) proxy.getProxy(adapter.getClass().getClassLoader());
    }

    /**
     * Whether Spring asks the factory, not the application. An entity manager that the application opens itself is
     * meant to write at the commit, and nothing but the caller tells the two apart.
     */
    private static boolean isOpenedBySpring() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.<Class<?>>map(
                                frame -> frame.getDeclaringClass().getNestHost())
                        .dropWhile(type -> !AbstractEntityManagerFactoryBean.class.isAssignableFrom(type))
                        .dropWhile(type -> AbstractEntityManagerFactoryBean.class.isAssignableFrom(type)
                                || Proxy.isProxyClass(type)
                                || type == EntityManagerFactoryUtils.class)
                        .findFirst())
                .filter(caller -> caller == SharedEntityManagerCreator.class
                        || caller == EntityManagerFactoryAccessor.class
                        || caller.getName().equals(OPEN_IN_VIEW_FILTER))
                .isPresent();
    }
}
