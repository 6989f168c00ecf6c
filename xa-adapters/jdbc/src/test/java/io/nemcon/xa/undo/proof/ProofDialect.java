package io.nemcon.xa.undo.proof;

import java.util.List;
import java.util.Random;

/** Writes generated schemas and statements in the SQL of one database. */
interface ProofDialect {

    /** What other types are made of, before any table. */
    List<String> prelude();

    List<Kind> kinds();

    /** For arithmetic, and for keys that the database gives out. */
    Kind number();

    /** For what a journal notes. */
    Kind text();

    String quoted(String name);

    /** Behind the type of a column that the database counts up. */
    String identity(boolean always);

    /** Behind the type of a column that the database works out from others. */
    List<String> generated(String expression);

    /** A column that the clock fills. */
    MadeColumn clock(String name);

    /** What foreign keys may do to children. */
    List<String> actions();

    /** Behind a unique constraint. */
    default List<String> uniqueTails() {
        return List.of("");
    }

    /** Behind a table's closing bracket. */
    default String tableTail() {
        return "";
    }

    /** An application's trigger that writes into the journal whenever a row of the table changes. */
    List<String> journalTrigger(MadeTable table, MadeTable journal, String name);

    /** Creates the table, and whatever an application may have on it besides foreign keys and the journal's trigger. */
    default List<String> create(Random random, MadeTable table) {
        return List.of(table.definition(tableTail()));
    }

    /** Inserts rows of one table into another. */
    default String insertFrom(Phrases phrases, MadeTable source, MadeTable target) {
        List<MadeColumn> columns = phrases.toInsert(target);
        return "insert into " + target.name() + " (" + MadeTable.names(columns) + ") "
                + phrases.select(source, columns);
    }

    /** Whether a deed's outcome is undo mode's refusal of a statement that a plain database would carry out. */
    default boolean isRefusedAsIrreversible(String outcome) {
        return false;
    }

    /** A statement that only this database has, or writes in its own way. */
    String own(Phrases phrases, MadeTable table);
}
