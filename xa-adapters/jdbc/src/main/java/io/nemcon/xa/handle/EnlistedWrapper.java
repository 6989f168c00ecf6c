package io.nemcon.xa.handle;

import java.sql.SQLException;
import java.sql.Wrapper;

/** Base of the statements and result sets of a handle, which stand for the driver's while the handle is usable. */
abstract class EnlistedWrapper<T extends Wrapper> implements Wrapper {

    final EnlistedConnection handle;
    final T target;

    EnlistedWrapper(EnlistedConnection handle, T target) {
        this.handle = handle;
        this.target = target;
    }

    @Override
    public final boolean isWrapperFor(Class<?> type) throws SQLException {
        return type.isInstance(this) || target.isWrapperFor(type);
    }

    @Override
    public final <W> W unwrap(Class<W> type) throws SQLException {
        return type.isInstance(this) ? type.cast(this) : handle.exposed(target.unwrap(type));
    }

    @Override
    public final String toString() {
        return target.toString();
    }
}
