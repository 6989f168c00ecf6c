package io.nemcon.xa.undo.proof;

import static io.nemcon.xa.undo.proof.Kind.key;
import static io.nemcon.xa.undo.proof.Kind.plain;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;

/** MariaDB. */
final class MariaDbProofs implements ProofDialect {

    private static final String SHOWN = "cast(%s as char)";
    private static final String BYTES = "hex(%s)";

    private static final Kind NUMBER = Kind.number("bigint", SHOWN);

    private static final Kind TEXT = key(
            "varchar(40) character set utf8mb4 collate utf8mb4_general_ci",
            BYTES,
            "''",
            "'a'",
            "'A'",
            "'a '",
            "'ä'",
            "'it''s'",
            "'two\\nlines'",
            "'b'",
            "'\uD83D\uDE42'");

    @Override
    public List<String> prelude() {
        return List.of();
    }

    @Override
    public List<Kind> kinds() {
        return List.of(
                NUMBER,
                TEXT,
                Kind.number("tinyint unsigned", SHOWN),
                Kind.number("int", SHOWN),
                key("bigint unsigned", SHOWN, "18446744073709551615", "1", "0"),
                key("decimal(12,3)", SHOWN, "1", "2.5", "-999999999.999", "0"),
                key("decimal(40,20)", SHOWN, "1", "0.00000000000000000001", "12345678901234567890.5"),
                plain("float", "cast(cast(%s as double) as char)", "0", "-0e0", "0.1", "3.4e38", "16777217"),
                key("double", SHOWN, "0", "-0e0", "0.1", "5e-324", "1.7e308"),
                key(
                        "varchar(12) character set utf8mb4 collate utf8mb4_bin",
                        BYTES,
                        "''",
                        "'a'",
                        "'A'",
                        "'twelve chars'",
                        "'a '"),
                key("varchar(12) character set latin1", BYTES, "'a'", "'A'", "'ä'", "''", "'a  '"),
                key("char(5) character set utf8mb4", BYTES, "'a'", "'A'", "'b'", "'five5'", "''"),
                key("binary(4)", BYTES, "x'00'", "x'01020304'", "x'0100'"),
                key("varbinary(12)", BYTES, "x''", "x'00'", "x'00ff'", "x'0000'"),
                plain("text character set utf8mb4", BYTES, "'short'", "'Short'", "repeat('long ', 3000)", "''"),
                plain("longtext character set utf8mb4", BYTES, "repeat('ä', 20000)", "'x'"),
                plain("mediumblob", BYTES, "x'00ff'", "repeat(x'00a7', 9000)", "x''"),
                plain("boolean", SHOWN, "true", "false"),
                key("date", SHOWN, "'2024-02-29'", "'1000-01-01'", "'9999-12-31'"),
                key("time(3)", SHOWN, "'00:00'", "'-838:59:59'", "'12:34:56.789'"),
                key("datetime(6)", SHOWN, "'2024-03-31 02:30:00'", "'2024-12-31 23:59:59.999999'"),
                key(
                        "timestamp(6)",
                        SHOWN,
                        "'2024-07-31 02:30:00'",
                        "'2024-12-31 23:59:59.999999'",
                        "'1970-01-02 00:00:00'"),
                key("year", SHOWN, "2024", "1901", "0"),
                key("enum('low','high','x''y')", BYTES, "'low'", "'high'", "'x''y'"),
                plain("set('x','y','z')", BYTES, "'x'", "'x,z'", "''"),
                plain("json", BYTES, "'{\"a\" : 1,  \"a\":2}'", "'{\"a\":1}'", "'null'", "'{\"A\":1}'"),
                plain("bit(10)", BYTES, "b'1010101010'", "b'0'"),
                key("uuid", SHOWN, "'00000000-0000-0000-0000-000000000000'", "'f81d4fae-7dec-11d0-a765-00a0c91e6bf6'"),
                key("inet6", SHOWN, "'::1'", "'::ffff:10.0.0.1'"),
                plain("point", BYTES, "st_geomfromtext('POINT(1 2)')", "st_geomfromtext('POINT(1 2)', 4326)"));
    }

    @Override
    public Kind number() {
        return NUMBER;
    }

    @Override
    public Kind text() {
        return TEXT;
    }

    /** A little shorter than allowed: else the server names several foreign keys of a table alike. */
    @Override
    public String quoted(String given) {
        String name = given.length() > 55 ? given.substring(given.length() - 55) : given;
        return '`' + name.replace("`", "``") + '`';
    }

    @Override
    public String identity(boolean always) {
        return "auto_increment";
    }

    @Override
    public List<String> generated(String expression) {
        return List.of("as (" + expression + ") stored", "as (" + expression + ") virtual");
    }

    /** Some count whole seconds, so that an update often leaves them as they are. */
    @Override
    public MadeColumn clock(String name) {
        String digits = name.length() % 2 == 0 ? "(6)" : "(0)";
        return MadeColumn.of(name, key("timestamp" + digits, SHOWN, "'2024-07-31 02:30:00'"))
                .with("default current_timestamp" + digits + " on update current_timestamp" + digits)
                .required()
                .unsteady();
    }

    @Override
    public List<String> actions() {
        return List.of(
                "",
                "",
                "on delete cascade",
                "on delete set null",
                "on delete cascade on update cascade",
                "on update set null");
    }

    /** A statement that would cascade. */
    @Override
    public boolean isRefusedAsIrreversible(String outcome) {
        return outcome.contains("refused with 27000");
    }

