package io.nemcon.xa.handle;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.sql.Wrapper;
import org.jspecify.annotations.Nullable;

/**
 * Base of the proxies for a handle's callable statements and metadata: identity, unwrapping, and forwarded calls. Other
 * statements and result sets are classes, because applications call them so often that reflection would show.
 */
abstract class HandleProxy<T extends Wrapper> implements InvocationHandler {

    private static final Object[] NO_ARGUMENTS = {};

    final EnlistedConnection handle;
    final T target;

    HandleProxy(EnlistedConnection handle, T target) {
        this.handle = handle;
        this.target = target;
    }

    /** Answers a call of the JDBC interface. */
    abstract @Nullable Object answer(Object proxy, Method method, Object[] args) throws SQLException;

    final T newProxy(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(HandleProxy.class.getClassLoader(), new Class<?>[] {type}, this));
    }

    @Override
    public final @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given) throws SQLException {
        Object[] args = given == null ? NO_ARGUMENTS : given;
        return switch (method.getName()) {
            case "equals" -> proxy == args[0];
            case "hashCode" -> System.identityHashCode(proxy);
            case "toString" -> target.toString();
            case "isWrapperFor" -> isWrapperFor(proxy, (Class<?>) args[0]);
            case "unwrap" -> unwrap(proxy, (Class<?>) args[0]);
            default -> answer(proxy, method, args);
        };
    }

    private boolean isWrapperFor(Object proxy, Class<?> type) throws SQLException {
        return type.isInstance(proxy) || target.isWrapperFor(type);
    }

    private Object unwrap(Object proxy, Class<?> type) throws SQLException {
        return type.isInstance(proxy) ? proxy : handle.exposed(target.unwrap(type));
    }

    /** Forwards the call, and throws what the receiver throws. */
    static @Nullable Object call(Object receiver, Method method, Object[] args) throws SQLException {
        try {
            return method.invoke(receiver, args);
        } catch (InvocationTargetException thrown) {
            switch (thrown.getCause()) {
                case SQLException known -> throw known;
                case RuntimeException unchecked -> throw unchecked;
                case Error error -> throw error;
                case null, default ->
                    throw new SQLException(
                            "the driver threw a checked exception other than SQLException in " + method.getName(),
                            thrown.getCause());
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(
                    "internal error: a method of a public interface is not accessible: " + method, e);
        }
    }
}
