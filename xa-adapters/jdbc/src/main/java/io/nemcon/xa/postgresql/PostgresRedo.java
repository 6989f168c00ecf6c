package io.nemcon.xa.postgresql;

import io.nemcon.xa.redo.ConstraintCheck;
import io.nemcon.xa.redo.RedoDialect;
import io.nemcon.xa.redo.TargetTable;
import io.nemcon.xa.redo.TargetTable.IncompatibleTableException;
import io.nemcon.xa.redo.file.ChangedTable;
import io.nemcon.xa.sql.Queries;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/**
 * The redo log in PostgreSQL. Each type has a text form that it can read again, once no setting of the session has an
 * influence on it.
 */
final class PostgresRedo implements RedoDialect {

    /** Matches columns by name where a restored dump has given them other numbers, like nemcon.known_columns. */
    private static final String COLUMNS = "select g.no, g.image_table, n.nspname, c.relname, a.attname, k.value"
            + " from nemcon.guarded_table g join pg_class c on c.oid = g.relation join pg_namespace n on n.oid = c.relnamespace"
            + " cross join lateral (select exists (select from pg_attribute r join jsonb_each_text(g.columns) o on o.value = r.attname"
            + " where r.attrelid = c.oid and r.attnum between 1 and o.key::int2 and g.columns -> r.attnum::text is null)"
            + " offset 0) d (renumbered) cross join jsonb_each_text(g.columns) k join pg_attribute a on a.attrelid = c.oid"
            + " and case when d.renumbered then a.attname = k.value else a.attnum = k.key::int2 end"
            + " where not a.attisdropped order by g.no, a.attnum";

    /** Columns of a table that can be written, with their types, including schemas. */
    private static final String TARGET = "select a.attname, format_type(a.atttypid, a.atttypmod),"
            + " coalesce(a.attnum = any (x.indkey::int2[]), false), a.attidentity = 'a'"
            + " from pg_attribute a left join pg_index x on x.indrelid = a.attrelid and x.indisprimary"
            + " where a.attrelid = to_regclass(?) and a.attnum > 0 and not a.attisdropped and a.attgenerated = ''";

    private static final String DEFERRABLE_KEYS = "select k.conname, array_agg(a.attname::text) from pg_constraint k"
            + " join pg_attribute a on a.attrelid = k.conrelid and a.attnum = any (k.conkey)"
            + " where k.conrelid = to_regclass(?) and k.condeferrable and k.contype in ('u', 'p') group by k.oid, k.conname";

    /**
     * Numeric columns of a table with the sequences that number them: one that the column owns, and one whose next
     * value is the default of the column or of its domain.
     */
    private static final String SEQUENCES = """
            select a.attname, s.seqrelid::regclass::text, s.seqincrement > 0, s.seqmin, s.seqmax
            from pg_attribute a join pg_type t on t.oid = a.atttypid and t.typcategory = 'N'
            left join pg_attrdef d on d.adrelid = a.attrelid and d.adnum = a.attnum
            join pg_sequence s on s.seqrelid in (
                to_regclass(pg_get_serial_sequence(a.attrelid::regclass::text, a.attname)),
                to_regclass(replace(substring(coalesce(pg_get_expr(d.adbin, d.adrelid), pg_get_expr(t.typdefaultbin, 0))
                    from '^[(]*nextval[(]''(.*)''::regclass[)]+(?:::[a-z]+)?$'), '''''', '''')))
            where a.attrelid = to_regclass(?) and a.attnum > 0 and not a.attisdropped""";

    /** Numbers from here on are never those of transactions, nor those that an undo log from another server gets. */
    private static final long NO_TRANSACTION = 3L << 61;

    @Override
    public List<String> sessionSetUpSql() {
        return List.of(
                "set search_path = pg_catalog; set timezone = 'UTC'; set datestyle = 'ISO, YMD'; set intervalstyle = 'postgres';"
                        + " set bytea_output = 'hex'; set extra_float_digits = 3; set lc_monetary = 'C'; set xmloption = 'content';"
                        + " set enable_seqscan = off; set jit = off"); // else it compiles each scan of a small table
    }

    /** A pooler gives its clients process ids of its own, and may not support named prepared statements. */
    @Override
    public @Nullable String poolerTransactionSetUpSql(Connection connection) throws SQLException {
        PGConnection driver = connection.unwrap(PGConnection.class);
        if (Queries.matches(connection, "select " + Pooler.PID, row -> row.getInt(1) == driver.getBackendPID())) {
            return null;
        }
        driver.setPrepareThreshold(0);
        return String.join(";", sessionSetUpSql()).replace("set ", "set local ");
    }

    @Override
    public String describeDatabaseSql() {
        return "select format('PostgreSQL %s, cluster %s, database ''%s''', current_setting('server_version_num')::int / 10000,"
                + " system_identifier, current_database()) from pg_control_system()";
    }

    /** Even if a superuser has created the table, the log's owner can write it, and all users of the schema can read it. */
    @Override
    public List<String> afterCreateTableSql(String tableName) {
        return List.of(
                "grant select on " + tableName + " to public",
                "select nemcon.give_to_owner() where current_setting('is_superuser')::boolean");
    }

    @Override
    public String nowMsSql() {
        return epochMsSql("clock_timestamp()");
    }

    @Override
    public String epochMsSql(String column) {
        return "(extract(epoch from " + column + ") * 1000)::bigint";
    }

    @Override
    public String branchFilterSql(List<String> numbers) {
        return "tx = any ('{" + String.join(",", numbers) + "}'::xid8[])";
    }

