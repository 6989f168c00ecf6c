package io.nemcon.xa.undo.proof;

import static io.nemcon.xa.undo.proof.Kind.key;
import static io.nemcon.xa.undo.proof.Kind.plain;

import java.util.ArrayList;
import java.util.List;

/** H2. */
final class H2Dialect implements ProofDialect {

    private static final String SHOWN = "cast(%s as varchar)";
    private static final String BYTES = "rawtohex(cast(%s as varbinary))";

    private static final Kind NUMBER = Kind.number("bigint", SHOWN);

    private static final Kind TEXT = key(
            "varchar(40)", "%s", "''", "'a'", "'A'", "'a '", "'ä'", "'it''s'", "U&'two\\000alines'", "'\uD83D\uDE42'");

    @Override
    public List<String> prelude() {
        return List.of("create domain price as numeric(12, 2) check (value > -1000000)");
    }

    @Override
    public List<Kind> kinds() {
        return List.of(
                NUMBER,
                TEXT,
                Kind.number("tinyint", SHOWN),
                Kind.number("int", SHOWN),
                key("numeric(12, 3)", SHOWN, "1", "2.5", "-999999999.999", "0"),
                key("numeric(40, 20)", SHOWN, "1", "0.00000000000000000001", "12345678901234567890.5"),
                key("decfloat(20)", SHOWN, "1", "1.0", "1.00", "1e20", "'NaN'", "'-Infinity'"),
                key("price", SHOWN, "1", "2.50"),
                key("real", SHOWN, "0", "cast('-0.0' as real)", "1.1", "cast('NaN' as real)"),
                key("double precision", SHOWN, "0", "cast('-0.0' as double precision)", "0.1", "5e-324"),
                // not in a key, for an index of H2 may go on telling the letters that were there before
                plain("varchar_ignorecase(20)", "%s", "'a'", "'A'", "'b'", "''"),
                key("char(5)", "%s", "'a'", "'a  '", "'b'", "'five5'"),
                key("varbinary(20)", BYTES, "X''", "X'00'", "X'00ff'"),
                key("binary(4)", BYTES, "X'00'", "X'01020304'"),
                plain("blob", BYTES, "X'00ff'", "cast(repeat('long', 3000) as varbinary)", "X''"),
                plain("clob", "cast(%s as varchar)", "'short'", "repeat('long ', 3000)", "''"),
                key("boolean", SHOWN, "true", "false"),
                key("date", SHOWN, "date '2024-02-29'", "date '-0044-03-15'", "date '9999-12-31'"),
                key("time(9)", SHOWN, "time '00:00:00'", "time '12:34:56.123456789'"),
                key(
                        "time(3) with time zone",
                        SHOWN,
                        "time with time zone '12:00:00+02'",
                        "time with time zone '10:00:00+00'"),
                key(
                        "timestamp(9)",
                        SHOWN,
                        "timestamp '2024-03-31 02:30:00'",
                        "timestamp '2024-12-31 23:59:59.999999999'"),
                key(
                        "timestamp(6) with time zone",
                        SHOWN,
                        "timestamp with time zone '2024-10-27 02:30:00+02'",
                        // Not the same moment: an index of H2 tells the zone of whichever row had it first.
                        "timestamp with time zone '2024-10-27 01:30:00+00'",
                        "timestamp with time zone '2024-10-27 02:30:00.000001+05:45'"),
                key(
                        "interval day to second",
                        SHOWN,
                        "interval '1 2:3:4.5' day to second",
                        "interval '0 0:0:0' day to second"),
                key("interval year to month", SHOWN, "interval '1-2' year to month", "interval '-3-0' year to month"),
                key(
                        "uuid",
                        SHOWN,
                        "uuid '00000000-0000-0000-0000-000000000000'",
                        "uuid 'f81d4fae-7dec-11d0-a765-00a0c91e6bf6'"),
                plain(
                        "json",
                        SHOWN,
                        "json '{\"a\" : 1,  \"a\":2}'",
                        "json 'null'",
                        "json '[1.0, 1.00]'",
                        "json '\"x\"'"),
                key("enum('low', 'high', 'x,y')", SHOWN, "'low'", "'high'", "'x,y'"),
                key("int array", SHOWN, "array[1, 2]", "array[]", "array[3]"),
                plain("int array", SHOWN, "array[1, null]", "array[null]"),
                key("varchar(10) array", SHOWN, "array['a', 'b,c']", "array['']"),
                plain("geometry", SHOWN, "geometry 'POINT (1 2)'", "geometry 'SRID=4326;POINT (1 2)'"),
                plain("java_object", BYTES, "X'aced000574000161'", "X'aced000570'"),
                plain("row(a int, b varchar(10))", SHOWN, "row(1, 'a')", "row(null, '')"));
    }

    @Override
    public Kind number() {
        return NUMBER;
    }

    @Override
    public Kind text() {
        return TEXT;
    }

    @Override
    public String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    @Override
    public String identity(boolean always) {
        return "generated " + (always ? "always" : "by default") + " as identity";
    }

    @Override
    public List<String> generated(String expression) {
        return List.of("generated always as (" + expression + ")");
    }

    @Override
    public MadeColumn clock(String name) {
        Kind kind = key("timestamp(6) with time zone", SHOWN, "timestamp with time zone '2024-10-27 02:30:00+02'");
        return MadeColumn.of(name, kind)
                .with("default current_timestamp on update current_timestamp")
                .unsteady();
    }

    @Override
    public List<String> actions() {
        return List.of(
                "",
                "on delete cascade",
                "on delete set null",
                "on update cascade",
                "on delete cascade on update cascade",
                "on delete set null on update cascade",
                "on delete set default");
    }

    @Override
    public List<String> journalTrigger(MadeTable table, MadeTable journal, String name) {
        return List.of("create trigger " + quoted(name) + " after insert, update, delete on " + table.name()
                + " for each row call \"" + H2Journal.class.getName() + "\"");
    }

    // ---- statements

    @Override
    public String own(Phrases phrases, MadeTable table) {
        List<MadeColumn> columns = phrases.toInsert(table);
        String n = table.n().name();
        return switch (phrases.random.nextInt(5)) {
            case 0, 1 -> {
                List<MadeColumn> all = new ArrayList<>(columns);
                table.key().stream().filter(k -> !all.contains(k)).forEach(all::add);
                yield "merge into " + table.name() + " (" + MadeTable.names(all) + ") key ("
                        + MadeTable.names(table.key()) + ") values " + phrases.row(table, all);
            }
            case 2, 3 -> merge(phrases, table, columns);
            default ->
                "update " + table.name() + " set (" + n + ", "
                        + phrases.oneOf(table.columns()).name() + ") = (select count(*), null from "
                        + phrases.table().name() + ") where " + phrases.where(table);
        };
    }

    private static String merge(Phrases phrases, MadeTable table, List<MadeColumn> columns) {
        MadeColumn key = table.key().get(0);
        return "merge into " + table.name() + " t using (select cast(" + phrases.literal(key) + " as "
                + key.kind().sql() + ") k) s on t." + key.name() + " = s.k when matched and t."
                + table.n().name() + " > " + phrases.small() + " then delete when matched then update set "
                + phrases.assignments(table, "t.") + " when not matched then insert (" + MadeTable.names(columns)
                + ") values "
                + phrases.row(table, columns);
    }
}
