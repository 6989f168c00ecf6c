package io.nemcon.spring.routing;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;

/** A connection of a transaction that passes each call to the database of the current route. */
final class RoutingConnection implements InvocationHandler {

    private final RoutedDataSource router;
    private final RoutedDataSource.Routes routes;
    private final Map<RoutedDataSource.Route, Connection> byRoute = new HashMap<>();
    private final List<Connection> opened = new ArrayList<>(1);
    private RoutedDataSource.@Nullable Route route;
    private @Nullable Connection current;
    private boolean closed;

    private RoutingConnection(RoutedDataSource router, RoutedDataSource.Routes routes) {
        this.router = router;
        this.routes = routes;
    }

    /** Connects to the current route at once, so that the caller learns of a failure where it expects one. */
    static Connection open(RoutedDataSource router, RoutedDataSource.Routes routes) throws SQLException {
        RoutingConnection handler = new RoutingConnection(router, routes);
        handler.routed();
        return (Connection) Proxy.newProxyInstance(
                RoutingConnection.class.getClassLoader(), new Class<?>[] {Connection.class}, handler);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a connection equals only itself
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        return switch (method.getName()) {
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            case "toString" -> "routing connection on " + current;
            case "isClosed" -> closed || Objects.requireNonNull(current).isClosed();
            case "close" -> {
                close();
                yield null;
            }
            default -> AopUtils.invokeJoinpointUsingReflection(routed(), method, arguments);
        };
    }

    /** A thread that is not in this connection's transaction has no say in its route. */
    private Connection routed() throws SQLException {
        if (current != null && (closed || router.routes() != routes)) {
            return current;
        }
        RoutedDataSource.Route wanted = router.chooseOrRefuse(routes);
        if (current == null || !wanted.equals(route)) {
            current = router.connectsByKey(routes) ? connectByKey() : connect(wanted);
        }
        return current;
    }

    private Connection connect(RoutedDataSource.Route wanted) throws SQLException {
        Connection connection = byRoute.get(wanted);
        if (connection == null) {
            connection = router.open(routes, wanted);
            byRoute.put(wanted, connection);
            opened.add(connection);
        }
        route = wanted;
        return connection;
    }

    /** The router is asked again at each switch, because it may change a connection that several keys share. */
    private Connection connectByKey() throws SQLException {
        RoutedDataSource.Route named = router.chosenByRouter(routes);
        if (current != null && named.equals(route)) {
            return current;
        }
        Connection connection = router.open(routes, named);
        opened.add(connection);
        route = named;
        return connection;
    }

    private void close() throws SQLException {
        closed = true;
        SQLException failure = null;
        for (Connection connection : opened) {
            try {
                connection.close();
            } catch (SQLException failed) {
                if (failure == null) {
                    failure = failed;
                } else {
                    failure.addSuppressed(failed);
                }
            }
        }
        opened.clear();
        if (failure != null) {
            throw failure;
        }
    }
}
