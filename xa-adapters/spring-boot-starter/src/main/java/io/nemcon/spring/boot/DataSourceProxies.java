package io.nemcon.spring.boot;

import io.nemcon.xa.NemconDataSource;
import java.lang.reflect.Modifier;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.ProxyFactory;

/**
 * Creates the beans that stand in for an application's data sources. Each has the class of the original where that can
 * be extended, so that it is injected as before, and only its connections come from elsewhere.
 */
final class DataSourceProxies {

    /** Chooses where the next connection comes from. */
    interface Connections {

        /** Returns null to let the original give it. */
        @Nullable
        DataSource choose() throws SQLException;
    }

    /** Marks such a proxy, so that it is not enlisted a second time. */
    public interface Enlisting {}

    private DataSourceProxies() {}

    /** Returns a proxy whose connections are those of the database, and which unwraps to it. */
    static DataSource of(DataSource original, NemconDataSource database) {
        return create(original, call -> switch (call.getMethod().getName()) {
            case "getConnection" -> connect(database, call);
            case "isWrapperFor" -> asksForNemcon(call) ? Boolean.TRUE : call.proceed();
            case "unwrap" -> asksForNemcon(call) ? database : unwrap(call);
            default -> call.proceed();
        });
    }

    /** Returns a proxy that asks for the source of each connection. */
    static DataSource routing(DataSource original, Connections connections) {
        return create(original, call -> switch (call.getMethod().getName()) {
            case "getConnection" -> {
                DataSource chosen = connections.choose();
                yield chosen == null ? call.proceed() : connect(chosen, call);
            }
            case "unwrap" -> unwrap(call);
            default -> call.proceed();
        });
    }

    private static DataSource create(DataSource original, MethodInterceptor calls) {
        ProxyFactory factory = new ProxyFactory(original);
        int modifiers = original.getClass().getModifiers();
        factory.setProxyTargetClass(!Modifier.isFinal(modifiers) && !Modifier.isPrivate(modifiers));
        factory.addInterface(Enlisting.class);
        factory.addAdvice(calls);
        factory.setOpaque(true); // or Spring Boot would look behind it
        return (DataSource) factory.getProxy();
    }

    /** A pool's own variants of the method, such as Druid's with a timeout, return its own type and can't be served. */
    private static Object connect(DataSource source, MethodInvocation call) throws SQLException {
        Object[] arguments = call.getArguments();
        return arguments.length == 2
                ? source.getConnection((String) arguments[0], (String) arguments[1])
                : source.getConnection();
    }

    private static boolean asksForNemcon(MethodInvocation call) {
        return call.getArguments()[0] == NemconDataSource.class;
    }

    private static @Nullable Object unwrap(MethodInvocation call) throws Throwable {
        Object proxy = ((ProxyMethodInvocation) call).getProxy();
        return ((Class<?>) call.getArguments()[0]).isInstance(proxy) ? proxy : call.proceed();
    }
}
