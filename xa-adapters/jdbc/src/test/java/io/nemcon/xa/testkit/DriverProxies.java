package io.nemcon.xa.testkit;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.client.Client;
import org.mariadb.jdbc.client.impl.StandardClient;
import org.mariadb.jdbc.message.ClientMessage;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.BaseStatement;
import org.postgresql.core.QueryExecutor;

/** Wraps real JDBC drivers in proxies that throw the exception of a {@link DriverFault}. */
public final class DriverProxies {

    private DriverProxies() {}

    /** Opens a connection of the real driver. */
    public interface ConnectionOpener {
        Connection open() throws SQLException;
    }

    /** Handles a method call on a proxy. */
    private interface CallHandler {
        Object handle(Method method, Object[] args) throws Throwable;
    }

    /** A data source that does nothing but open connections. */
    public static DataSource dataSource(ConnectionOpener opener) {
        DataSource source = mock(DataSource.class, withSettings().stubOnly());
        try {
            doAnswer(call -> opener.open()).when(source).getConnection();
            doAnswer(call -> opener.open()).when(source).getConnection(any(), any());
        } catch (SQLException notWhileStubbing) {
            throw new AssertionError(notWhileStubbing);
        }
        return source;
    }

    // ---- PostgreSQL

    public static Connection connectToPostgres(String url, DriverFault fault) throws SQLException {
        BaseConnection real = DriverManager.getConnection(url).unwrap(BaseConnection.class);
        return proxy(BaseConnection.class, (method, args) -> {
            DriverFault.DriverCall realCall = () -> invokeReal(real, method, args);
            return switch (method.getName()) {
                case "createStatement" -> wrapStatement((Statement) realCall.run(), fault);
                case "prepareStatement" ->
                    wrapPreparedStatement((PreparedStatement) realCall.run(), (String) args[0], fault);
                case "getQueryExecutor" -> wrapExecutor(real.getQueryExecutor(), fault);
                case "commit" -> fault.intercept("COMMIT", realCall);
                case "rollback" -> fault.intercept("ROLLBACK", realCall);
                default -> realCall.run();
            };
        });
    }

    private static QueryExecutor wrapExecutor(QueryExecutor real, DriverFault fault) {
        return proxy(QueryExecutor.class, (method, args) -> {
            DriverFault.DriverCall realCall = () -> invokeReal(real, method, args);
            return method.getName().equals("execute") ? fault.intercept(args[0].toString(), realCall) : realCall.run();
        });
    }

    private static Statement wrapStatement(Statement real, DriverFault fault) {
        Class<? extends Statement> type = real instanceof BaseStatement ? BaseStatement.class : Statement.class;
        return proxy(type, (method, args) -> {
            DriverFault.DriverCall realCall = () -> invokeReal(real, method, args);
            boolean command = method.getName().startsWith("execute") && args != null && args[0] instanceof String;
            return command ? fault.intercept((String) args[0], realCall) : realCall.run();
        });
    }

    private static PreparedStatement wrapPreparedStatement(PreparedStatement real, String text, DriverFault fault) {
        return proxy(PreparedStatement.class, (method, args) -> {
            DriverFault.DriverCall realCall = () -> invokeReal(real, method, args);
            return method.getName().startsWith("execute") ? fault.intercept(text, realCall) : realCall.run();
        });
    }

    // ---- MariaDB

    /** Opens a real connection whose protocol client injects the fault. */
    public static Connection connectToMariaDb(String url, DriverFault fault) throws SQLException {
        try {
            return connectToMariaDb(Configuration.parse(url), fault);
        } catch (ReflectiveOperationException e) {
            throw e.getCause() instanceof SQLException failure ? failure : new SQLException(e);
        }
    }

    /** Calls the constructors by reflection, because the type of their lock depends on the driver's version. */
    private static Connection connectToMariaDb(Configuration configuration, DriverFault fault)
            throws ReflectiveOperationException {
        Constructor<?> newConnection = org.mariadb.jdbc.Connection.class.getConstructors()[0];
        Object lock = newConnection.getParameterTypes()[1].getConstructor().newInstance();
        Object real = StandardClient.class.getConstructors()[0].newInstance(
                configuration, configuration.addresses().get(0), lock, false);
        Client faultyClient = proxy(Client.class, (method, args) -> {
            DriverFault.DriverCall realCall = () -> invokeReal(real, method, args);
            boolean command = method.getName().startsWith("execute") && args[0] instanceof ClientMessage;
            return command
                    ? fault.intercept(String.valueOf(((ClientMessage) args[0]).description()), realCall)
                    : realCall.run();
        });
        return (Connection) newConnection.newInstance(configuration, lock, faultyClient);
    }

    // ---- MySQL

    public static Connection wrapMySqlConnection(Connection real, DriverFault fault) {
        return proxy(Connection.class, (method, args) -> {
            Object result = invokeReal(real, method, args);
            return method.getName().equals("createStatement") ? wrapStatement((Statement) result, fault) : result;
        });
    }

    // ---- XA

    /**
     * Wraps an XA connection. The fault can be injected at the commands {@code prepare}, {@code commit}, {@code commit
     * one} and {@code rollback}.
     */
    public static XAConnection wrapXaConnection(XAConnection real, DriverFault fault) {
        return proxy(XAConnection.class, (method, args) -> {
            Object result = invokeReal(real, method, args);
            return result instanceof XAResource resource ? wrapXaResource(resource, fault) : result;
        });
    }

    private static XAResource wrapXaResource(XAResource real, DriverFault fault) {
        return proxy(XAResource.class, (method, args) -> {
            boolean onePhase = method.getName().equals("commit") && Boolean.TRUE.equals(args[1]);
            try {
                return fault.intercept(
                        onePhase ? "commit one" : method.getName(), () -> invokeReal(real, method, args));
            } catch (SQLException failure) {
                // H2's driver also sets no XA error code.
                XAException withoutCode = new XAException(failure.getMessage());
                withoutCode.initCause(failure);
                throw withoutCode;
            }
        });
    }

    // ---- proxies

    private static Object invokeReal(Object real, Method method, Object[] args) throws Throwable {
        try {
            return method.invoke(real, args);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }

    private static <T> T proxy(Class<T> type, CallHandler callHandler) {
        InvocationHandler handler = (proxy, method, args) -> switch (method.getName()) {
            case "equals" -> proxy == args[0];
            case "hashCode" -> System.identityHashCode(proxy);
            case "toString" -> "a stand-in for " + type.getSimpleName();
            case "unwrap" -> ((Class<?>) args[0]).isInstance(proxy) ? proxy : callHandler.handle(method, args);
            default -> callHandler.handle(method, args);
        };
        return type.cast(Proxy.newProxyInstance(DriverProxies.class.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
