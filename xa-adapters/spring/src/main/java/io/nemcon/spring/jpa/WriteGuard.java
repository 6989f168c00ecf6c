package io.nemcon.spring.jpa;

import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.Risks;
import io.nemcon.xa.spi.BranchHandle;
import io.nemcon.xa.text.SqlDialect;
import io.nemcon.xa.text.SqlText;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.sql.Statement;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;

/**
 * Refuses the writes of a persistence unit on a connection that is not part of the thread's transaction. They would
 * survive a rollback, or never be committed. A statement whose text shows a change is not sent, and queries run in a
 * {@link ReadOnlyTransaction}. Thread-safe.
 */
final class WriteGuard {

    private static final Logger LOG = LoggerFactory.getLogger(WriteGuard.class);

    /** The first words of the statements that a query may begin with. Some dialects run an INSERT as a query. */
    private static final Set<String> QUERIES = Set.of("select", "with", "values", "show", "table", "explain");

    /** The SQL state of a write in a read-only transaction. */
    private static final String READ_ONLY = "25006";

    private final String unit;
    private final RiskRegistry risks;

    WriteGuard(String unit, Risks risks) {
        this.risks = RiskRegistry.of(risks);
        this.unit = unit;
    }

    /** @param refusal the message for a write, with cause and remedy */
    Connection around(Connection connection, String refusal) {
        Guarded guarded = new Guarded(connection, new ReadOnlyTransaction(connection), refusal);
        return (Connection) proxy(Connection.class, new Calls(guarded, connection, ""));
    }

    static boolean isGuarded(Connection connection) {
        return guardedBy(connection) != null;
    }

    /** Ends the guard, and returns the connection that it was around. Returns the same one if it has no guard. */
    static Connection remove(Connection connection) {
        Guarded guarded = guardedBy(connection);
        return guarded == null ? connection : guarded.release();
    }

    private static @Nullable Guarded guardedBy(Connection connection) {
        return Proxy.isProxyClass(connection.getClass())
                        && Proxy.getInvocationHandler(connection) instanceof Calls calls
                ? calls.guarded
                : null;
    }

    private static Object proxy(Class<?> type, Calls calls) {
        return Proxy.newProxyInstance(WriteGuard.class.getClassLoader(), new Class<?>[] {type}, calls);
    }

    private void requireOnlyReading(Guarded guarded, String method, String sql) throws SQLException {
        SqlText text = SqlDialect.of(guarded.connection()).read(sql, guarded.connection());
        boolean isQuery = (method.equals("executeQuery") || method.equals("execute"))
                && QUERIES.contains(text.firstWord())
                && !text.changesRows();
        if (!isQuery) {
            throw new SQLNonTransientException(guarded.refusal(), "25000");
        }
        if (!guarded.transaction().begin()) {
            risks.notChecked(
                    RiskKind.CONNECTION_OUTSIDE_TRANSACTION,
                    unit,
                    "the database of the persistence unit '" + unit
                            + "' has no read-only transactions, so a query that writes"
                            + " through a function would commit by itself. " + guarded.refusal());
        }
    }

    private record Guarded(Connection connection, ReadOnlyTransaction transaction, String refusal) {

        /** A connection whose mode cannot be restored must not serve anybody else. */
        Connection release() {
            try {
                transaction.end();
            } catch (SQLException broken) {
                try {
                    connection.abort(Runnable::run);
                } catch (SQLException alsoBroken) {
                    broken.addSuppressed(alsoBroken);
                }
                LOG.debug("a read-only transaction could not be ended, so its connection is closed", broken);
            }
            return connection;
        }
    }

    /** The calls of the connection, or of one of its statements. */
    private final class Calls implements InvocationHandler {
        private final Guarded guarded;
        private final Object target;

        /** Empty unless the target is a prepared statement. */
        private final String sql;

        Calls(Guarded guarded, Object target, String sql) {
            this.guarded = guarded;
            this.target = target;
            this.sql = sql;
        }

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given) throws Throwable {
            Object[] arguments = given == null ? new Object[0] : given;
            String name = method.getName();
            if (name.equals("equals")) {
                return proxy == arguments[0];
            }
            if (name.equals("close") && target instanceof Connection) {
                guarded.release();
            }
            String text = arguments.length > 0 && arguments[0] instanceof String first ? first : sql;
            boolean isOutside =
                    name.startsWith("execute") && !guarded.connection().isWrapperFor(BranchHandle.class);
            if (isOutside) {
                requireOnlyReading(guarded, name, text);
            }
            Object result;
            try {
                result = AopUtils.invokeJoinpointUsingReflection(target, method, arguments);
            } catch (SQLException failed) {
                throw isOutside && READ_ONLY.equals(failed.getSQLState())
                        ? new SQLNonTransientException(guarded.refusal(), "25000", failed)
                        : failed;
            }
            return result instanceof Statement && Statement.class.isAssignableFrom(method.getReturnType())
                    ? proxy(method.getReturnType(), new Calls(guarded, result, text))
                    : result;
        }
    }
}
