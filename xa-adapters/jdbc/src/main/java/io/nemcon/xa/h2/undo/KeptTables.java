package io.nemcon.xa.h2.undo;

import java.sql.SQLException;
import java.util.Map;
import java.util.WeakHashMap;
import org.h2.engine.Database;
import org.h2.engine.SessionLocal;
import org.h2.message.DbException;
import org.h2.table.Table;

/**
 * Keeps tables that an undecided branch has written from being truncated, altered or dropped, since no trigger fires
 * for that. Does it by the lock that every writer has, in a session that outlives the branch's. Thread-safe.
 */
final class KeptTables {

    private final Database database;
    private final Map<Table, Keeper> keepers = new WeakHashMap<>();

    /**
     * A session that only holds one lock. H2 does not count it among the database's sessions, and does not wait for it
     * when the database closes.
     */
    private static final class Keeper {
        final SessionLocal session;
        int branches;

        Keeper(Database database) {
            session = new SessionLocal(database, database.getSystemSession().getUser(), -1);
            session.setLockTimeout(0);
        }
    }

    KeptTables(Database database) {
        this.database = database;
    }

    /**
     * To be called by a session that has written the table. Then the lock can fail only because somebody waits to alter
     * the table.
     */
    synchronized void keep(Table table) throws SQLException {
        Keeper keeper = keepers.computeIfAbsent(table, first -> new Keeper(database));
        if (keeper.branches == 0) {
            try {
                table.lock(keeper.session, Table.WRITE_LOCK);
            } catch (DbException e) {
                throw UndoErrors.tryAgain("another session is waiting to alter table " + table.getName());
            }
        }
        keeper.branches++;
    }

    synchronized void release(Table table) {
        Keeper keeper = keepers.get(table);
        if (keeper != null && --keeper.branches == 0) {
            keeper.session.rollback(); // releases its lock
        }
    }
}
