package io.nemcon.spring.boot.jpa;

import io.nemcon.xa.spi.BranchHandle;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLNonTransientException;
import java.sql.Statement;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;

/**
 * Refuses the writes of a persistence unit on a connection that is not part of the thread's transaction. They would
 * survive a rollback, or never be committed. Queries are let through.
 */
final class WriteGuard implements InvocationHandler {

    /** The first words of the statements that a query may begin with. Some dialects run an INSERT as a query. */
    private static final Pattern QUERY = Pattern.compile(
            "(?:[\\s(]|/\\*.*?\\*/|--[^\\n]*\\n)*+(?:select|with|values|show|table|explain)\\b",
            Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    /** A change within a query, as in {@code FINAL TABLE (INSERT ...)}, or after a common table expression. */
    private static final Pattern NESTED_CHANGE = Pattern.compile(
            "(?:[()]|\\banalyze\\s)\\s*(?:insert|update|delete|merge)\\s+[^\\s(]", Pattern.CASE_INSENSITIVE);

    private final Object target;
    private final Connection connection;
    private final String refusal;

    /** Empty unless the target is a prepared statement. */
    private final String sql;

    private WriteGuard(Object target, Connection connection, String refusal, String sql) {
        this.target = target;
        this.connection = connection;
        this.refusal = refusal;
        this.sql = sql;
    }

    /** @param refusal the message for a write, with cause and remedy */
    static Connection around(Connection connection, String refusal) {
        return (Connection) proxy(Connection.class, new WriteGuard(connection, connection, refusal, ""));
    }

    /** Returns the connection that a guard is around, or the same one if it is no guard. */
    static Connection remove(Connection connection) {
        return Proxy.isProxyClass(connection.getClass())
                        && Proxy.getInvocationHandler(connection) instanceof WriteGuard guard
                ? guard.connection
                : connection;
    }

    private static Object proxy(Class<?> type, WriteGuard guard) {
        return Proxy.newProxyInstance(WriteGuard.class.getClassLoader(), new Class<?>[] {type}, guard);
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given) throws Throwable {
        Object[] arguments = given == null ? new Object[0] : given;
        String name = method.getName();
        if (name.equals("equals")) {
            return proxy == arguments[0];
        }
        String text = arguments.length > 0 && arguments[0] instanceof String first ? first : sql;
        boolean isQuery = (name.equals("executeQuery") || name.equals("execute"))
                && QUERY.matcher(text).lookingAt()
                && !NESTED_CHANGE.matcher(text).find();
        if (name.startsWith("execute") && !isQuery && !connection.isWrapperFor(BranchHandle.class)) {
            throw new SQLNonTransientException(refusal, "25000");
        }
        Object result = AopUtils.invokeJoinpointUsingReflection(target, method, arguments);
        return result instanceof Statement && Statement.class.isAssignableFrom(method.getReturnType())
                ? proxy(method.getReturnType(), new WriteGuard(result, connection, refusal, text))
                : result;
    }
}
