package io.nemcon.simulation.database;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.engine.UndoState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The data of branches in undo mode on a database's disk: a row for each, its images, and the guarded accounts. */
public final class UndoRows {

    /** An account before and after the branch. */
    record Image(long before, long after) {}

    /** A branch that has voted, or was undone before it could. */
    static final class Row {
        final BranchId branch;
        final Map<Integer, Image> images;
        UndoState state;

        Row(BranchId branch, Map<Integer, Image> images, UndoState state) {
            this.branch = branch;
            this.images = images;
            this.state = state;
        }

        boolean isOpen() {
            return state == UndoState.VOTED || state == UndoState.UNDOING;
        }

        /** Whether nobody else may write the accounts that it wrote. */
        boolean isGuarding() {
            return isOpen();
        }
    }

    private final Map<BranchId, Row> rows = new LinkedHashMap<>();
    private final Map<Integer, BranchId> guards = new HashMap<>();

    UndoRows copy() {
        UndoRows copy = new UndoRows();
        rows.values().forEach(row -> copy.rows.put(row.branch, new Row(row.branch, row.images, row.state)));
        copy.guards.putAll(guards);
        return copy;
    }

    UndoState stateOf(BranchId branch) {
        Row row = rows.get(branch);
        return row == null ? UndoState.ABSENT : row.state;
    }

    /** Whether others see the changes of this branch, and these may still be undone. */
    public boolean shows(BranchId branch) {
        Row row = rows.get(branch);
        return row != null && row.isOpen();
    }

    /** Whether nothing here keeps the branch from voting. */
    public boolean letsVote(BranchId branch) {
        return stateOf(branch) == UndoState.ABSENT;
    }

    @Nullable
    Row find(BranchId branch) {
        return rows.get(branch);
    }

    List<BranchId> open() {
        List<BranchId> open = new ArrayList<>();
        rows.values().stream().filter(Row::isOpen).forEach(row -> open.add(row.branch));
        return open;
    }

    /** Returns the undecided branch that has changed the account; null if there is none. */
    @Nullable
    BranchId guardOf(int account) {
        BranchId branch = guards.get(account);
        Row row = branch == null ? null : rows.get(branch);
        return row == null || !row.isGuarding() ? null : branch;
    }

    /** Returns the sum that undecided branches have added to these accounts. */
    long moved(int accounts) {
        long moved = 0;
        for (Row row : rows.values()) {
            for (Map.Entry<Integer, Image> changed : row.images.entrySet()) {
                if (row.isOpen() && changed.getKey() < accounts) {
                    moved += changed.getValue().after() - changed.getValue().before();
                }
            }
        }
        return moved;
    }

    int guards() {
        return guards.size();
    }

    void voted(BranchId branch, Map<Integer, Image> images, boolean decided) {
        rows.put(branch, new Row(branch, new TreeMap<>(images), decided ? UndoState.COMMITTED : UndoState.VOTED));
        if (!decided) {
            images.keySet().forEach(account -> guards.put(account, branch));
        }
    }

    /** Adds a row that keeps the branch from voting. */
    void plant(BranchId branch) {
        rows.put(branch, new Row(branch, Map.of(), UndoState.UNDONE));
    }

    /** Frees its accounts for everybody. */
    void unguard(Row row) {
        row.images.keySet().forEach(account -> guards.remove(account, row.branch));
    }
}
