package io.nemcon.spring.jpa;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicBoolean;
import org.hibernate.resource.transaction.spi.TransactionCoordinator;
import org.hibernate.resource.transaction.spi.TransactionCoordinatorBuilder;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * Refuses {@code getTransaction().commit()} of a Hibernate session inside a transaction that the session has not begun.
 * Hibernate would return normally and commit nothing, so a later rollback would undo what the application takes for
 * committed.
 */
final class OwnCommits implements InvocationHandler {

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private final Object target;

    /** Whether the session has begun the transaction. Null in the builder, which all sessions share. */
    private final @Nullable AtomicBoolean began;

    private OwnCommits(Object target, @Nullable AtomicBoolean began) {
        this.target = target;
        this.began = began;
    }

    /** Returns a builder whose transaction coordinators make this check. */
    static Object checkedBy(TransactionCoordinatorBuilder builder) {
        return proxy(builder, null, ClassUtils.getAllInterfaces(builder));
    }

    private static Object proxy(Object target, @Nullable AtomicBoolean began, Class<?>... types) {
        return Proxy.newProxyInstance(OwnCommits.class.getClassLoader(), types, new OwnCommits(target, began));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (method.getDeclaringClass() == Object.class && method.getName().equals("equals")) {
            return arguments != null && proxy == arguments[0];
        }
        if (began != null && method.getDeclaringClass() == TransactionCoordinator.TransactionDriver.class) {
            return drive(began, method, arguments);
        }
        Object result = forward(method, arguments);
        if (method.getReturnType() == TransactionCoordinator.class && result != null) {
            return proxy(result, new AtomicBoolean(), TransactionCoordinator.class);
        }
        return method.getReturnType() == TransactionCoordinator.TransactionDriver.class && result != null
                ? proxy(result, began, TransactionCoordinator.TransactionDriver.class)
                : result;
    }

    private @Nullable Object drive(AtomicBoolean hasBegun, Method method, Object @Nullable [] arguments)
            throws Throwable {
        String name = method.getName();
        if (name.equals("commit") && !hasBegun.getAndSet(false) && !isBatchReader()) {
            throw new IllegalStateException(
                    "An entity manager cannot commit by itself inside another transaction, which"
                            + " might still roll its work back. Use a method with the propagation REQUIRES_NEW, or call this code from"
                            + " one with NOT_SUPPORTED.");
        }
        Object result = forward(method, arguments);
        if (name.equals("begin") || name.equals("rollback")) {
            hasBegun.set(name.equals("begin"));
        }
        return result;
    }

    /** Hibernate calls its coordinator many times in each transaction, so this does no more than it has to. */
    private @Nullable Object forward(Method method, Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getTargetException();
        }
    }

    /** Spring Batch's paging reader brackets each page by a transaction. What it flushes belongs to the chunk anyway. */
    private static boolean isBatchReader() {
        return STACK.walk(frames -> frames.<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                .filter(type -> type != OwnCommits.class && !Proxy.isProxyClass(type))
                .map(Class::getName)
                .dropWhile(type -> type.startsWith("org.hibernate."))
                .findFirst()
                .filter(caller ->
                        caller.startsWith("org.springframework.batch.") && caller.endsWith(".JpaPagingItemReader"))
                .isPresent());
    }
}
