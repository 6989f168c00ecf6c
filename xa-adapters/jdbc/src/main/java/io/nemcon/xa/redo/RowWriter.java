package io.nemcon.xa.redo;

import io.nemcon.xa.redo.TargetTable.Column;
import io.nemcon.xa.redo.TargetTable.UnfitTableException;
import io.nemcon.xa.redo.file.ChangedRow;
import io.nemcon.xa.redo.file.ChangedTable;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Puts changes of rows back. Each is made only if the row is, value by value, as the original change had found it.
 * Afterwards each row is compared with its new image. Works in the local transaction that is open on its connection.
 * Not thread-safe.
 */
final class RowWriter implements AutoCloseable {

    /** Most prepared statements kept open; each table needs several. */
    private static final int STATEMENTS_MAX = 500;

    private static final int CHECKS_MAX = 1_000_000;

    /** Number of rows, and of characters in them, from which on they are compared before their branch is complete. */
    private static final int UNCOMPARED_ROWS_MAX = 10_000;

    private static final long UNCOMPARED_CHARS_MAX = 16_000_000;

    /** Most rows that are remembered for differing from their new images. */
    private static final int INEXACT_MAX = 100;

    private final Connection connection;
    private final RedoDialect dialect;
    private final Map<ChangedTable, TargetTable> tables = new HashMap<>();
    private final Map<TargetTable, List<RowRule>> rules = new HashMap<>();

    /** Constraints to check after the branch's last change. */
    private final List<Check> checks = new ArrayList<>();

    /** The last change of each row that is not compared yet, by the row that it left, or else the one it deleted. */
    private final Map<Image, ChangedRow> uncompared = new LinkedHashMap<>();

    private long uncomparedChars;

    /** Rows of the current branch that differ from their new images. */
    private final List<Difference> inexact = new ArrayList<>();

    private final Map<String, PreparedStatement> statements = new HashMap<>();

    RowWriter(Connection connection, RedoDialect dialect) {
        this.connection = connection;
        this.dialect = dialect;
    }

    private record Image(TargetTable table, List<@Nullable String> values) {}

    private record Check(RowRule rule, List<@Nullable Object> parameters, String table, String key) {}

    /** Puts a change back. Returns null if that was done; otherwise the reason, and nothing was changed. */
    @Nullable
    Difference write(ChangedRow row) throws SQLException {
        TargetTable table;
        try {
            table = table(row.table());
        } catch (UnfitTableException unfit) {
            return new Difference(row.table().toString(), "", String.valueOf(unfit.getMessage()), List.of());
        }
        int done;
        if (row.isInsert()) {
            done = insert(table, row.after());
        } else if (row.isDelete()) {
            done = delete(table, row.before());
        } else {
            done = update(table, row);
        }
        if (done != 1) {
            return difference(table, row);
        }
        noteChecks(table, row);
        noteImage(table, row);
        return null;
    }

    private void noteImage(TargetTable table, ChangedRow row) throws SQLException {
        List<@Nullable String> values = row.isDelete() ? row.before() : row.after();
        uncompared.remove(new Image(table, row.before()));
        uncompared.put(new Image(table, values), row);
        for (String value : values) {
            uncomparedChars += value == null ? 0 : value.length();
        }
        if (uncompared.size() >= UNCOMPARED_ROWS_MAX || uncomparedChars >= UNCOMPARED_CHARS_MAX) {
            compareImages();
        }
    }

    /** Checks that each written row equals its new image, and that each deleted row is gone. */
    private void compareImages() throws SQLException {
        for (Map.Entry<Image, ChangedRow> one : uncompared.entrySet()) {
            TargetTable table = one.getKey().table();
            ChangedRow row = one.getValue();
            if (inexact.size() < INEXACT_MAX && exists(table, one.getKey().values()) == row.isDelete()) {
                inexact.add(inexact(table, row, one.getKey().values()));
            }
        }
        uncompared.clear();
        uncomparedChars = 0;
    }

    private boolean exists(TargetTable table, List<@Nullable String> row) throws SQLException {
        List<@Nullable Object> values = new ArrayList<>();
        PreparedStatement statement = prepared("select 1 from " + table.name() + " where " + as(table, row, values));
        fill(statement, values);
        try (ResultSet found = statement.executeQuery()) {
            return found.next();
        }
    }

