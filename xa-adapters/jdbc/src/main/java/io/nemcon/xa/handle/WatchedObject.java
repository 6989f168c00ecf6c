package io.nemcon.xa.handle;

import io.nemcon.xa.handle.WatchedConnections.Check;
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
import java.util.LinkedHashSet;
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
    private final Check check;

    /** What has created the target, as the application knows it; null for a connection. */
    private final @Nullable Object parent;

    private boolean preparedChange;
    private boolean batchedChange;
    private boolean updatable;

    /** The statement's latest text, if that changes the schema. */
    private @Nullable String definition;

    private WatchedObject(Object target, Check check, @Nullable Object parent) {
        this.target = target;
        this.check = check;
        this.parent = parent;
    }

    static Connection connection(Connection target, Check check) {
        return (Connection) new WatchedObject(target, check, null).proxy(Connection.class);
    }

    Object target() {
        return target;
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] args) throws Throwable {
        Object first = args == null ? null : args[0];
        switch (method.getName()) {
            case "equals" -> {
                return proxy == first
                        || target.equals(
                                first instanceof Connection other ? WatchedConnections.unwatched(other) : first);
            }
            case "execute", "executeQuery", "executeUpdate", "executeLargeUpdate" ->
                checkIf(first instanceof String sql ? note(sql) : preparedChange);
            case "addBatch" -> batchedChange |= first instanceof String sql ? note(sql) : preparedChange;
            case "clearBatch" -> batchedChange = false;
            case "executeBatch", "executeLargeBatch" -> {
                checkIf(batchedChange);
                batchedChange = false;
            }
            case "insertRow", "updateRow", "deleteRow" -> check.beforeWrite();
            case "unwrap" -> {
                return unwrap(method, args);
            }
            default -> {}
        }
        Object result = forward(method, args);
        if (definition != null && method.getName().startsWith("execute")) {
            check.schemaChanges().accept(definition);
        }
        return result == null || !method.getReturnType().isInterface() ? result : watched(proxy, method, args, result);
    }

    /** Returns whether the text changes rows. */
    private boolean note(String sql) {
        definition = RowChanges.isDefinition(sql) ? sql : null;
        return RowChanges.in(sql);
    }

    private void checkIf(boolean changesRows) throws SQLException {
        if (changesRows) {
            check.beforeWrite();
        }
    }

    /** A class of the pool's own objects gives those, because not every pool unwraps to them. */
    private @Nullable Object unwrap(Method method, Object @Nullable [] args) throws Throwable {
        if (args != null && args[0] instanceof Class<?> type && !type.isInterface() && type.isInstance(target)) {
            return target;
        }
        return forward(method, args);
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
        WatchedObject child = new WatchedObject(result, check, proxy);
        if (isStatement && args != null) {
            child.preparedChange = args[0] instanceof String sql && child.note(sql);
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
