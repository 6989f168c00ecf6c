package io.nemcon.simulation.machine;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Stands around a port of a process, and makes its calls fail as {@link Machine#failAfter} says: before the call, or
 * after it, so that its answer is lost.
 */
public final class FailingPort implements InvocationHandler {

    private final Object port;
    private final Machine machine;
    private final Set<String> calls;
    private final Function<String, ? extends Exception> failure;

    private FailingPort(
            Object port, Machine machine, Set<String> calls, Function<String, ? extends Exception> failure) {
        this.port = port;
        this.machine = machine;
        this.calls = calls;
        this.failure = failure;
    }

    /**
     * Returns the port with something around it.
     *
     * @param calls names of the methods that can fail
     * @param failure creates what they fail with, from a message
     */
    public static <T> T around(
            Class<T> type, T port, Machine machine, Set<String> calls, Function<String, ? extends Exception> failure) {
        FailingPort around = new FailingPort(port, machine, calls, failure);
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, around));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        String name = method.getName();
        if (!calls.contains(name)) {
            return call(port, method, arguments);
        }
        boolean later = method.getReturnType() == CompletableFuture.class;
        if (machine.failsAt(name)) {
            Exception failed = failure.apply("failed before " + name);
            if (later) {
                return CompletableFuture.failedFuture(failed);
            }
            throw failed;
        }
        Object answer = call(port, method, arguments);
        if (later && answer instanceof CompletableFuture<?> future) {
            return future.thenCompose(value -> machine.failsAt("hear of " + name)
                    ? CompletableFuture.failedFuture(failure.apply("failed after " + name))
                    : CompletableFuture.completedFuture(value));
        }
        if (machine.failsAt("hear of " + name)) {
            throw failure.apply("failed after " + name);
        }
        return answer;
    }

    /** Calls a method of a port, and throws what it throws. */
    public static @Nullable Object call(Object port, Method method, Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(port, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause() == null ? thrown : thrown.getCause();
        }
    }
}
