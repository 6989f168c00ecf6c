package io.nemcon.xa.h2.undo;

import java.util.Arrays;
import org.h2.constraint.ConstraintReferential;
import org.h2.engine.SessionLocal;
import org.h2.index.Cursor;
import org.h2.index.Index;
import org.h2.result.Row;
import org.h2.table.Column;
import org.h2.table.IndexColumn;
import org.h2.value.Value;
import org.h2.value.ValueNull;
import org.jspecify.annotations.Nullable;

/** A foreign key between two tables, of which at least one is guarded. */
final class ForeignKey {

    final String name;
    final org.h2.table.Table child;
    final org.h2.table.Table parent;

    /** Guards of the parent's key; null if the parent is not guarded. */
    final @Nullable HeldKeys guards;

    private final Index childIndex;
    private final Index parentIndex;

    /** Column ids of the child, in the order of the parent's key. */
    private final int[] childColumns;

    private final int[] parentColumns;

    ForeignKey(ConstraintReferential constraint, @Nullable HeldKeys guards) {
        this.name = constraint.getName();
        this.child = constraint.getTable();
        this.parent = constraint.getRefTable();
        this.guards = guards;
        this.childIndex = constraint.getIndex();
        this.parentIndex = constraint.getReferencedConstraint().getIndex();
        this.parentColumns = KeyIndex.columnsOf(parentIndex);
        int[] referred = ids(constraint.getRefColumns());
        int[] referring = ids(constraint.getColumns());
        this.childColumns = Arrays.stream(parentColumns)
                .map(column ->
                        referring[Arrays.stream(referred).boxed().toList().indexOf(column)])
                .toArray();
    }

    private static int[] ids(IndexColumn[] columns) {
        return Arrays.stream(columns)
                .map(one -> one.column)
                .mapToInt(Column::getColumnId)
                .toArray();
    }

    /** Returns the parent's key that this child refers to; null if it refers to none. */
    Value @Nullable [] referred(Value[] childRow) {
        return part(childRow, childColumns);
    }

    /** Returns the key by which children refer to this parent; null if none can. */
    Value @Nullable [] referable(Value[] parentRow) {
        return part(parentRow, parentColumns);
    }

    private static Value @Nullable [] part(Value[] row, int[] columns) {
        Value[] part = new Value[columns.length];
        for (int i = 0; i < part.length; i++) {
            part[i] = row[columns[i]];
            if (ValueNull.INSTANCE.equals(part[i])) {
                return null;
            }
        }
        return part;
    }

    boolean hasParent(SessionLocal session, Value[] key) {
        return exists(session, parent, parentIndex, parentColumns, key);
    }

    boolean hasChild(SessionLocal session, Value[] key) {
        return exists(session, child, childIndex, childColumns, key);
    }

    private static boolean exists(
            SessionLocal session, org.h2.table.Table table, Index index, int[] columns, Value[] key) {
        Row wanted = table.getTemplateRow();
        for (int i = 0; i < key.length; i++) {
            wanted.setValue(columns[i], table.getColumn(columns[i]).convert(session, key[i]));
        }
        Cursor found = index.find(session, wanted, wanted, false);
        while (found.next()) {
            Row row = found.get();
            boolean same = true;
            for (int column : columns) {
                same &= table.compareValues(session, row.getValue(column), wanted.getValue(column)) == 0;
            }
            if (same) {
                return true;
            }
        }
        return false;
    }
}
