package io.nemcon.xa.pool;

import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Calls the public methods of pools and drivers that Nemcon is not compiled against. */
public final class Reflection {

    private Reflection() {}

    /** Returns null if the class is not there. */
    static @Nullable Class<?> find(String name) {
        try {
            return Class.forName(name, false, Reflection.class.getClassLoader());
        } catch (ClassNotFoundException | LinkageError missing) {
            return null;
        }
    }

    public static Object get(Object target, String method) throws SQLException {
        return Objects.requireNonNull(invoke(target, method, new Class<?>[0]), method);
    }

    static void call(Object target, String method) throws SQLException {
        invoke(target, method, new Class<?>[0]);
    }

    public static @Nullable Object call(Object target, String method, Class<?> type, Object argument)
            throws SQLException {
        return invoke(target, method, new Class<?>[] {type}, argument);
    }

    private static @Nullable Object invoke(Object target, String method, Class<?>[] types, Object... arguments)
            throws SQLException {
        try {
            return target.getClass().getMethod(method, types).invoke(target, arguments);
        } catch (ReflectiveOperationException failed) {
            throw new SQLException("could not call " + target.getClass().getName() + "." + method, failed);
        }
    }
}