    private Difference inexact(TargetTable table, ChangedRow row, List<@Nullable String> image) throws SQLException {
        List<@Nullable String> now = read(table, image);
        String message = row.isDelete()
                ? "the row still exists after the replay deleted it"
                : now == null
                        ? "the row is missing after the replay wrote it"
                        : "a trigger, a rule or a column's type has altered the row that the replay wrote";
        return new Difference(
                row.table().toString(),
                key(table, row.table(), image),
                message,
                now == null ? List.of() : differing(row, image, now));
    }

    private void noteChecks(TargetTable table, ChangedRow row) throws SQLException {
        List<RowRule> known = rules.get(table);
        if (known == null) {
            known = new ArrayList<>(ForeignKeys.of(connection, table, row.table(), dialect));
            known.addAll(dialect.rules(connection, table));
            rules.put(table, known);
        }
        for (RowRule rule : known) {
            if (rule.isAbout(row)) {
                if (checks.size() >= CHECKS_MAX) {
                    throw new SQLException("the branch cannot be replayed, because it needs more than the limit of "
                            + CHECKS_MAX + " foreign key checks");
                }
                List<@Nullable String> of = rule.after() ? row.after() : row.before();
                List<@Nullable Object> parameters = new ArrayList<>();
                rule.parameters()
                        .forEach(at -> parameters.add(table.columns().get(at).parameter(of.get(at))));
                checks.add(new Check(rule, parameters, row.table().toString(), key(table, row.table(), of)));
            }
        }
    }

    /**
     * Checks the rows that were changed since the last call, and the constraints that they may violate. To be called
     * when all changes of a branch are made. Returns at most {@code max} differences.
     */
    List<Difference> broken(int max) throws SQLException {
        compareImages();
        List<Difference> broken = new ArrayList<>(inexact.subList(0, Math.min(max, inexact.size())));
        for (Check check : checks) {
            PreparedStatement statement = prepared(check.rule().sql());
            fill(statement, check.parameters());
            try (ResultSet found = statement.executeQuery()) {
                if (found.next() && broken.size() < max) {
                    broken.add(new Difference(
                            check.table(), check.key(), check.rule().message(), List.of()));
                }
            }
        }
        forgetChecks();
        return broken;
    }

    /** Drops the pending checks, for example because their changes were rolled back. */
    void forgetChecks() {
        checks.clear();
        uncompared.clear();
        uncomparedChars = 0;
        inexact.clear();
    }

    /** Returns the tables in which something was changed. */
    Set<TargetTable> touched() {
        return new LinkedHashSet<>(tables.values());
    }

    private TargetTable table(ChangedTable named) throws SQLException, UnfitTableException {
        TargetTable known = tables.get(named);
        if (known == null) {
            known = dialect.target(connection, named);
            tables.put(named, known);
        }
        return known;
    }

    /** Inserts a row, unless there is one with its key. */
    private int insert(TargetTable table, List<@Nullable String> after) throws SQLException {
        if (read(table, after) != null) {
            return 0;
        }
        List<String> names = new ArrayList<>();
        List<String> values = new ArrayList<>();
        List<@Nullable Object> parameters = new ArrayList<>();
        for (int i = 0; i < table.columns().size(); i++) {
            Column column = table.columns().get(i);
            names.add(column.name());
            values.add(column.value());
            parameters.add(column.parameter(after.get(i)));
        }
        return execute(
                "insert into " + table.name() + " (" + String.join(", ", names) + ")" + dialect.overriding()
                        + " values (" + String.join(", ", values) + ")",
                parameters);
    }

    private int delete(TargetTable table, List<@Nullable String> before) throws SQLException {
        List<@Nullable Object> values = new ArrayList<>();
        String where = as(table, before, values);
        return execute("delete from " + table.name() + " where " + where, values);
    }

    /** Assigns unchanged columns too: otherwise the server would give those with ON UPDATE a new value. */
    private int update(TargetTable table, ChangedRow row) throws SQLException {
        if (row.before().equals(row.after())) {
            return exists(table, row.before()) ? 1 : 0;
        }
        List<String> changes = new ArrayList<>();
        List<@Nullable Object> values = new ArrayList<>();
        for (int i = 0; i < table.columns().size(); i++) {
            Column column = table.columns().get(i);
            if (!column.fixed()) {
                changes.add(column.name() + " = " + column.value());
                values.add(column.parameter(row.after().get(i)));
            } else if (!Objects.equals(row.before().get(i), row.after().get(i))) {
                int gone = delete(table, row.before());
                return gone == 1 ? insert(table, row.after()) : gone;
            }
        }
        String where = as(table, row.before(), values);
        return execute("update " + table.name() + " set " + String.join(", ", changes) + " where " + where, values);
    }

