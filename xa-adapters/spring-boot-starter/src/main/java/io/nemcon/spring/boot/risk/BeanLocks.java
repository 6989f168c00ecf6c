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
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The locks inside the JVM that one class and its singleton beans own. Any thread, also a virtual one, can tell at
 * little cost whether it holds them. Never changed after it was read.
 */
final class BeanLocks {

    /** @param isMonitor whether it ends with a method or block, and so cannot be kept until the commit */
    record Owned(String name, boolean isMonitor, BooleanSupplier heldByThread) {
        boolean isHeld() {
            return heldByThread.getAsBoolean();
        }
    }

    /** A field that can hold a lock. It is read for each transaction, because a lock may be created late. */
    private record LockField(
            String name, Field field, @Nullable Object target) {}

    private final Set<String> classes = new HashSet<>();
    private final List<Object> targets = new ArrayList<>();
    private final List<Owned> monitors = new ArrayList<>();
    private final List<LockField> fields = new ArrayList<>();

    /** For each name, whether all methods that have it are synchronized. */
    private final Map<String, Boolean> synchronizedMethods = new HashMap<>();

    private boolean maySynchronize;
    private @Nullable String unreadableLock;

    /** Creates no bean and takes no lock of the factory, because the application may still be starting. */
    BeanLocks(String className, ListableBeanFactory beans) {
        classes.add(className);
        Object factory = beans instanceof ConfigurableApplicationContext context ? context.getBeanFactory() : beans;
        if (factory instanceof SingletonBeanRegistry singletons) {
            for (String name : beans.getBeanDefinitionNames()) {
                Object target = singletons.containsSingleton(name) ? targetOf(singletons.getSingleton(name)) : null;
                if (target != null && target.getClass().getName().equals(className)) {
                    targets.add(target);
                    monitors.add(monitorOf("the monitor of its bean", target));
                }
            }
        }
        ClassLoader loader = factory instanceof ConfigurableBeanFactory own ? own.getBeanClassLoader() : null;
        if (hasTargets()) {
            addClass(targets.get(0).getClass());
        } else if (ClassUtils.isPresent(className, loader)) {
            addClass(ClassUtils.resolveClassName(className, loader));
        } else {
            maySynchronize = true;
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

    /** False if no code of the class takes a monitor, so that the stack need not be looked at. */
    boolean maySynchronize() {
        return maySynchronize;
    }

    /** Returns the locks that the calling thread does not hold. */
    List<Owned> notHeld() {
        List<Owned> locks = new ArrayList<>(monitors);
        for (LockField field : fields) {
            Owned lock = lockIn(field.name(), ReflectionUtils.getField(field.field(), field.target()));
            if (lock != null) {
                locks.add(lock);
            }
        }
        locks.removeIf(Owned::isHeld);
        return locks;
    }

    /** Whether a call of this method takes a monitor that the calling thread does not hold yet. */
    boolean takesMonitor(String methodName) {
        return hasTargets() && isSynchronized(methodName) && targets.stream().noneMatch(Thread::holdsLock);
    }

    /** Names a lock that a call of this method may take without being seen; null if there is none. */
    @Nullable
    String unseenLock(String methodName) {
        return !hasTargets() && isSynchronized(methodName) ? "the monitor of its bean" : unreadableLock;
    }

    private boolean isSynchronized(String methodName) {
        return synchronizedMethods.getOrDefault(methodName, false);
    }

    private static @Nullable Object targetOf(@Nullable Object bean) {
        Object inner = bean == null ? null : AopProxyUtils.getSingletonTarget(bean);
        return inner == null ? bean : targetOf(inner);
    }

    private void addClass(Class<?> ofBean) {
        for (Class<?> type = ofBean; type != null && !isOfLibrary(type.getName()); type = type.getSuperclass()) {
            classes.add(type.getName());
            maySynchronize |= !type.getName().contains(ClassUtils.CGLIB_CLASS_SEPARATOR)
                    && SynchronizedCode.of(type).mayExist();
            monitors.add(monitorOf("the monitor of its class", type));
            for (Method method : type.getDeclaredMethods()) {
                if (!method.isSynthetic()) {
                    synchronizedMethods.merge(
                            method.getName(), Modifier.isSynchronized(method.getModifiers()), Boolean::logicalAnd);
                }
            }
            Stream.of(type.getDeclaredFields()).forEach(this::addField);
        }
    }

    private void addField(Field field) {
        boolean isExplicit =
                Lock.class.isAssignableFrom(field.getType()) || ReadWriteLock.class.isAssignableFrom(field.getType());
        if (!isExplicit && field.getType() != Object.class) {
            return;
        }
        String name = "the lock in its field " + field.getName();
        boolean isStatic = Modifier.isStatic(field.getModifiers());
        if (!field.trySetAccessible() || (!isStatic && !hasTargets())) {
            unreadableLock = isExplicit ? name : unreadableLock; // A monitor is also found on the stack.
        } else if (isStatic) {
            fields.add(new LockField(name, field, null));
        } else {
            targets.forEach(target -> fields.add(new LockField(name, field, target)));
        }
    }

    /** The monitor of any other object does not count, because its class may synchronize for reasons of its own. */
    private static @Nullable Owned lockIn(String name, @Nullable Object value) {
        if (value instanceof ReentrantLock lock) {
            return new Owned(name, false, lock::isHeldByCurrentThread);
        } else if (value instanceof ReentrantReadWriteLock lock) {
            return new Owned(name, false, lock::isWriteLockedByCurrentThread);
        } else if (value instanceof ReentrantReadWriteLock.WriteLock lock) {
            return new Owned(name, false, lock::isHeldByCurrentThread);
        }
        return value != null && value.getClass() == Object.class ? monitorOf(name, value) : null;
    }

    private static Owned monitorOf(String name, Object monitor) {
        return new Owned(name, true, () -> Thread.holdsLock(monitor));
    }

    static boolean isOfLibrary(String name) {
        return name.startsWith("java.") || name.startsWith("org.springframework.");
    }
}
