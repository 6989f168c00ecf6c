package io.nemcon.xa.handle;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stands for a {@linkplain WatchedConnections watched connection}, or for one of its statements, its metadata or an
 * updatable result set. Other result sets are the driver's, so that reading rows costs nothing. As thread-safe as its
 * target.
 */
final class WatchedObject implements InvocationHandler {

    private static final ClassValue<Class<?>[]> INTERFACES = new ClassValue<>() {
        @Override
        protected Class<?>[] computeValue(Class<?> type) {
            Set<Class<?>> found = new LinkedHashSet<>();
            addInterfaces(type, found);
            return found.toArray(Class<?>[]::new);
        }
    };

    private final Object target;
    private final WatchedSession session;

    /** What has created the target, as the application knows it; null for a connection. */
    private final @Nullable Object parent;

    /** The SQL of a prepared statement; otherwise null. */
    private @Nullable String preparedSql;

    private final List<String> batch = new ArrayList<>();
    private boolean updatable;

    private WatchedObject(Object target, WatchedSession session, @Nullable Object parent) {
        this.target = target;
        this.session = session;
        this.parent = parent;
    }

    static Connection connection(Connection target, WatchedSession session) {
        return (Connection) new WatchedObject(target, session, null).proxy(Connection.class);
    }

    Object target() {
        return target;
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] args) throws Throwable {
        Object first = args == null ? null : args[0];
        if (method.getName().equals("equals")) {
            return proxy == first
                    || target.equals(first instanceof Connection other ? WatchedConnections.unwatched(other) : first);
        }
        if (method.getName().equals("unwrap")) {
            session.beforeUnseenWork();
            return unwrap(method, args);
        }
        Object result = call(method, args, first instanceof String sql ? sql : preparedSql);
        return result == null || !method.getReturnType().isInterface() ? result : watched(proxy, method, args, result);
    }

    /** @param sql what the call runs or adds to a batch, if it does that */
    private @Nullable Object call(Method method, Object @Nullable [] args, @Nullable String sql) throws Throwable {
        switch (method.getName()) {
            case "execute", "executeQuery", "executeUpdate", "executeLargeUpdate" -> {
                if (sql != null && target instanceof Statement statement) {
                    return session.run(statement, List.of(sql), () -> execute(method, args));
                }
            }
            case "executeBatch", "executeLargeBatch" -> {
                List<String> texts = List.copyOf(batch);
                return session.run((Statement) target, texts, () -> {
                    batch.clear();
                    return execute(method, args);
                });
            }
            case "insertRow", "updateRow", "deleteRow" -> {
                return session.run(((ResultSet) target).getStatement(), List.of(""), () -> execute(method, args));
            }
            case "addBatch" -> {
                if (sql != null && (args != null || batch.isEmpty())) {
                    batch.add(sql);
                }
            }
            case "setAutoCommit" -> {
                if (args != null && Boolean.FALSE.equals(args[0])) {
                    session.beforeUnseenWork();
                }
            }
            case "clearBatch" -> batch.clear();
            default -> {}
        }
        return forward(method, args);
    }

    /** A class of the pool's own objects gives those, because not every pool unwraps to them. */
    private @Nullable Object unwrap(Method method, Object @Nullable [] args) throws Throwable {
        if (args != null && args[0] instanceof Class<?> type && !type.isInterface() && type.isInstance(target)) {
            return target;
        }
        return forward(method, args);
    }

    private @Nullable Object execute(Method method, Object @Nullable [] args) throws SQLException {
        return HandleProxy.call(target, method, args == null ? new Object[0] : args);
    }

    private @Nullable Object forward(Method method, Object @Nullable [] args) throws Throwable {
        try {
            return method.invoke(target, args);
        } catch (InvocationTargetException thrown) {
            throw thrown.getTargetException();
        }
    }

    private Object watched(Object proxy, Method method, Object @Nullable [] args, Object result) {
        Class<?> type = method.getReturnType();
        if (!type.getPackageName().equals("java.sql")) {
            return result;
        }
        if (parent != null && (type == Connection.class || type == Statement.class) && type.isInstance(parent)) {
            return parent;
        }
        boolean isStatement = parent == null && Statement.class.isAssignableFrom(type);
        if (!isStatement && type != DatabaseMetaData.class && !(updatable && type == ResultSet.class)) {
            return result;
        }
        WatchedObject child = new WatchedObject(result, session, proxy);
        if (isStatement && args != null) {
            child.preparedSql = args[0] instanceof String sql ? sql : null;
            int concurrency = args[0] instanceof String ? 2 : 1;
            child.updatable = args.length > concurrency
                    && args[concurrency] instanceof Integer given
                    && given == ResultSet.CONCUR_UPDATABLE;
        }
        return child.proxy(type);
    }

    private Object proxy(Class<?> standard) {
        Class<?> type = target.getClass();
        try {
            return Proxy.newProxyInstance(type.getClassLoader(), INTERFACES.get(type), this);
        } catch (IllegalArgumentException incompatible) { // The vendor's interfaces allow no proxy.
            return Proxy.newProxyInstance(WatchedObject.class.getClassLoader(), new Class<?>[] {standard}, this);
        }
    }

    /** JDBC's own interfaces come first, so that a method that a vendor declares again is known as JDBC's. */
    private static void addInterfaces(@Nullable Class<?> type, Set<Class<?>> found) {
        if (type == null) {
            return;
        }
        addInterfaces(type.getSuperclass(), found);
        for (Class<?> inherited : type.getInterfaces()) {
            addInterfaces(inherited, found);
        }
        if (type.isInterface()
                && Modifier.isPublic(type.getModifiers())
                && !type.isSealed()
                && type.getModule().isExported(type.getPackageName())) {
            found.add(type);
        }
    }
}