    @Override
    public List<ImageTable> imageTables(Connection connection) throws SQLException {
        List<ImageTable> tables = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(COLUMNS)) {
            boolean more = rows.next();
            while (more) {
                int number = rows.getInt(1);
                String image = "nemcon." + quoted(rows.getString(2));
                String schema = rows.getString(3);
                String name = rows.getString(4);
                List<String> columns = new ArrayList<>();
                List<String> before = new ArrayList<>();
                List<String> after = new ArrayList<>();
                do {
                    columns.add(rows.getString(5));
                    before.add(quoted("old_" + rows.getString(6)) + "::text");
                    after.add(quoted("new_" + rows.getString(6)) + "::text");
                    more = rows.next();
                } while (more && rows.getInt(1) == number);
                tables.add(new ImageTable(new ChangedTable(schema, name, columns), image, before, after));
            }
        }
        return tables;
    }

    @Override
    public String binaryLiteral(byte[] value) {
        return "'\\x" + HexFormat.of().formatHex(value) + "'::bytea";
    }

    /** Gives each branch a number that no transaction ever has, since many are put back in one local transaction. */
    @Override
    public String insertBranchSql() {
        return "insert into nemcon.branch (tx, state, ended, shipped, gtrid, bqual, place, application)"
                + " values ((nextval('nemcon.image_seq') + " + NO_TRANSACTION
                + ")::text::xid8, 'C', clock_timestamp(), 1, ?, ?, ?, ?)";
    }

    @Override
    public String commitBranchSql(byte[] gtrid, byte[] bqual) {
        return "select nemcon.mark_committed(array[" + binaryLiteral(gtrid) + "], array[" + binaryLiteral(bqual) + "])";
    }

    @Override
    public String selectShippedBranchSql(String gtrid, String bqual) {
        return "select 1 where nemcon.is_copied(" + gtrid + ", " + bqual + ")";
    }

    /**
     * Does not wait for the disk at each commit: after a crash the run is repeated, and the last commit forces them
     * all.
     */
    @Override
    public List<String> replayTransactionSetUpSql() {
        return List.of(
                "set local session_replication_role = replica; set local synchronous_commit = off; set constraints all deferred");
    }

    @Override
    public SQLException explainSetUpFailure(SQLException error) {
        return "42501".equals(error.getSQLState())
                ? new SQLException(
                        "this user may not switch off triggers and the actions of foreign keys, whose effects are among"
                                + " the recorded changes. Connect as a superuser, or have one run GRANT SET ON PARAMETER"
                                + " session_replication_role TO this user (PostgreSQL 15 or newer)",
                        error.getSQLState(),
                        error)
                : error;
    }

    @Override
    public TargetTable readTargetTable(Connection connection, ChangedTable table)
            throws SQLException, IncompatibleTableException {
        String name = quoted(table.schema()) + "." + quoted(table.name());
        Map<String, TargetTable.Column> columns = new HashMap<>();
        Queries.RowAction addColumn = row -> {
            String column = quoted(row.getString(1));
            String parameter = "cast(? as " + row.getString(2) + ")";
            columns.put(
                    row.getString(1),
                    new TargetTable.Column(
                            column, column + "::text", parameter, row.getBoolean(3), row.getBoolean(4), false));
        };
        Queries.forEach(connection, TARGET, addColumn, name);
        return TargetTable.of(table, name, columns);
    }

    /** Returns the deferrable keys: the server checks these by triggers, which are off here. */
    @Override
    public List<ConstraintCheck> extraConstraintChecks(Connection connection, TargetTable table) throws SQLException {
        return Queries.list(connection, DEFERRABLE_KEYS, key -> uniquenessCheck(table, key), table.name());
    }

    /** Returns the check for a row of {@link #DEFERRABLE_KEYS}. */
    private ConstraintCheck uniquenessCheck(TargetTable table, ResultSet key) throws SQLException {
        List<Integer> columns = new ArrayList<>();
        List<String> conditions = new ArrayList<>();
        for (Object name : (Object[]) key.getArray(2).getArray()) {
            int at = table.positionOf(quoted(String.valueOf(name)));
            if (at >= 0) {
                columns.add(at);
                conditions.add(table.columns().get(at).name() + " = "
                        + table.columns().get(at).parameterSql());
            }
        }
        return new ConstraintCheck(
                "another row has the same value for unique key " + key.getString(1),
                "select 1 from " + table.name() + " where " + String.join(" and ", conditions) + " having count(*) > 1",
                columns,
                columns,
                true);
    }

    @Override
    public List<String> advanceSequencesSql(Connection connection, Set<TargetTable> touched, long place)
            throws SQLException {
        List<String> statements = new ArrayList<>();
        for (TargetTable table : touched) {
            Queries.forEach(connection, SEQUENCES, row -> statements.add(advance(table, row)), table.name());
        }
        statements.add(
                "select setval('nemcon.image_seq', " + place + ") from nemcon.image_seq where last_value < " + place);
        return statements;
    }

    /** Returns the statement that moves a sequence past the values of a column, given a row of {@link #SEQUENCES}. */
    private String advance(TargetTable table, ResultSet found) throws SQLException {
        String column = quoted(found.getString(1));
        String sequence = found.getString(2);
        boolean ascending = found.getBoolean(3);
        return "select setval('" + sequence.replace("'", "''") + "', used.last) from " + sequence + " s, (select "
                + (ascending ? "max(" : "min(") + column + ")::bigint as last from " + table.name() + " where " + column
                + " between " + found.getLong(4) + " and " + found.getLong(5) + ") used where s.last_value "
                + (ascending ? "<" : ">") + " used.last or s.last_value = used.last and not s.is_called";
    }
}
