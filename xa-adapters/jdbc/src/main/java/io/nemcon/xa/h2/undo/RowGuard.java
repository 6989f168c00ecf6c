package io.nemcon.xa.h2.undo;

import java.sql.SQLException;
import java.util.Arrays;
import java.util.function.Supplier;
import org.h2.engine.SessionLocal;
import org.h2.value.DataType;
import org.h2.value.TypeInfo;
import org.h2.value.Value;
import org.h2.value.ValueVarchar;
import org.jspecify.annotations.Nullable;

/**
 * Protects the rows of undecided branches. For each row change it takes guards for the session's own branch, and waits
 * for other branches that hold conflicting guards. It takes its guard before it checks for others, so that of two
 * concurrent branches at least one sees the other.
 *
 * @param ownBranch the session's branch, or null if the session is not part of a global transaction
 */
record RowGuard(
        SessionLocal session, GuardedTable table, @Nullable OpenBranch ownBranch, boolean checksConflicts) {

    private static final long POLL_INTERVAL_MS = 5;

    /** Creates an instance for a row change in progress, which waits for conflicting branches. */
    RowGuard(SessionLocal session, GuardedTable table, @Nullable OpenBranch ownBranch) {
        this(session, table, ownBranch, true);
    }

    /**
     * Creates an instance that restores the guards for changes made before the database was opened. No other branch can
     * hold those rows, so it never waits.
     */
    static RowGuard forRecoveredBranch(SessionLocal session, GuardedTable table, OpenBranch branch) {
        return new RowGuard(session, table, branch, false);
    }

    void onRowChanged(Value @Nullable [] oldRow, Value @Nullable [] newRow) throws SQLException {
        boolean primary = true;
        for (UniqueKeyIndex key : table.uniqueKeys) {
            Value[] before = oldRow == null ? null : key.valueOfRow(oldRow);
            Value[] after = newRow == null ? null : key.valueOfRow(newRow);
            if (isSameKey(before, after)) {
                if (primary && after != null) {
                    acquireGuard(key, after, KeyValueGuards.ROW_WRITTEN, KeyValueGuards.ROW_WRITTEN);
                }
            } else {
                if (before != null) {
                    acquireGuard(
                            key,
                            before,
                            KeyValueGuards.VALUE_REMOVED,
                            (primary ? KeyValueGuards.ROW_WRITTEN : 0) | KeyValueGuards.PARENT_NEEDED_BY_UNDO);
                }
                if (after != null) {
                    acquireGuard(
                            key,
                            after,
                            KeyValueGuards.VALUE_ADDED | (primary ? KeyValueGuards.ROW_WRITTEN : 0),
                            KeyValueGuards.VALUE_REMOVED);
                }
            }
            primary = false;
        }
        for (ForeignKey parent : table.outgoingForeignKeys) {
            guardForeignKey(parent, oldRow, newRow);
        }
    }

    private static boolean isSameKey(Value @Nullable [] one, Value @Nullable [] other) {
        return one == null ? other == null : other != null && Arrays.equals(one, other);
    }

    private void acquireGuard(UniqueKeyIndex key, Value[] value, int modes, int conflictingModes) throws SQLException {
        if (ownBranch != null) {
            key.guards.acquire(value, ownBranch, modes);
        }
        awaitNoConflict(
                key.guards, value, conflictingModes, () -> "row " + key.describeValue(value) + " of " + table.name());
    }

    /** Waits until no other branch holds the row with this primary key. Takes no guard. */
    void awaitDecided(String[] keyValues) throws SQLException {
        UniqueKeyIndex key = table.uniqueKeys.get(0);
        if (keyValues.length != key.columnIds().length) {
            throw UndoErrors.invalidTransactionState("wrong number of values for the primary key of " + table.name()
                    + ": expected " + key.columnIds().length + ", got " + keyValues.length);
        }
        Value[] value = new Value[keyValues.length];
        for (int i = 0; i < keyValues.length; i++) {
            TypeInfo type = table.table.getColumn(key.columnIds()[i]).getType();
            if (DataType.isBinaryStringType(type.getValueType())) {
                throw UndoErrors.invalidTransactionState("can't wait for a row of " + table.name()
                        + " by its key, because the primary key is binary; instead UPDATE the row to its"
                        + " current values, which also waits and locks it");
            }
            value[i] = ValueVarchar.get(keyValues[i]).convertTo(type, session);
        }
        awaitNoConflict(
                key.guards,
                value,
                KeyValueGuards.ROW_WRITTEN,
                () -> "row " + key.describeValue(value) + " of " + table.name());
    }

    private void guardForeignKey(ForeignKey parent, Value @Nullable [] oldRow, Value @Nullable [] newRow)
            throws SQLException {
        KeyValueGuards guards = parent.parentKeyGuards;
        Value[] before = oldRow == null ? null : parent.keyOfChildRow(oldRow);
        Value[] after = newRow == null ? null : parent.keyOfChildRow(newRow);
        if (guards == null || isSameKey(before, after)) {
            return;
        }
        if (before != null && ownBranch != null) {
            guards.acquire(before, ownBranch, KeyValueGuards.PARENT_NEEDED_BY_UNDO);
        }
        if (after != null) {
            awaitNoConflict(
                    guards,
                    after,
                    KeyValueGuards.VALUE_ADDED,
                    () -> "the referenced row of " + parent.parent.getName());
        }
    }

    /**
     * Waits until no other branch holds a conflicting guard, for at most the session's lock timeout. Fails at once if
     * the other branch is being undone, because this session may hold a row lock that the undo needs.
     *
     * @param description of the guarded row, evaluated only if an error message is needed
     */
    private void awaitNoConflict(
            KeyValueGuards guards, Value[] value, int conflictingModes, Supplier<String> description)
            throws SQLException {
        OpenBranch holder = checksConflicts ? guards.findConflictingBranch(value, conflictingModes, ownBranch) : null;
        if (holder == null) {
            return;
        }
        long startNanos = System.nanoTime();
        long timeoutNanos = session.getLockTimeout() * 1_000_000L;
        while (holder != null) {
            if (holder.state() == OpenBranch.State.UNDOING || System.nanoTime() - startNanos >= timeoutNanos) {
                throw UndoErrors.rowHeldByBranch(description.get(), holder);
            }
            session.checkCanceled();
            try {
                holder.awaitFinishedOrUndoing(POLL_INTERVAL_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw UndoErrors.rowHeldByBranch(description.get(), holder);
            }
            holder = guards.findConflictingBranch(value, conflictingModes, ownBranch);
        }
    }
}
