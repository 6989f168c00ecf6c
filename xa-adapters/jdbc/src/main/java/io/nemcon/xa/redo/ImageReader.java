package io.nemcon.xa.redo;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.xa.redo.RedoDialect.ImageTable;
import io.nemcon.xa.redo.file.ChangedRow;
import io.nemcon.xa.redo.file.RedoFolder;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the changes of committed branches from their database. Uses one connection, in auto-commit mode. Not
 * thread-safe.
 */
final class ImageReader implements RedoFolder.Source<SQLException> {

    private final Connection connection;
    private final RedoDialect dialect;

    /** See {@link RedoDialect#setUpBehindPooler}. */
    private final @Nullable String localSetUp;

    ImageReader(Connection connection, RedoDialect dialect) throws SQLException {
        this.connection = connection;
        this.dialect = dialect;
        this.localSetUp = dialect.setUpBehindPooler(connection);
        if (localSetUp == null) {
            for (String statement : dialect.setUp()) {
                execute(statement);
            }
        }
    }

    /**
     * A committed branch whose changes were not copied yet.
     *
     * @param number its number in the database, by which its changes are found
     */
    record Committed(String number, BranchId id, long place, String application, long votedMs) {}

    /** A change of a branch. Its sequence number orders it among all changes. */
    record Change(String number, long sequence, ChangedRow row) {}

    /** Returns the first branches whose changes were not copied yet, in the order of their places. */
    List<Committed> committed(int max) throws SQLException {
        List<Committed> branches = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select tx, gtrid, bqual, place, application, "
                        + dialect.ms("since") + " from " + dialect.own("branch")
                        + " where shipped = 0 and state in ('C', 'O') order by shipped, place limit " + max)) {
            while (rows.next()) {
                BranchId id = BranchId.fromBytes(Gtrid.FORMAT_ID, rows.getBytes(2), rows.getBytes(3));
                if (id == null) {
                    throw new SQLException("branch " + rows.getString(1) + " in the table of captured branches has an"
                            + " id that is not a Nemcon branch id");
                }
                String application = rows.getString(5);
                branches.add(new Committed(
                        rows.getString(1),
                        id,
                        rows.getLong(4),
                        application == null ? "" : application,
                        rows.getLong(6)));
            }
        }
        return branches;
    }

    /** Returns changes of these branches, in the order in which they were made, from the one after {@code after} on. */
    List<Change> changes(List<Committed> branches, long after, int max) throws SQLException {
        if (localSetUp == null) {
            return read(branches, after, max);
        }
        connection.setAutoCommit(false);
        execute(localSetUp);
        List<Change> changes = read(branches, after, max); // after an exception the connection is closed
        connection.setAutoCommit(true);
        return changes;
    }

    private List<Change> read(List<Committed> branches, long after, int max) throws SQLException {
        List<Change> changes = new ArrayList<>();
        String ofThem =
                dialect.changedByOneOf(branches.stream().map(Committed::number).toList());
        for (ImageTable table : dialect.imageTables(connection)) {
            try (Statement statement = connection.createStatement();
                    ResultSet rows = statement.executeQuery("select tx, seq, op, " + String.join(", ", table.before())
                            + ", " + String.join(", ", table.after()) + " from " + table.image() + " where " + ofThem
                            + " and seq > " + after + " and op in ('I', 'U', 'D') order by seq limit " + max)) {
                while (rows.next()) {
                    changes.add(change(table, rows));
                }
            }
        }
        changes.sort(Comparator.comparingLong(Change::sequence));
        return changes.size() > max ? changes.subList(0, max) : changes;
    }

    private static Change change(ImageTable table, ResultSet row) throws SQLException {
        String kind = row.getString(3);
        int columns = table.before().size();
        return new Change(
                row.getString(1),
                row.getLong(2),
                new ChangedRow(
                        table.table(),
                        kind.startsWith("I") ? ChangedRow.values() : values(row, 4, columns),
                        kind.startsWith("D") ? ChangedRow.values() : values(row, 4 + columns, columns)));
    }

    private static List<@Nullable String> values(ResultSet row, int from, int count) throws SQLException {
        @Nullable String[] values = new @Nullable String[count];
        for (int i = 0; i < count; i++) {
            values[i] = row.getString(from + i);
        }
        return ChangedRow.values(values);
    }

    /** Runs each kind of statement that copying needs, for no rows. */
    void tryRights() throws SQLException {
        execute("update " + dialect.own("branch") + " set shipped = shipped where 1 = 0");
        execute("update " + dialect.own("redo") + " set keep_ms = keep_ms where 1 = 0");
        for (ImageTable table : dialect.imageTables(connection)) {
            execute("select tx from " + table.image() + " where 1 = 0");
        }
    }

    /** Marks branches as copied, once their changes are on disk elsewhere. */
    void markShipped(List<Committed> branches) throws SQLException {
        execute("update " + dialect.own("branch") + " set shipped = 1 where shipped = 0 and "
                + dialect.isOneOf(branches.stream().map(Committed::number).toList()));
    }

    /**
     * Announces that an agent copies changes. For this time clients leave it to the agent to report branches finished.
     *
     * @return when that time ends, by the database's clock
     */
    long announce(long forMs) throws SQLException {
        execute("update " + dialect.own("redo") + " set shipping_until = " + dialect.nowMs() + " + " + forMs);
        return Long.parseLong(ask("select shipping_until from " + dialect.own("redo")));
    }

    /** Withdraws the announcement, unless another agent has made one since. */
    void withdraw(long until) throws SQLException {
        execute("update " + dialect.own("redo") + " set shipping_until = " + dialect.nowMs()
                + " where shipping_until = " + until);
    }

    /** Sets how long changes are kept in the database. */
    void keepFor(long ms) throws SQLException {
        execute("update " + dialect.own("redo") + " set keep_ms = " + ms);
    }

    @Override
    public long nowMs() throws SQLException {
        return Long.parseLong(ask("select " + dialect.nowMs()));
    }

    @Override
    public String database() throws SQLException {
        return dialect.database().isEmpty() ? "" : ask(dialect.database());
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private String ask(String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            return row.next() ? String.valueOf(row.getString(1)) : "";
        }
    }
}
