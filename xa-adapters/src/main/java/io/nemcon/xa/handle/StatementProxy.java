package io.nemcon.xa.handle;

import java.lang.reflect.Method;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/** A statement of a handle: plain, prepared or callable. */
final class StatementProxy extends HandleProxy<Statement> {

    /** The SQL that runs if a call has none: what was prepared, or a batch. */
    private SqlText kept;

    /** @param preparedSql the SQL that was prepared; null for a plain statement */
    StatementProxy(EnlistedConnection handle, Statement target, @Nullable String preparedSql) {
        super(handle, target);
        this.kept = preparedSql == null ? SqlText.NONE : PreparedTexts.of(preparedSql);
    }

    @Override
    @Nullable
    Object answer(Object proxy, Method method, Object[] args) throws SQLException {
        switch (method.getName()) {
            case "executeQuery", "execute" -> {
                return execute(proxy, method, args, text(args));
            }
            case "executeUpdate", "executeLargeUpdate", "executeBatch", "executeLargeBatch" -> {
                return execute(proxy, method, args, text(args).thatWrites());
            }
            case "getConnection" -> {
                handle.requireUsable();
                return handle;
            }
            case "close" -> {
                handle.forget(target);
                return pass(method, args);
            }
            case "cancel" -> {
                return pass(method, args);
            }
            case "isClosed" -> {
                return handle.isClosed() || target.isClosed();
            }
            case "addBatch" -> addToBatch(args);
            default -> {}
        }
        handle.requireUsable();
        return wrapped((Statement) proxy, pass(method, args));
    }

    private @Nullable Object execute(Object proxy, Method method, Object[] args, SqlText text) throws SQLException {
        handle.requireUsable();
        if (args.length > 0) {
            handle.gate().requireAllowed(text.sql());
        }
        return handle.gate().execute(target, text, () -> wrapped((Statement) proxy, pass(method, args)));
    }

    private void addToBatch(Object[] args) throws SQLException {
        if (args.length > 0) {
            SqlText added = text(args);
            handle.gate().requireAllowed(added.sql());
            kept = kept.mayEnd() ? kept : added;
        }
    }

    /** The SQL passed to the call, or else {@link #kept}. */
    private SqlText text(Object[] args) {
        return args.length > 0 ? SqlText.of((String) args[0]) : kept;
    }
}
