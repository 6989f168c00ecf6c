package io.nemcon.xa.undo.proof;

import static io.nemcon.xa.undo.proof.Kind.key;
import static io.nemcon.xa.undo.proof.Kind.plain;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** PostgreSQL. */
final class PostgresDialect implements ProofDialect {

    private static final String SHOWN = "%s::text";

    private static final Kind NUMBER = Kind.number("bigint", SHOWN);

    private static final Kind TEXT =
            key("text", SHOWN, "''", "'a'", "'A'", "'a '", "'ä'", "'it''s'", "E'two\\nlines\\t'", "'\uD83D\uDE42'");

    @Override
    public List<String> prelude() {
        return List.of(
                "create type mood as enum ('low', 'high', 'Low')",
                "create type pair as (a int, b text)",
                "create domain price as numeric check (value > -1000000)",
                "create function lowest() returns bigint language sql immutable as 'select -1000000::bigint'",
                "create function is_sane(n bigint) returns boolean language plpgsql immutable as"
                        + " 'begin return n > lowest(); end'",
                "create function count_change() returns trigger language plpgsql as"
                        + " 'begin new.n := old.n + 1; return new; end'");
    }

    @Override
    public List<Kind> kinds() {
        return List.of(
                NUMBER,
                TEXT,
                Kind.number("smallint", SHOWN),
                Kind.number("int", SHOWN),
                key("numeric", SHOWN, "1", "1.0", "1.00", "-3.5", "1e20", "'NaN'", "0.000000000000000001"),
                key("numeric(12,3)", SHOWN, "1", "2.5", "-999999999.999", "0"),
                key("price", SHOWN, "1", "1.0", "2.5", "7"),
                key("real", SHOWN, "0", "'-0'", "1.1", "'NaN'", "'Infinity'", "3.4e38"),
                key("double precision", SHOWN, "0", "'-0'", "0.1", "5e-324", "'NaN'", "'-Infinity'"),
                key("varchar(12)", SHOWN, "''", "'a'", "'A'", "'twelve chars'", "' b'"),
                key("char(5)", SHOWN, "'a'", "'a  '", "'b'", "'five5'", "''"),
                plain("text", SHOWN, "repeat('long ', 3000)", "'short'", "repeat('other', 2500)", "''"),
                key("bytea", SHOWN, "'\\x'", "'\\x00'", "'\\x00ff'", "'\\x5c27'"),
                plain(
                        "bytea",
                        SHOWN,
                        "decode(repeat('00ff', 5000), 'hex')",
                        "'\\x01'",
                        "decode(repeat('a7', 9000), 'hex')"),
                key("boolean", SHOWN, "true", "false"),
                key("date", SHOWN, "'infinity'", "'0044-03-15 BC'", "'2024-02-29'", "'1970-01-01'"),
                key("time(3)", SHOWN, "'00:00'", "'24:00'", "'12:34:56.789'"),
                key("timetz", SHOWN, "'12:00+02'", "'10:00+00'", "'23:59:59.999999-11:30'"),
                key("timestamp", SHOWN, "'-infinity'", "'2024-03-31 02:30'", "'2024-12-31 23:59:59.999999'"),
                key("timestamptz", SHOWN, "'2024-10-27 02:30+02'", "'2024-10-27 02:30+01'", "'infinity'"),
                key("interval", SHOWN, "'1 mon'", "'30 days'", "'720 hours'", "'-1 year 2 days 00:00:03.5'"),
                key("uuid", SHOWN, "'00000000-0000-0000-0000-000000000000'", "'f81d4fae-7dec-11d0-a765-00a0c91e6bf6'"),
                plain("json", SHOWN, "'{\"a\" : 1,  \"a\":2}'", "'{\"a\":1}'", "'null'", "'[1.0, 1.00]'"),
                key("jsonb", SHOWN, "'{\"a\":1.0}'", "'{\"a\":1.00}'", "'null'", "'[]'", "'{\"b\":[1,null]}'"),
                key("int[]", SHOWN, "'{1,2}'", "'[0:1]={1,2}'", "'{}'", "'{{1,2},{3,null}}'"),
                key("text[]", SHOWN, "'{a,\"b,c\",null}'", "'{\"null\"}'", "'{\"\"}'"),
                key("numeric[]", SHOWN, "'{1.0}'", "'{1.00}'", "'{NaN}'"),
                key("mood", SHOWN, "'low'", "'high'", "'Low'"),
                plain("pair", SHOWN, "'(1,a)'", "'(,)'", "'(2,\"x,y\")'"),
                key("inet", SHOWN, "'10.0.0.1'", "'10.0.0.1/8'", "'::1'"),
                key("macaddr", SHOWN, "'08:00:2b:01:02:03'", "'08:00:2b:01:02:04'"),
                plain("bit(5)", SHOWN, "B'10101'", "B'00000'"),
                plain("varbit", SHOWN, "B'1'", "B'01'", "B''"),
                key("int4range", SHOWN, "'[1,5)'", "'empty'", "'[3,)'"),
                plain("point", SHOWN, "'(1,2)'", "'(0,-0)'", "'(1e-7,3)'"),
                plain("money", SHOWN, "'12.34'", "'-0.01'"),
                plain("tsvector", SHOWN, "'a:1 fat:2'", "''"));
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
        return List.of("generated always as (" + expression + ") stored");
    }