    @Override
    public List<String> create(Random random, MadeTable table) {
        List<String> statements = new ArrayList<>(List.of(table.definition(tableTail())));
        String n = table.n().name();
        if (random.nextInt(3) == 0) {
            statements.add(trigger(table, "before insert", "set new." + n + " = new." + n + " + 1"));
        }
        if (random.nextInt(3) == 0) {
            statements.add(
                    trigger(table, "before update", "if new." + n + " < 0 then signal sqlstate '22003'; end if"));
        }
        boolean isCascadedTo =
                table.references().stream().anyMatch(key -> !key.actions().isEmpty());
        if (!isCascadedTo && random.nextBoolean()) {
            statements.addAll(mirror(table));
        }
        return statements;
    }

    /** A table with a copy of each key. Its triggers fail as soon as it has a row too many or too few. */
    private static List<String> mirror(MadeTable table) {
        String mirror = nameBeside(table, "mirror");
        String add = "insert into " + mirror + " values (" + eachOfKey(table, ", ", key -> "new." + key.name()) + ");";
        String remove = "delete from " + mirror + " where "
                + eachOfKey(table, " and ", key -> key.name() + " = old." + key.name())
                + "; if row_count() <> 1 then signal sqlstate '45000' set message_text = 'not mirrored'; end if;";
        return List.of(
                "create table " + mirror + " ("
                        + eachOfKey(
                                table,
                                ", ",
                                key -> key.name() + " " + key.kind().sql()) + ", primary key ("
                        + MadeTable.names(table.key()) + "))",
                trigger(table, "after insert", "begin " + add + " end"),
                trigger(table, "after update", "begin " + remove + " " + add + " end"),
                trigger(table, "after delete", "begin " + remove + " end"));
    }

    private static String eachOfKey(MadeTable table, String separator, Function<MadeColumn, String> text) {
        return table.key().stream().map(text).collect(Collectors.joining(separator));
    }

    private static String trigger(MadeTable table, String when, String body) {
        return "create trigger " + nameBeside(table, when.replace(' ', '_')) + " " + when + " on " + table.name()
                + " for each row " + body;
    }

    private static String nameBeside(MadeTable table, String prefix) {
        return prefix + "_" + Integer.toHexString(table.name().hashCode());
    }

    @Override
    public String tableTail() {
        return " engine=InnoDB";
    }

    @Override
    public List<String> journalTrigger(MadeTable table, MadeTable journal, String name) {
        return List.of(
                journalTrigger(table, journal, name, "insert", "new"),
                journalTrigger(table, journal, name, "update", "new"),
                journalTrigger(table, journal, name, "delete", "old"));
    }

    private String journalTrigger(MadeTable table, MadeTable journal, String name, String event, String row) {
        return "create trigger " + quoted(name + " " + event) + " after " + event + " on " + table.name()
                + " for each row insert into " + journal.name() + " (what, n) values ('" + event + "', " + row + "."
                + table.n().name() + ")";
    }

    // ---- statements

    /**
     * Without a list of columns: with one, MariaDB 11.4 refuses more than one row ("cannot be null") once the table has
     * any trigger before the change. Not where that needs a value for a column that takes none.
     */
    @Override
    public String insertFrom(Phrases phrases, MadeTable source, MadeTable target) {
        return target.given().size() == target.columns().size()
                ? "insert into " + target.name() + " " + phrases.select(source, target.columns())
                : own(phrases, target);
    }

    @Override
    public String own(Phrases phrases, MadeTable table) {
        List<MadeColumn> columns = phrases.toInsert(table);
        String into = table.name() + " (" + MadeTable.names(columns) + ") values " + phrases.row(table, columns);
        String n = table.n().name();
        MadeTable other = phrases.table();
        String joined = table.name() + " a join " + other.name() + " b on a." + n + " = b."
                + other.n().name();
        return switch (phrases.random.nextInt(9)) {
            case 0, 1 -> {
                // always a change: else it would hang on a column that the clock fills whether triggers fire
                String set = phrases.assignments(table);
                String counted = n + " = ifnull(" + n + ", 0) + " + phrases.small();
                yield "insert into " + into + " on duplicate key update "
                        + (set.contains(n + " = ") ? counted : set + ", " + counted);
            }
            case 2, 3 -> "replace into " + into;
            case 4 -> "insert ignore into " + into;
            case 5 -> {
                // not what the join looks at: then it would hang on the server's plan which rows still meet
                List<MadeColumn> of = beside(table);
                List<MadeColumn> ofOther = beside(other);
                if (of.isEmpty() || ofOther.isEmpty()) {
                    yield "update " + table.name() + " set " + phrases.assignments(table);
                }
                MadeColumn column = phrases.oneOf(of);
                String value = phrases.literal(column);
                MadeColumn otherColumn = table.equals(other) ? column : phrases.oneOf(ofOther);
                String otherValue = table.equals(other) ? value : phrases.literal(otherColumn);
                yield "update " + joined + " set a." + column.name() + " = " + value + ", b." + otherColumn.name()
                        + " = " + otherValue + " where " + phrases.keyIs(table, "a.");
            }
            case 6 -> "delete a, b from " + joined + " where " + phrases.keyIs(table, "a.");
            case 7 ->
                "update ignore " + table.name() + " set " + phrases.assignments(table) + " where "
                        + phrases.where(table) + " order by " + MadeTable.names(table.key());
            default ->
                "delete from " + table.name() + " where " + phrases.where(table) + " order by "
                        + MadeTable.names(table.key()) + " limit 2";
        };
    }

    /** Columns that are neither in the key nor the number. */
    private static List<MadeColumn> beside(MadeTable table) {
        return table.given().stream()
                .filter(column -> !table.key().contains(column) && !column.equals(table.n()))
                .toList();
    }
}
