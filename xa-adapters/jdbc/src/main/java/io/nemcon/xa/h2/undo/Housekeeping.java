package io.nemcon.xa.h2.undo;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.h2.engine.SessionLocal;
import org.h2.index.Cursor;
import org.h2.result.Row;
import org.h2.table.Table;

/**
 * Removes what nobody needs any more: rows of branches that are over, and their images. Its queries run in the
 * database's system session, which needs no rights.
 */
final class Housekeeping {

    /** Age at which no session is left that could still vote. */
    private static final String LATE = "SINCE < CURRENT_TIMESTAMP - INTERVAL '1' HOUR";

    private static final String NEWEST = "SELECT MAX(SINCE) FROM ("
            + IntStream.rangeClosed(0, 2)
                    .mapToObj(shipped -> "(SELECT SINCE FROM NEMCON.BRANCH WHERE SHIPPED = " + shipped
                            + " ORDER BY SHIPPED DESC, PLACE DESC LIMIT 1)")
                    .collect(Collectors.joining(" UNION ALL "))
            + ")";

    private static final String ROWS_DUE =
            "SELECT TX, PLACE FROM NEMCON.BRANCH WHERE SHIPPED = 2 AND STATE IN ('R', 'O') AND " + LATE + " LIMIT ?";

    /**
     * Images that were kept long enough, and were shipped or have nobody to ship them. Looks at the first ones only, so
     * that it costs little while none is due. The last minute before the newest branch is kept at any age: a backup
     * from that time may lack branches beside those that it has.
     */
    private static final String IMAGES_DUE =
            "SELECT B.TX, B.PLACE FROM (SELECT TX, PLACE, SHIPPED, SINCE FROM NEMCON.BRANCH"
                    + " WHERE SHIPPED = ? ORDER BY SHIPPED, PLACE LIMIT ?) B, NEMCON.REDO R"
                    + " WHERE B.SINCE < DATEADD(MILLISECOND, -R.KEEP_MS, CURRENT_TIMESTAMP)"
                    + " AND (B.SHIPPED = 1 OR R.SHIPPING_UNTIL < EXTRACT(EPOCH FROM CURRENT_TIMESTAMP) * 1000 - R.KEEP_MS)"
                    + " AND B.SINCE < (" + NEWEST + ") - INTERVAL '1' MINUTE";

    private static final String RAISE_FLOOR = "UPDATE NEMCON.REDO SET FLOOR = GREATEST(FLOOR, ?)";

    /**
     * Committed branches without images, from ten minutes on: whoever lost the answer to a commit looks for it far
     * sooner.
     */
    private static final String ENDED =
            "SELECT GTRID, BQUAL, EXTRACT(EPOCH FROM (CURRENT_TIMESTAMP - SINCE)) * 1000, PLACE"
                    + " FROM NEMCON.BRANCH WHERE SHIPPED = 2 AND PLACE > ? AND STATE = 'C' AND SUBSTRING(GTRID FROM 1 FOR 8) = ?"
                    + " AND SINCE < CURRENT_TIMESTAMP - INTERVAL '10' MINUTE ORDER BY PLACE LIMIT ?";

    private final SessionLocal session;
    private final OpenDatabase database;
    private final Connection asDatabase;

    Housekeeping(SessionLocal session, OpenDatabase database) {
        this.session = session;
        this.database = database;
        this.asDatabase = session.getDatabase().getSystemSession().createConnection(false);
    }

    private record Due(long tx, long place) {}

    /** Returns the number of branches for which something was removed. */
    int clean(int max) throws SQLException {
        List<Due> rows = due(ROWS_DUE, max);
        BranchTable branches = new BranchTable(session);
        database.sweep(branches);
        rows.forEach(one -> remove(branches, one.tx));
        List<Due> images = due(IMAGES_DUE, 1, max);
        images.addAll(due(IMAGES_DUE, 0, max));
        if (!images.isEmpty()) {
            raiseFloor(images.stream()
                    .mapToLong(Due::place)
                    .max()
                    .orElse(0)); // before they are removed, so that nobody relies on them
            images.forEach(one -> removeImages(branches, one.tx));
        }
        session.commit(false);
        return rows.size() + images.size();
    }

    private static void remove(BranchTable branches, long tx) {
        Row row = branches.lock(tx, BranchUndo.TIMEOUT_MS);
        if (row != null) {
            branches.remove(row);
        }
    }

    private void removeImages(BranchTable branches, long tx) {
        for (GuardedTable table : database.tables(session)) {
            List<Row> images = new ArrayList<>();
            for (Cursor each = table.imagesOf(session, tx); each.next(); ) {
                images.add(each.get());
            }
            table.images.lock(session, Table.WRITE_LOCK);
            images.forEach(image -> table.images.removeRow(session, image));
        }
        Row row = branches.lock(tx, BranchUndo.TIMEOUT_MS);
        if (row != null) {
            branches.markWithoutImages(row);
        }
    }

    private List<Due> due(String query, int... parameters) throws SQLException {
        List<Due> due = new ArrayList<>();
        try (PreparedStatement select = asDatabase.prepareStatement(query)) {
            for (int i = 0; i < parameters.length; i++) {
                select.setInt(i + 1, parameters[i]);
            }
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    due.add(new Due(rows.getLong(1), rows.getLong(2)));
                }
            }
        }
        return due;
    }

    private void raiseFloor(long place) throws SQLException {
        try (PreparedStatement update = asDatabase.prepareStatement(RAISE_FLOOR)) {
            update.setLong(1, place);
            update.executeUpdate();
        }
    }

    /** Returns committed branches without images, each as id, age in ms and place, with blanks between. */
    String[] ended(byte[] group, long behind, int max) throws SQLException {
        List<String> ended = new ArrayList<>();
        try (PreparedStatement select = asDatabase.prepareStatement(ENDED)) {
            select.setLong(1, behind);
            select.setBytes(2, group);
            select.setInt(3, max);
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    ended.add(BranchKey.of(rows.getBytes(1), rows.getBytes(2)) + " " + rows.getLong(3) + " "
                            + rows.getLong(4));
                }
            }
        }
        return ended.toArray(String[]::new);
    }

    /** Removes the rows of those branches that are committed or undone, and returns their number. */
    int forget(List<BranchKey> keys) {
        BranchTable branches = new BranchTable(session);
        int forgotten = 0;
        for (BranchKey key : keys) {
            Row row = branches.find(key);
            if (row != null && database.undecided(key) == null) {
                remove(branches, BranchTable.txOf(row));
                forgotten++;
            }
        }
        session.commit(false);
        return forgotten;
    }
}
