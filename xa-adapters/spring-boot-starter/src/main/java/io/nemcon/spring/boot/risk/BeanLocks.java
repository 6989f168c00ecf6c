package io.nemcon.spring.boot.risk;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ReflectionUtils;

/**
 * The locks inside the JVM that the singleton beans of one class own. Any thread, also a virtual one, can tell at
 * little cost whether it holds them. Never changed after it was read.
 */
final class BeanLocks {

    /** @param isMonitor whether it ends with a method or block, and so cannot be kept until the commit */
    record Owned(String name, boolean isMonitor, BooleanSupplier heldByThread) {
        boolean isHeld() {
            return heldByThread.getAsBoolean();
        }
    }

    private final Set<String> classes = new HashSet<>();
    private final List<Object> targets = new ArrayList<>();
    private final List<Owned> locks = new ArrayList<>();

    /** For each name, whether all methods that have it are synchronized. */
    private final Map<String, Boolean> synchronizedMethods = new HashMap<>();

    /** Creates no bean and takes no lock of the factory, because the application may still be starting. */
    BeanLocks(String className, ListableBeanFactory beans) {
        classes.add(className);
        Object factory = beans instanceof ConfigurableApplicationContext context ? context.getBeanFactory() : beans;
        if (factory instanceof SingletonBeanRegistry singletons) {
            for (String name : beans.getBeanDefinitionNames()) {
                Object target = singletons.containsSingleton(name) ? targetOf(singletons.getSingleton(name)) : null;
                if (target != null && target.getClass().getName().equals(className)) {
                    add(target);
                }
            }
        }
    }

    /** The names of the class and of its superclasses. */
    Set<String> classes() {
        return classes;
    }

    /** False for a bean of another scope, whose instances are not known. */
    boolean hasTargets() {
        return !targets.isEmpty();
    }

    /** Returns the locks that the calling thread does not hold. */
    List<Owned> notHeld() {
        return locks.stream().filter(lock -> !lock.isHeld()).toList();
    }

    /** Whether a call of this method takes a monitor that the calling thread does not hold yet. */
    boolean takesMonitor(String methodName) {
        return synchronizedMethods.getOrDefault(methodName, false)
                && targets.stream().noneMatch(Thread::holdsLock);
    }

    private static @Nullable Object targetOf(@Nullable Object bean) {
        Object inner = bean == null ? null : AopProxyUtils.getSingletonTarget(bean);
        return inner == null ? bean : targetOf(inner);
    }

    private void add(Object target) {
        targets.add(target);
        addMonitor("the monitor of its bean", target);
        for (Class<?> type = target.getClass();
                type != null && !isOfLibrary(type.getName());
                type = type.getSuperclass()) {
            classes.add(type.getName());
            addMonitor("the monitor of its class", type);
            for (Method method : type.getDeclaredMethods()) {
                if (!method.isSynthetic()) {
                    synchronizedMethods.merge(
                            method.getName(), Modifier.isSynchronized(method.getModifiers()), Boolean::logicalAnd);
                }
            }
            for (Field field : type.getDeclaredFields()) {
                if (!field.getType().isPrimitive() && field.trySetAccessible()) {
                    addField("the lock in its field " + field.getName(), ReflectionUtils.getField(field, target));
                }
            }
        }
    }

    /** The monitor of any other object does not count, because its class may synchronize for reasons of its own. */
    private void addField(String name, @Nullable Object value) {
        if (value instanceof ReentrantLock lock) {
            locks.add(new Owned(name, false, lock::isHeldByCurrentThread));
        } else if (value instanceof ReentrantReadWriteLock lock) {
            locks.add(new Owned(name, false, lock::isWriteLockedByCurrentThread));
        } else if (value instanceof ReentrantReadWriteLock.WriteLock lock) {
            locks.add(new Owned(name, false, lock::isHeldByCurrentThread));
        } else if (value != null && value.getClass() == Object.class) {
            addMonitor(name, value);
        }
    }

    private void addMonitor(String name, Object monitor) {
        locks.add(new Owned(name, true, () -> Thread.holdsLock(monitor)));
    }

    static boolean isOfLibrary(String name) {
        return name.startsWith("java.") || name.startsWith("org.springframework.");
    }
}
