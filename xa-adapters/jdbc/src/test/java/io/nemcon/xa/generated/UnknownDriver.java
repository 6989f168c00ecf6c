package io.nemcon.xa.generated;

import java.lang.reflect.Method;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;

/**
 * Presents H2 as a product that has no adapter. As in SQL Server with {@code XACT_ABORT}, a violated constraint rolls
 * back the whole transaction, the error does not say so, and the next statement begins a new transaction.
 */
public final class UnknownDriver extends WrappingDriver {
    static final WrappingDriver INSTANCE = registered(new UnknownDriver());

    @Override
    String prefix() {
        return "jdbc:acme:";
    }

    @Override
    Object call(Object wrapper, Object real, Method method, Object[] arguments) throws Throwable {
        try {
            return switch (method.getName()) {
                case "getDatabaseProductName", "getDriverName" -> "Acme SQL";
                case "getURL" -> url(((DatabaseMetaData) real).getURL());
                case "releaseSavepoint" -> throw new SQLFeatureNotSupportedException("releaseSavepoint");
                case "isWrapperFor" -> ((Class<?>) arguments[0]).isInstance(wrapper);
                case "unwrap" -> unwrap(wrapper, (Class<?>) arguments[0]);
                default -> super.call(wrapper, real, method, arguments);
            };
        } catch (SQLException e) {
            if (real instanceof Statement statement
                    && String.valueOf(e.getSQLState()).startsWith("23")) {
                statement.getConnection().rollback();
            }
            throw e;
        }
    }

    private static Object unwrap(Object wrapper, Class<?> type) throws SQLException {
        if (!type.isInstance(wrapper)) {
            throw new SQLException("not a wrapper for " + type);
        }
        return wrapper;
    }
}
