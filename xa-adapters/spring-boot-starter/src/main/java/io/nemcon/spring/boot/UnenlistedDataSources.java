package io.nemcon.spring.boot;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.xa.handle.WatchedConnections;
import java.lang.reflect.Modifier;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;

/** Watches data sources with {@code enlist=false}, because a transaction's write through one survives its rollback. */
record UnenlistedDataSources(Nemcon nemcon) {
    /** Returns a pool without settings. */
    HikariDataSource newPool(String name) {
        list(name);
        return new HikariDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                return WatchedConnections.watch(super.getConnection(), name, nemcon.enlister());
            }

            @Override
            public void evictConnection(Connection connection) {
                super.evictConnection(WatchedConnections.unwatched(connection));
            }
        };
    }

    /** A bean of the application stays untouched unless risks are refused, because that is what its owner asked for. */
    DataSource watch(DataSource bean, String name) {
        list(name);
        int modifiers = bean.getClass().getModifiers();
        if (nemcon.risks().policy() != RiskPolicy.REFUSE) {
            RiskRegistry.of(nemcon.risks())
                    .notChecked(
                            RiskKind.CONNECTION_OUTSIDE_TRANSACTION,
                            name,
                            "the bean has enlist=false, and a transaction's writes through it are seen only with"
                                    + " nemcon.risks=refuse");
            return bean;
        }
        ProxyFactory factory = new ProxyFactory(bean);
        factory.setProxyTargetClass(!Modifier.isFinal(modifiers) && !Modifier.isPrivate(modifiers));
        factory.setOpaque(true);
        factory.addAdvice((MethodInterceptor) call -> {
            String method = call.getMethod().getName();
            if (method.equals("evictConnection") && call.getArguments()[0] instanceof Connection connection) {
                call.getArguments()[0] = WatchedConnections.unwatched(connection);
            }
            Object result = call.proceed();
            return method.equals("getConnection") && result instanceof Connection connection
                    ? DataSourceProxies.asInstanceOf(
                            call.getMethod().getReturnType(),
                            WatchedConnections.watch(connection, name, nemcon.enlister()))
                    : result;
        });
        return (DataSource) factory.getProxy();
    }

    /** Lists a wrapper or a router, which stays untouched, with a target that Nemcon has not seen. */
    void listUnwatchedWrapper(String name) {
        RiskRegistry.of(nemcon.risks())
                .notChecked(
                        RiskKind.CONNECTION_OUTSIDE_TRANSACTION,
                        name,
                        "the bean has enlist=false, and a transaction's writes through it are seen only if each data"
                                + " source behind it is a bean too. Declare them as beans with enlist=false");
    }

    private void list(String name) {
        RiskRegistry.of(nemcon.risks()).log().resourceOpened(name, "outside of transactions (enlist=false)");
    }
}
