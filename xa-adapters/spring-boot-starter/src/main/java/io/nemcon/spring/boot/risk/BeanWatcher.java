package io.nemcon.spring.boot.risk;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.util.ClassUtils;

/**
 * Adds the check of one risk to the beans of some kind, or lists them as not checked. A post-processor misses the
 * singletons that were created before it, that were registered as finished objects, or that belong to a parent or a
 * child context, so this one looks for them afterwards. Thread-safe.
 */
public abstract class BeanWatcher
        implements BeanPostProcessor, SmartInitializingSingleton, ApplicationListener<ContextRefreshedEvent> {
    private static final String MOCKITO = "org.mockito.Mockito";

    private final RiskKind kind;
    private final ConfigurableListableBeanFactory beans;
    private final Set<String> processed = ConcurrentHashMap.newKeySet();

    /** The reasons by bean. They wait for the start, because a post-processor must not create the client early. */
    private final Map<String, String> unlisted = new ConcurrentHashMap<>();

    private volatile boolean started;

    protected BeanWatcher(RiskKind kind, ConfigurableListableBeanFactory beans) {
        this.kind = kind;
        this.beans = beans;
    }

    /** Whether the bean is of the kind to watch. It must not call the bean. */
    protected abstract boolean concerns(Object bean);

    /** Adds the check to a bean that may be in use already. Returns false if that needs another object. */
    protected abstract boolean watchInPlace(Object bean, String name);

    /** Adds the check to a new bean, and returns the object to use for it. */
    protected abstract Object watch(Object bean, String name);

    /** A scoped proxy is left alone, because each bean behind it is post-processed when it is created. */
    @Override
    public final Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof ScopedObject || !concerns(bean)) {
            return bean;
        }
        if (!started) {
            processed.add(name);
        }
        return watch(bean, name);
    }

    @Override
    public void afterSingletonsInstantiated() {
        watchSingletons(beans, processed);
        for (BeanFactory parent = beans.getParentBeanFactory();
                parent instanceof ConfigurableListableBeanFactory ancestor && !hasOwnWatcher(ancestor);
                parent = ancestor.getParentBeanFactory()) {
            watchSingletons(ancestor, Set.of());
        }
        started = true;
        unlisted.forEach(this::notChecked);
    }

    /** A context also gets the events of its children. */
    @Override
    public final void onApplicationEvent(ContextRefreshedEvent event) {
        if (event.getApplicationContext().getAutowireCapableBeanFactory()
                        instanceof ConfigurableListableBeanFactory child
                && !hasOwnWatcher(child)) {
            watchSingletons(child, Set.of());
        }
    }

    /** Lists the bean, at once or when the application has started. The reason gives the remedy. */
    private void notChecked(String bean, String reason) {
        if (!started) {
            unlisted.put(bean, reason);
        }
        if (started) {
            RiskRegistry.of(beans.getBean(Nemcon.class).risks()).notChecked(kind, subjectOf(bean), reason);
        }
    }

    /** A subject has no commas and spaces. */
    private static String subjectOf(String bean) {
        return bean.replaceAll("[,\\s]+", "-");
    }

    private boolean hasOwnWatcher(ConfigurableListableBeanFactory factory) {
        return factory.getBeanNamesForType(getClass(), false, false).length > 0;
    }

    private void watchSingletons(ConfigurableListableBeanFactory factory, Set<String> watched) {
        for (String name : factory.getSingletonNames()) {
            Object bean = factory.getSingleton(name);
            if (bean == null || bean instanceof ScopedObject || !concerns(bean)) {
                continue;
            }
            if (!watched.contains(name) && !isMock(bean) && !watchInPlace(bean, name)) {
                notChecked(
                        name,
                        "The bean '" + name + "' was not post-processed, so Nemcon cannot see how transactions use it."
                                + " Declare it with @Bean in the context that has Nemcon, and let no post-processor"
                                + " depend on it, except through an ObjectProvider");
            }
        }
    }

    /** Spring's test support registers mocks as finished objects. They do no work, and tests count their calls. */
    private static boolean isMock(Object bean) {
        try {
            Method describe = ClassUtils.forName(MOCKITO, bean.getClass().getClassLoader())
                    .getMethod("mockingDetails", Object.class);
            return Boolean.TRUE.equals(
                    describe.getReturnType().getMethod("isMock").invoke(describe.invoke(null, bean)));
        } catch (ReflectiveOperationException | LinkageError noMockito) {
            return false;
        }
    }
}
