package io.nemcon.spring.boot.datasource;

import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.handle.WatchedConnections;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;

/**
 * Creates the beans that stand in for an application's data sources. Each has the class of the original where that can
 * be extended, so that it is injected as before, and only its connections come from elsewhere.
 */
final class DataSourceProxies {

    /** Gives the next connection. */
    interface Connections {

        /** Returns null to let the original give it. */
        @Nullable
        Connection connect() throws SQLException;
    }

    /** The names under which pools give a connection. Druid has all three. */
    private static final Set<String> CONNECTING = Set.of("getConnection", "tryGetConnection", "getConnectionDirect");

    private static final Map<Method, Optional<Method>> JDBC_METHODS = new ConcurrentReferenceHashMap<>();

    /** Marks such a proxy, so that it is not enlisted a second time. */
    public interface Enlisting {}

    private DataSourceProxies() {}

    /** Returns a proxy whose connections are those of the database, and which unwraps to it. */
    static DataSource of(DataSource original, NemconDataSource database) throws SQLException {
        return create(original, database, call -> {
            Object[] login = call.getArguments();
            return login.length == 2
                    ? database.getConnection((String) login[0], (String) login[1])
                    : database.getConnection();
        });
    }

    /**
     * Returns a proxy that asks for each connection.
     *
     * @param owner what the proxy unwraps to, beside all that the original does
     */
    static DataSource intercepting(DataSource original, Object owner, Connections connections) {
        return create(original, owner, call -> {
            Connection connection = connections.connect();
            if (connection != null && call.getArguments().length == 2) {
                connection.close();
                throw new SQLFeatureNotSupportedException(
                        "getConnection(user, password) is not supported; set the login on each pool");
            }
            return connection == null ? call.proceed() : connection;
        });
    }

    private static DataSource create(DataSource original, Object owner, MethodInterceptor connect) {
        MethodInterceptor calls = call -> switch (call.getMethod().getName()) {
            case "isWrapperFor" -> call.getArguments()[0] == owner.getClass() ? Boolean.TRUE : call.proceed();
            case "evictConnection", "discardConnection" -> evict(call);
            case "unwrap" -> call.getArguments()[0] == owner.getClass() ? owner : unwrap(call);
            default ->
                CONNECTING.contains(call.getMethod().getName())
                        ? asInstanceOf(call.getMethod().getReturnType(), connect.invoke(call))
                        : call.proceed();
        };
        ProxyFactory factory = new ProxyFactory(original);
        int modifiers = original.getClass().getModifiers();
        factory.setProxyTargetClass(!Modifier.isFinal(modifiers) && !Modifier.isPrivate(modifiers));
        factory.addInterface(Enlisting.class);
        factory.addAdvice(calls);
        factory.setOpaque(true); // or Spring Boot would look behind it
        return (DataSource) factory.getProxy();
    }

    /** Druid's methods return its own class. JDBC calls go to the connection, and its others to Druid's behind it. */
    static @Nullable Object asInstanceOf(Class<?> type, @Nullable Object given) {
        if (type.isInstance(given) || !(given instanceof Connection connection)) {
            return given;
        }
        ProxyFactory factory = new ProxyFactory();
        factory.setTargetClass(type);
        factory.setProxyTargetClass(true);
        factory.setOpaque(true);
        factory.addAdvice((MethodInterceptor) call -> {
            Method jdbc = JDBC_METHODS
                    .computeIfAbsent(call.getMethod(), DataSourceProxies::inJdbc)
                    .orElse(null);
            return jdbc == null
                    ? AopUtils.invokeJoinpointUsingReflection(
                            connection.unwrap(type), call.getMethod(), call.getArguments())
                    : AopUtils.invokeJoinpointUsingReflection(connection, jdbc, call.getArguments());
        });
        return factory.getProxy(type.getClassLoader());
    }

    /** Druid's other ways to close a connection would give it back to the pool in the middle of its branch. */
    private static Optional<Method> inJdbc(Method method) {
        String name = Set.of("recycle", "syncClose").contains(method.getName()) ? "close" : method.getName();
        Class<?> declaring = name.equals("toString") ? Object.class : Connection.class;
        return Optional.ofNullable(ClassUtils.getMethodIfAvailable(declaring, name, method.getParameterTypes()));
    }

    /** A pool knows only its own connections. */
    private static @Nullable Object evict(MethodInvocation call) throws Throwable {
        Object[] arguments = call.getArguments();
        if (arguments.length > 0 && arguments[0] instanceof Connection connection) {
            arguments[0] = WatchedConnections.unwatched(connection);
        }
        return call.proceed();
    }

    private static @Nullable Object unwrap(MethodInvocation call) throws Throwable {
        Object proxy = ((ProxyMethodInvocation) call).getProxy();
        return ((Class<?>) call.getArguments()[0]).isInstance(proxy) ? proxy : call.proceed();
    }
}
