package io.nemcon.xa.h2.undo;

import org.h2.engine.SessionLocal;
import org.h2.index.Cursor;
import org.h2.result.Row;
import org.h2.schema.Schema;
import org.h2.table.Table;
import org.h2.value.Value;
import org.h2.value.ValueBigint;
import org.h2.value.ValueChar;
import org.h2.value.ValueInteger;
import org.h2.value.ValueSmallint;
import org.h2.value.ValueVarbinary;
import org.h2.value.ValueVarchar;
import org.jspecify.annotations.Nullable;

/** The rows of branches in table NEMCON.BRANCH, read and written through H2's engine and not by SQL. */
final class BranchTable {

    static final char VOTED = 'V';
    static final char UNDOING = 'U';
    static final char COMMITTED = 'C';

    /** Committed in one phase: no group ever asks about it. */
    static final char COMMITTED_ALONE = 'O';

    static final char UNDONE = 'R';

    static final String UNDECIDED = "SELECT TX, GTRID, BQUAL, STATE, APPLICATION, EXTRACT(EPOCH FROM SINCE) * 1000"
            + " FROM NEMCON.BRANCH WHERE SHIPPED = -1";

    /** Values of column SHIPPED. The fourth is 1: images were shipped. */
    private static final short UNDECIDED_YET = -1;

    private static final short TO_SHIP = 0;
    private static final short NO_IMAGES = 2;

    private static final int TX = 0;
    private static final int GTRID = 1;
    private static final int BQUAL = 2;
    private static final int STATE = 3;
    private static final int APPLICATION = 4;
    private static final int SINCE = 5;
    private static final int PLACE = 6;
    private static final int SHIPPED = 7;
    private static final int IMAGES = 8;

    private final SessionLocal session;
    private final Table table;

    BranchTable(SessionLocal session) {
        this.session = session;
        this.table =
                schema(session).getTableOrView(session, session.getDatabase().sysIdentifier("BRANCH"));
    }

    /** Returns the table; null if there is none. */
    static @Nullable Table of(SessionLocal session) {
        Schema schema = GuardedTables.schema(session.getDatabase());
        return schema == null
                ? null
                : schema.findTableOrView(session, session.getDatabase().sysIdentifier("BRANCH"));
    }

    private static Schema schema(SessionLocal session) {
        return session.getDatabase().getSchema(session.getDatabase().sysIdentifier(GuardedTables.SCHEMA));
    }

    /** Returns a number that is higher than all before it. */
    static long nextNumber(SessionLocal session) {
        return schema(session)
                .getSequence(session.getDatabase().sysIdentifier("NUMBER"))
                .getNext(session)
                .getLong();
    }

    static OpenBranch.State stateOf(char state) {
        return switch (state) {
            case VOTED -> OpenBranch.State.VOTED;
            case UNDOING -> OpenBranch.State.UNDOING;
            default -> OpenBranch.State.OVER;
        };
    }

    /** Inserts the row of a branch. If there is one already, fails with H2's error for duplicate keys. */
    void insert(long tx, BranchKey key, char state, String application, long place, int images) {
        Value[] row = new Value[table.getColumns().length];
        row[TX] = ValueBigint.get(tx);
        row[GTRID] = ValueVarbinary.getNoCopy(key.gtrid());
        row[BQUAL] = ValueVarbinary.getNoCopy(key.bqual());
        row[STATE] = ValueChar.get(String.valueOf(state));
        row[APPLICATION] = ValueVarchar.get(application);
        row[SINCE] = table.getColumn(SINCE).convert(session, session.currentTimestamp());
        row[PLACE] = ValueBigint.get(place);
        row[IMAGES] = ValueInteger.get(images);
        row[SHIPPED] = shipped(state, row);
        table.lock(session, Table.WRITE_LOCK);
        table.addRow(session, table.createRow(row, Row.MEMORY_CALCULATE));
    }

    @Nullable
    Row find(BranchKey key) {
        Row wanted = table.getTemplateRow();
        wanted.setValue(GTRID, ValueVarbinary.getNoCopy(key.gtrid()));
        wanted.setValue(BQUAL, ValueVarbinary.getNoCopy(key.bqual()));
        Cursor found = schema(session)
                .getIndex(session.getDatabase().sysIdentifier("BRANCH_ID"))
                .find(session, wanted, wanted, false);
        return found.next() ? found.get() : null;
    }

    static long txOf(Row row) {
        return row.getValue(TX).getLong();
    }

    /** Returns the number of images that the branch had when it voted. */
    static int imagesOf(Row row) {
        return row.getValue(IMAGES).getInt();
    }

    static char stateOf(Row row) {
        return row.getValue(STATE).getString().charAt(0);
    }

    /** Locks a row until the transaction ends, and returns it as it is now; null if there is none. */
    @Nullable
    Row lock(long tx, int timeoutMs) {
        Row wanted = table.getTemplateRow();
        wanted.setKey(tx);
        table.lock(session, Table.WRITE_LOCK);
        return table.lockRow(session, wanted, timeoutMs);
    }

    private static Value shipped(char state, Value[] row) {
        return ValueSmallint.get(
                switch (state) {
                    case VOTED, UNDOING -> UNDECIDED_YET;
                    case COMMITTED, COMMITTED_ALONE -> row[IMAGES].getInt() == 0 ? NO_IMAGES : TO_SHIP;
                    default -> NO_IMAGES;
                });
    }

    void mark(Row row, char state) {
        Value[] next = row.getValueList().clone();
        next[STATE] = ValueChar.get(String.valueOf(state));
        next[SHIPPED] = shipped(state, next);
        update(row, next);
    }

    void markWithoutImages(Row row) {
        Value[] next = row.getValueList().clone();
        next[SHIPPED] = ValueSmallint.get(NO_IMAGES);
        update(row, next);
    }

    private void update(Row row, Value[] next) {
        table.updateRow(session, row, table.createRow(next, Row.MEMORY_CALCULATE));
    }

    void remove(Row row) {
        table.removeRow(session, row);
    }
}
