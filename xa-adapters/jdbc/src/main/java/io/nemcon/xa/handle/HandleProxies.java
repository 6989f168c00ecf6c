package io.nemcon.xa.handle;

import io.nemcon.xa.text.SqlText;
import java.lang.reflect.Proxy;
import java.sql.CallableStatement;
import java.sql.DatabaseMetaData;

/**
 * Creates the callable statements and the metadata that the application sees, as dynamic proxies. Other statements and
 * result sets are classes, because applications call them so often that reflection would show.
 */
final class HandleProxies {

    private HandleProxies() {}

    static CallableStatement callable(EnlistedConnection handle, CallableStatement target, SqlText text) {
        EnlistedPreparedStatement prepared = new EnlistedPreparedStatement(handle, target, text);
        CallableStatement callable = wrap(CallableStatement.class, new CallableProxy(handle, target, prepared));
        prepared.standBehind(callable);
        return callable;
    }

    static DatabaseMetaData metaData(EnlistedConnection handle, DatabaseMetaData target) {
        return wrap(DatabaseMetaData.class, new MetaDataProxy(handle, target));
    }

    private static <T> T wrap(Class<T> type, HandleProxy<?> handler) {
        return type.cast(Proxy.newProxyInstance(HandleProxies.class.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
