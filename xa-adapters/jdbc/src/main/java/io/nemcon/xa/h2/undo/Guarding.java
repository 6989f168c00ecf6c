package io.nemcon.xa.h2.undo;

import java.sql.SQLException;
import java.util.Arrays;
import org.h2.engine.SessionLocal;
import org.h2.value.DataType;
import org.h2.value.TypeInfo;
import org.h2.value.Value;
import org.h2.value.ValueVarchar;
import org.jspecify.annotations.Nullable;

/**
 * Guards the changes of rows: takes guards for the own branch, and waits for branches that hold what is changed. A
 * guard is taken first and the others are checked after that, so that of two branches at work at once, at least one
 * sees the other.
 */
final class Guarding {

    private static final long LOOK_MS = 5;

    private final SessionLocal session;
    private final GuardedTable table;

    /** Null if the session works for no branch. */
    private final @Nullable OpenBranch mine;

    private final boolean asks;

    private Guarding(SessionLocal session, GuardedTable table, @Nullable OpenBranch mine, boolean asks) {
        this.session = session;
        this.table = table;
        this.mine = mine;
        this.asks = asks;
    }

    /** For a row that is being changed now. */
    Guarding(SessionLocal session, GuardedTable table, @Nullable OpenBranch mine) {
        this(session, table, mine, true);
    }

    /**
     * For rows that were changed before the database was opened. Nobody else can hold them, so nothing is waited for.
     */
    static Guarding again(SessionLocal session, GuardedTable table, OpenBranch branch) {
        return new Guarding(session, table, branch, false);
    }

    void changed(Value @Nullable [] old, Value @Nullable [] now) throws SQLException {
        boolean primary = true;
        for (KeyIndex key : table.keys) {
            Value[] before = old == null ? null : key.of(old);
            Value[] after = now == null ? null : key.of(now);
            if (same(before, after)) {
                if (primary && after != null) {
                    take(key, after, HeldKeys.ROW, HeldKeys.ROW);
                }
            } else {
                if (before != null) {
                    take(key, before, HeldKeys.GONE, (primary ? HeldKeys.ROW : 0) | HeldKeys.NEEDED);
                }
                if (after != null) {
                    take(key, after, HeldKeys.MADE | (primary ? HeldKeys.ROW : 0), HeldKeys.GONE);
                }
            }
            primary = false;
        }
        for (ForeignKey parent : table.parents) {
            refer(parent, old, now);
        }
    }

    private static boolean same(Value @Nullable [] one, Value @Nullable [] other) {
        return one == null ? other == null : other != null && Arrays.equals(one, other);
    }

    private void take(KeyIndex key, Value[] value, int hold, int against) throws SQLException {
        if (mine != null) {
            key.guards.hold(value, mine, hold);
        }
        await(key.guards, value, against, () -> "row " + key.message(value) + " of " + table.name());
    }

    /** Waits until no other branch holds the row with this primary key. Takes no guard. */
    void awaitDecided(String[] row) throws SQLException {
        KeyIndex key = table.keys.get(0);
        if (row.length != key.columns().length) {
            throw UndoErrors.vote("wrong number of values for the primary key of " + table.name() + ": expected "
                    + key.columns().length + ", got " + row.length);
        }
        Value[] value = new Value[row.length];
        for (int i = 0; i < row.length; i++) {
            TypeInfo type = table.table.getColumn(key.columns()[i]).getType();
            if (DataType.isBinaryStringType(type.getValueType())) {
                throw UndoErrors.vote("can't wait for a row of " + table.name()
                        + " by its key, because the primary key is binary; instead UPDATE the row to its"
                        + " current values, which also waits and locks it");
            }
            value[i] = ValueVarchar.get(row[i]).convertTo(type, session);
        }
        await(key.guards, value, HeldKeys.ROW, () -> "row " + key.message(value) + " of " + table.name());
    }

    private void refer(ForeignKey parent, Value @Nullable [] old, Value @Nullable [] now) throws SQLException {
        HeldKeys guards = parent.guards;
        Value[] before = old == null ? null : parent.referred(old);
        Value[] after = now == null ? null : parent.referred(now);
        if (guards == null || same(before, after)) {
            return;
        }
        if (before != null && mine != null) {
            guards.hold(before, mine, HeldKeys.NEEDED);
        }
        if (after != null) {
            await(guards, after, HeldKeys.MADE, () -> "the referenced row of " + parent.parent.getName());
        }
    }

    /** Describes what is held; called only if that is needed. */
    private interface What {
        String message();
    }

    /**
     * Waits as long as H2 would for a lock. Gives up at once if the other branch is being undone, since this session
     * may hold what the undo needs.
     */
    private void await(HeldKeys guards, Value[] value, int how, What what) throws SQLException {
        OpenBranch by = asks ? guards.against(value, how, mine) : null;
        if (by == null) {
            return;
        }
        long start = System.nanoTime();
        long timeout = session.getLockTimeout() * 1_000_000L;
        while (by != null) {
            if (by.state() == OpenBranch.State.UNDOING || System.nanoTime() - start >= timeout) {
                throw UndoErrors.held(what.message(), by);
            }
            session.checkCanceled();
            try {
                by.awaitChange(LOOK_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw UndoErrors.held(what.message(), by);
            }
            by = guards.against(value, how, mine);
        }
    }
}
