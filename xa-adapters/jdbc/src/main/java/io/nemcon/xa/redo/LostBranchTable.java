package io.nemcon.xa.redo;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The table in which a replay records the branches that the database has lost. Unlike commit markers, its rows are
 * never purged, so a skipped branch stays missing until it is replayed. The first replay creates the table, because a
 * restored database may have the undo log of any release. Not thread-safe.
 */
final class LostBranchTable {

    /** The SQL states that report an unknown table. */
    private static final Set<String> NO_SUCH_TABLE = Set.of("42P01", "42S02", "42S03");

    private static final int ROWS_PER_STATEMENT = 1_000;

    private final Connection connection;
    private final RedoDialect dialect;
    private final String name;

    /**
     * What is recorded about a lost branch.
     *
     * @param searchComplete whether all other branches that the database had lost were recorded with it
     */
    record Entry(boolean replayed, boolean searchComplete) {}

    LostBranchTable(Connection connection, RedoDialect dialect) {
        this.connection = connection;
        this.dialect = dialect;
        this.name = dialect.undoLogTableName("redo_lost");
    }

    /** The connection must be in auto-commit mode. */
    boolean exists() throws SQLException {
        try {
            execute("select 1 from " + name + " where 1 = 0");
            return true;
        } catch (SQLException e) {
            if (NO_SUCH_TABLE.contains(String.valueOf(e.getSQLState()))) {
                return false;
            }
            throw e;
        }
    }

    void create() throws SQLException {
        try {
            execute("create table " + name + " (branch varchar(100) not null primary key,"
                    + " replayed boolean not null, search_complete boolean not null)");
        } catch (SQLException e) {
            throw new SQLException(
                    "could not create the table " + name + ", which records the lost transactions; connect as the"
                            + " user who ran 'nemcon undo install': " + e.getMessage(),
                    e.getSQLState(),
                    e);
        }
        Queries.executeEach(connection, dialect.afterCreateTableSql(name));
    }

    Map<BranchId, Entry> find(List<BranchId> branches) throws SQLException {
        Map<BranchId, Entry> entries = new HashMap<>();
        String query = "select branch, replayed, search_complete from " + name + where(branches);
        Queries.forEach(connection, query, row -> {
            BranchId branch = Objects.requireNonNull(BranchId.parse(row.getString(1)));
            entries.put(branch, new Entry(row.getBoolean(2), row.getBoolean(3)));
        });
        return entries;
    }

    /** Records these branches as missing, in the connection's open transaction. */
    void markMissing(List<BranchId> branches, boolean searchComplete) throws SQLException {
        for (int from = 0; from < branches.size(); from += ROWS_PER_STATEMENT) {
            List<BranchId> batch = branches.subList(from, Math.min(branches.size(), from + ROWS_PER_STATEMENT));
            execute("delete from " + name + where(batch));
            execute("insert into " + name + " (branch, replayed, search_complete) values "
                    + batch.stream()
                            .map(branch -> "('" + branch + "', false, " + searchComplete + ")")
                            .collect(Collectors.joining(", ")));
        }
    }

    /** Records these branches as replayed, in the transaction that replays them. */
    void markReplayed(List<BranchId> branches) throws SQLException {
        if (!branches.isEmpty()) {
            execute("update " + name + " set replayed = true" + where(branches));
        }
    }

    private static String where(List<BranchId> branches) {
        return branches.stream()
                .map(BranchId::toString)
                .collect(Collectors.joining("', '", " where branch in ('", "')"));
    }

    private void execute(String sql) throws SQLException {
        Queries.execute(connection, sql);
    }
}
