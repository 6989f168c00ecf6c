package io.nemcon.xa.handle;

import java.lang.reflect.Method;
import java.sql.CallableStatement;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/** Adds the methods of a callable statement, which only set and read parameters, to a prepared one. */
final class CallableProxy extends HandleProxy<CallableStatement> {

    private final EnlistedPreparedStatement prepared;

    CallableProxy(EnlistedConnection handle, CallableStatement target, EnlistedPreparedStatement prepared) {
        super(handle, target);
        this.prepared = prepared;
    }

    @Override
    @Nullable
    Object answer(Object proxy, Method method, Object[] args) throws SQLException {
        if (method.getDeclaringClass() != CallableStatement.class) {
            return call(prepared, method, args);
        }
        handle.requireUsable();
        return EnlistedResultSet.wrap(handle, (Statement) proxy, call(target, method, args));
    }
}
