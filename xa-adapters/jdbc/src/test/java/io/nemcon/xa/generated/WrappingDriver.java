package io.nemcon.xa.generated;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.Properties;
import java.util.Set;
import java.util.logging.Logger;

/** A driver with a URL prefix of its own that passes all calls to another driver, as tracing and cloud drivers do. */
public class WrappingDriver implements Driver {
    static final WrappingDriver TRANSPARENT = registered(new WrappingDriver());

    private static final Set<Class<?>> WRAPPED_TYPES =
            Set.of(Statement.class, PreparedStatement.class, CallableStatement.class, DatabaseMetaData.class);

    static WrappingDriver registered(WrappingDriver driver) {
        try {
            DriverManager.registerDriver(driver);
            return driver;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    String prefix() {
        return "jdbc:wrapping:";
    }

    /** Returns this driver's URL for that of the real driver. */
    final String url(String real) {
        return real.replaceFirst("jdbc:", prefix());
    }

    /** Passes a call of a wrapper to the real driver's object. */
    Object call(Object wrapper, Object real, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(real, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private <T> T wrap(Class<T> type, Object real, Object parent) {
        InvocationHandler handler = (proxy, method, arguments) -> switch (method.getName()) {
            case "equals" -> proxy == arguments[0];
            case "getConnection" -> parent;
            default -> {
                Object result = call(proxy, real, method, arguments);
                yield WRAPPED_TYPES.contains(method.getReturnType())
                        ? wrap(method.getReturnType(), result, proxy)
                        : result;
            }
        };
        return type.cast(Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Override
    public Connection connect(String url, Properties properties) throws SQLException {
        return acceptsURL(url)
                ? wrap(Connection.class, DriverManager.getConnection(url.replace(prefix(), "jdbc:"), properties), this)
                : null;
    }

    @Override
    public boolean acceptsURL(String url) {
        return url.startsWith(prefix());
    }

    @Override
    public DriverPropertyInfo[] getPropertyInfo(String url, Properties properties) {
        return new DriverPropertyInfo[0];
    }

    @Override
    public int getMajorVersion() {
        return 1;
    }

    @Override
    public int getMinorVersion() {
        return 0;
    }

    @Override
    public boolean jdbcCompliant() {
        return false;
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw new SQLFeatureNotSupportedException();
    }
}