    @Override
    public MadeColumn clock(String name) {
        return MadeColumn.of(name, key("timestamptz", SHOWN, "'2024-10-27 02:30+02'", "'2024-10-27 02:30+01'"))
                .with("default clock_timestamp()")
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
                "deferrable initially deferred",
                "on delete set default");
    }

    @Override
    public List<String> uniqueTails() {
        return List.of("", "", " deferrable initially immediate", " deferrable initially deferred");
    }

    @Override
    public List<String> create(Random random, MadeTable table) {
        List<String> statements = new ArrayList<>();
        String name = table.name();
        if (table.uniques().isEmpty() && random.nextInt(3) == 0) {
            MadeColumn by = table.key().get(0);
            String part = "part_" + Integer.toHexString(name.hashCode());
            statements.add(table.definition(" partition by list (" + by.name() + ")"));
            statements.add("create table " + part + "_a partition of " + name + " for values in ("
                    + by.kind().any(random) + ")");
            statements.add("create table " + part + "_b partition of " + name + " default");
        } else {
            statements.add(table.definition(""));
        }
        if (random.nextInt(3) == 0) {
            statements.add("create trigger count_change before update on " + name
                    + " for each row execute function count_change()");
        }
        if (random.nextInt(3) == 0) {
            statements.add("alter table " + name + " add check (is_sane(n))");
        }
        if (random.nextInt(5) == 0) {
            statements.add("create rule keep as on delete to " + name + " where old.n = 7 do instead nothing");
        }
        if (random.nextInt(5) == 0) { // like a policy by tenant, whose setting an agent does not have
            statements.add("alter table " + name + " enable row level security, force row level security");
            statements.add("create policy known on " + name
                    + " using (current_setting('nemcon.capture', true) is distinct from 'undo')");
        }
        return statements;
    }

    @Override
    public List<String> journalTrigger(MadeTable table, MadeTable journal, String name) {
        String function = quoted("of " + name);
        String into = "insert into " + journal.name() + " (what, n) values (tg_op, ";
        return List.of(
                "create function " + function
                        + "() returns trigger language plpgsql as $$ begin if tg_op = 'DELETE' then "
                        + into + "old." + table.n().name() + "); else " + into + "new."
                        + table.n().name() + "); end if; return null; end $$",
                "create trigger " + quoted(name) + " after insert or update or delete on " + table.name()
                        + " for each row execute function " + function + "()");
    }

    // ---- statements

    @Override
    public String own(Phrases phrases, MadeTable table) {
        List<MadeColumn> columns = phrases.toInsert(table);
        String n = table.n().name();
        String insert = "insert into " + table.name() + " (" + MadeTable.names(columns) + ") ";
        return switch (phrases.random.nextInt(9)) {
            case 0, 1 ->
                insert + "values " + phrases.row(table, columns) + " on conflict (" + MadeTable.names(table.key())
                        + ") do update set " + phrases.assignments(table, "excluded.");
            case 2 -> insert + "values " + phrases.row(table, columns) + " on conflict do nothing";
            case 3 -> merge(phrases, table, columns);
            case 4 -> {
                MadeTable other = phrases.table();
                yield "with gone as (delete from " + other.name() + " where " + phrases.where(other)
                        + " returning 1) update " + table.name() + " set " + n + " = " + n
                        + " + (select count(*) from gone) where " + phrases.where(table);
            }
            case 5 -> {
                MadeTable other = phrases.table();
                yield "update " + table.name() + " set " + n + " = " + table.name() + "." + n
                        + " + o.s from (select count(*) s from " + other.name() + ") o where "
                        + phrases.keyIs(table, table.name() + ".");
            }
            case 6 -> {
                MadeTable other = phrases.table();
                yield "delete from " + table.name() + " using (select max("
                        + other.n().name() + ") m from " + other.name() + ") o where " + table.name() + "." + n
                        + " = o.m";
            }
            case 7 -> insert + "values " + phrases.row(table, columns) + " returning *";
            default ->
                "update only " + table.name() + " set " + phrases.assignments(table) + " where " + phrases.where(table)
                        + " returning *";
        };
    }

    private static String merge(Phrases phrases, MadeTable table, List<MadeColumn> columns) {
        MadeColumn key = table.key().get(0);
        return "merge into " + table.name() + " t using (values (" + phrases.literal(key) + "::"
                + key.kind().sql()
                + ")) s(k) on t." + key.name() + " = s.k when matched and t."
                + table.n().name() + " > "
                + phrases.small() + " then delete when matched then update set "
                + phrases.assignments(table, "t.")
                + " when not matched then insert (" + MadeTable.names(columns) + ") values "
                + phrases.row(table, columns);
    }
}
