package io.nemcon.xa.h2.undo;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.h2.engine.Database;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.jdbc.JdbcResultSet;
import org.h2.tools.TriggerAdapter;
import org.h2.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * The trigger after each changed row of a guarded table. It keeps other sessions off what an undecided branch holds,
 * and captures the changes of branches.
 *
 * <p>When it fires, H2 has locked the row, and its unique indexes have accepted the new one. So the previous holder of
 * the row or the value has committed, and its guards are known here.
 */
public final class GuardTrigger extends TriggerAdapter {

    private volatile @Nullable GuardedTable table;
    private volatile @Nullable Database database;

    /** Called by H2. */
    public GuardTrigger() {}

    @Override
    public void fire(Connection connection, @Nullable ResultSet old, @Nullable ResultSet now) throws SQLException {
        SessionLocal session = (SessionLocal) ((JdbcConnection) connection).getSession();
        OpenDatabase open = OpenDatabase.of(session);
        GuardedTable known = table;
        if (known == null || !known.isOf(session.getDatabase().getModificationMetaId())) {
            known = open.table(session, triggerName);
            table = known;
        }
        if (known == null) {
            open.requireNoBranch(session, triggerName);
            return;
        }
        open.changed(session, known, old == null ? null : values(old), now == null ? null : values(now));
    }

    /** Returns the values as H2 has them, and not as Java objects, so that nothing is lost in conversion. */
    static Value[] values(ResultSet row) {
        return ((JdbcResultSet) row).getResult().currentRow();
    }

    @Override
    public void init(
            Connection connection, String schemaName, String triggerName, String tableName, boolean before, int type)
            throws SQLException {
        super.init(connection, schemaName, triggerName, tableName, before, type);
        Database of = OpenDatabase.session(connection).getDatabase();
        database = of;
        OpenDatabase.forgetCatalog(of);
    }

    @Override
    public void remove() {
        Database of = database;
        if (of != null) {
            OpenDatabase.forgetCatalog(of);
        }
    }

    /** Called when the database closes. */
    @Override
    public void close() {
        OpenDatabase.forgetClosed();
    }
}