    /** Returns the condition that a row has exactly these values, and adds its parameters. */
    private String as(TargetTable table, List<@Nullable String> row, List<@Nullable Object> parameters) {
        List<String> conditions = new ArrayList<>();
        conditions.add(keyed(table, row, parameters));
        for (int i = 0; i < table.columns().size(); i++) {
            conditions.add(dialect.isSame(table.columns().get(i).text()));
            parameters.add(row.get(i));
        }
        return String.join(" and ", conditions);
    }

    /** Returns the condition that a row has this one's key, and adds its parameters. */
    private static String keyed(TargetTable table, List<@Nullable String> row, List<@Nullable Object> parameters) {
        List<String> conditions = new ArrayList<>();
        for (int i = 0; i < table.columns().size(); i++) {
            Column column = table.columns().get(i);
            if (column.key()) {
                conditions.add(column.name() + " = " + column.value());
                parameters.add(column.parameter(row.get(i)));
            }
        }
        return String.join(" and ", conditions);
    }

    /** Returns the current row with this one's key; null if there is none. */
    private @Nullable List<@Nullable String> read(TargetTable table, List<@Nullable String> like) throws SQLException {
        List<@Nullable Object> values = new ArrayList<>();
        String where = keyed(table, like, values);
        PreparedStatement statement = prepared("select "
                + String.join(", ", table.columns().stream().map(Column::text).toList()) + " from " + table.name()
                + " where " + where);
        fill(statement, values);
        try (ResultSet found = statement.executeQuery()) {
            if (!found.next()) {
                return null;
            }
            @Nullable String[] row = new @Nullable String[table.columns().size()];
            for (int i = 0; i < row.length; i++) {
                row[i] = found.getString(i + 1);
            }
            return ChangedRow.values(row);
        }
    }

    private Difference difference(TargetTable table, ChangedRow row) throws SQLException {
        List<@Nullable String> wanted = row.isInsert() ? row.after() : row.before();
        List<@Nullable String> now = read(table, wanted);
        String key = key(table, row.table(), wanted);
        if (now == null) {
            return new Difference(row.table().toString(), key, "the row no longer exists", List.of());
        }
        if (row.isInsert()) {
            boolean same = now.equals(row.after());
            return new Difference(
                    row.table().toString(),
                    key,
                    same
                            ? "the row already exists, exactly as the transaction inserted it"
                            : "a different row with" + " this key already exists",
                    List.of());
        }
        String message = now.equals(row.after())
                ? "the row already has the values that the transaction wrote"
                : "the row has" + " been changed since";
        return new Difference(row.table().toString(), key, message, differing(row, row.before(), now));
    }

    private static List<Difference.Column> differing(
            ChangedRow row, List<@Nullable String> expected, List<@Nullable String> now) {
        List<Difference.Column> columns = new ArrayList<>();
        for (int i = 0; i < now.size(); i++) {
            if (!Objects.equals(now.get(i), expected.get(i))) {
                columns.add(new Difference.Column(
                        row.table().columns().get(i),
                        row.isInsert() ? null : row.before().get(i),
                        row.isDelete() ? null : row.after().get(i),
                        now.get(i)));
            }
        }
        return columns;
    }

    private static String key(TargetTable table, ChangedTable named, List<@Nullable String> row) {
        List<String> parts = new ArrayList<>();
        for (int i = 0; i < table.columns().size(); i++) {
            if (table.columns().get(i).key()) {
                parts.add(named.columns().get(i) + "=" + row.get(i));
            }
        }
        return String.join(", ", parts);
    }

    private int execute(String sql, List<@Nullable Object> values) throws SQLException {
        PreparedStatement statement = prepared(sql);
        fill(statement, values);
        return statement.executeUpdate();
    }

    private static void fill(PreparedStatement statement, List<@Nullable Object> values) throws SQLException {
        for (int i = 0; i < values.size(); i++) {
            if (values.get(i) instanceof byte[] bytes) {
                statement.setBytes(i + 1, bytes);
            } else {
                statement.setString(i + 1, (String) values.get(i));
            }
        }
    }

    private PreparedStatement prepared(String sql) throws SQLException {
        PreparedStatement known = statements.get(sql);
        if (known == null) {
            if (statements.size() >= STATEMENTS_MAX) {
                close();
            }
            known = connection.prepareStatement(sql);
            statements.put(sql, known);
        }
        return known;
    }

    @Override
    public void close() throws SQLException {
        for (PreparedStatement statement : statements.values()) {
            statement.close();
        }
        statements.clear();
    }
}
