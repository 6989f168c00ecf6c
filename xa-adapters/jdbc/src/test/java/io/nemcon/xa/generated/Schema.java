package io.nemcon.xa.generated;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The tables and routines that the {@link Step}s use. All work ends up as rows of the table {@code item}. */
final class Schema {
    /** The other database notices a duplicate only when it prepares or commits. */
    static final String OTHER = "create table item (id int unique deferrable initially deferred)";

    static final int DUPLICATE_ID = 0;
    static final int LOCKED_ID = -1;

    /** A query of the view {@code ticket} inserts the number that it asks for, up to this one. */
    private static final int ID_MAX = 4_000;

    private Schema() {}

    static List<String> of(Product product) {
        List<String> statements = new ArrayList<>(List.of(
                "create table item (id int primary key, quantity int)",
                "insert into item (id) values (" + DUPLICATE_ID + ")",
                "insert into item (id) values (" + LOCKED_ID + ")"));
        if (product.isPostgresOrInnoDb()) {
            statements.addAll(product.isPostgres() ? postgresRoutines() : innoDbRoutines());
            statements.add("create table numbers (n int primary key)");
            statements.add(IntStream.rangeClosed(1, ID_MAX)
                    .mapToObj(n -> "(" + n + ")")
                    .collect(Collectors.joining(",", "insert into numbers values ", "")));
            statements.add("create view ticket as select n, add_item(n) as id from numbers");
        }
        return statements;
    }

    /** The trigger's error is one after which the driver may send the failed statement again. */
    private static List<String> postgresRoutines() {
        return List.of(
                "create function add_item(n int) returns int language sql as 'insert into item values (n) returning id'",
                "create procedure store_item(n int) language sql as 'insert into item values (n)'",
                "create procedure commit_work() language plpgsql as 'begin commit; end'",
                "create procedure discard_work() language plpgsql as 'begin rollback; end'",
                "create function fail() returns trigger language plpgsql as $$begin execute 'execute absent'; end$$",
                "create constraint trigger negative after insert on item initially deferred"
                        + " for each row when (new.quantity < 0) execute function fail()");
    }

    private static List<String> innoDbRoutines() {
        return List.of(
                "create function add_item(n int) returns int begin insert into item (id) values (n); return n; end",
                "create procedure store_item(n int) insert into item (id) values (n)",
                "create procedure commit_work() commit",
                "create procedure discard_work() rollback");
    }
}
