package io.nemcon.xa.undo.proof;

import io.nemcon.xa.undo.proof.MadeTable.Reference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Makes up a schema: a few tables that refer to each other and to themselves, with keys, types and triggers of all
 * kinds.
 */
final class SchemaMaker {

    /** Names that get into the way of whoever writes SQL around them. */
    private static final List<String> COLUMN_NAMES = List.of(
            "tx",
            "seq",
            "op",
            "state",
            "order",
            "Group",
            "a b",
            "it's",
            "old_n",
            "new",
            "old",
            "found",
            "row",
            "r",
            "who",
            "key",
            "x\"y",
            "tick`tock",
            "ä",
            "value",
            "tg_op",
            "h",
            "count",
            "result");

    private static final List<String> TABLE_NAMES = List.of(
            "item",
            "Order",
            "user",
            "a b",
            "branch",
            "guarded_table",
            "x\"y",
            "a_name_that_is_as_long_as_a_name_can_be_in_a_database_of_this_k",
            "a_name_that_is_as_long_as_a_name_can_be_in_a_database_of_this_l");

    private static final int FIRST_ROWS = 9;

    private final Random random;
    private final ProofDialect dialect;
    private final List<MadeTable> tables = new ArrayList<>();
    private final List<String> statements = new ArrayList<>();

    private SchemaMaker(Random random, ProofDialect dialect) {
        this.random = random;
        this.dialect = dialect;
    }

    static Schema make(Random random, ProofDialect dialect) {
        return new SchemaMaker(random, dialect).make();
    }

    private Schema make() {
        statements.addAll(dialect.prelude());
        List<String> names = shuffled(TABLE_NAMES);
        for (int i = 0; i < 2 + random.nextInt(3); i++) {
            MadeTable table = table(dialect.quoted(names.get(i)));
            tables.add(table);
            statements.addAll(dialect.create(random, table));
            for (Reference reference : table.references()) {
                statements.add("alter table " + table.name() + " add " + reference.definition());
            }
        }
        if (random.nextInt(3) > 0) {
            addJournal();
        }
        return new Schema(List.copyOf(tables), List.copyOf(statements), rows());
    }

    private List<String> shuffled(List<String> names) {
        List<String> copy = new ArrayList<>(names);
        Collections.shuffle(copy, random);
        return copy;
    }

    private Kind kind(boolean key) {
        List<Kind> kinds = dialect.kinds();
        Kind kind;
        do {
            kind = kinds.get(random.nextInt(kinds.size()));
        } while (key && (!kind.key() || kind.values().size() < 3));
        return kind;
    }

    // ---- a table

    private MadeTable table(String name) {
        List<String> names = shuffled(COLUMN_NAMES);
        List<MadeColumn> key = key(names);
        List<MadeColumn> columns = new ArrayList<>(key);
        MadeColumn n = MadeColumn.of(dialect.quoted("n"), dialect.number()).with("default 5");
        columns.add(n);
        List<Reference> references = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            Reference reference = reference(name, key, names);
            if (reference != null) {
                references.add(reference);
                columns.addAll(reference.from());
            }
        }
        for (int i = 1 + random.nextInt(6); i > 0; i--) {
            MadeColumn column = MadeColumn.of(next(names), kind(false));
            columns.add(random.nextInt(6) == 0 ? column.required() : column);
        }
        List<String> uniques = uniques(columns, key, n);
        if (random.nextInt(3) == 0) {
            List<String> ways = dialect.generated(n.name() + " * 2");
            columns.add(MadeColumn.of(next(names), dialect.number())
                    .with(ways.get(random.nextInt(ways.size())))
                    .notGiven());
        }
        if (random.nextInt(4) == 0) {
            columns.add(dialect.clock(next(names)));
        }
        List<MadeColumn> order = new ArrayList<>(columns);
        if (random.nextBoolean()) {
            Collections.shuffle(order, random);
        }
        return new MadeTable(name, List.copyOf(order), key, n, uniques, List.copyOf(references));
    }

    private String next(List<String> names) {
        return dialect.quoted(names.remove(names.size() - 1));
    }

    private List<MadeColumn> key(List<String> names) {
        if (random.nextInt(3) == 0) {
            boolean always = random.nextBoolean();
            MadeColumn id = MadeColumn.of(dialect.quoted("id"), dialect.number())
                    .with(dialect.identity(always))
                    .required();
            return List.of(always && !id.countsInGaps() ? id.notGiven() : id);
        }
        List<MadeColumn> key = new ArrayList<>();
        for (int i = random.nextInt(3) == 0 ? 2 + random.nextInt(2) : 1; i > 0; i--) {
            key.add(MadeColumn.of(next(names), kind(true)).required());
        }
        return List.copyOf(key);
    }

    /** To an earlier table, or to itself; null if there is none. */
    private @Nullable Reference reference(String name, List<MadeColumn> key, List<String> names) {
        boolean self = tables.isEmpty() || random.nextInt(4) == 0;
        if (self && random.nextBoolean()) {
            return null;
        }
        MadeTable other = self ? null : tables.get(random.nextInt(tables.size()));
        List<MadeColumn> target = other == null ? key : other.key();
        List<MadeColumn> from = new ArrayList<>();
        for (MadeColumn column : target) {
            from.add(MadeColumn.of(next(names), column.kind()));
        }
        List<String> actions = dialect.actions();
        return new Reference(
                List.copyOf(from),
                other == null ? name : other.name(),
                target,
                actions.get(random.nextInt(actions.size())));
    }

    private List<String> uniques(List<MadeColumn> columns, List<MadeColumn> key, MadeColumn n) {
        List<String> uniques = new ArrayList<>();
        List<MadeColumn> able = columns.stream()
                .filter(c -> c.kind().key() && !key.contains(c) && !c.equals(n))
                .toList();
        if (!able.isEmpty() && random.nextInt(2) == 0) {
            List<String> tails = dialect.uniqueTails();
            List<MadeColumn> some = new ArrayList<>(List.of(able.get(random.nextInt(able.size()))));
            if (random.nextInt(3) == 0) {
                some.add(key.get(0));
            }
            uniques.add("unique (" + MadeTable.names(some) + ")" + tails.get(random.nextInt(tails.size())));
        }
        return uniques;
    }

    // ---- triggers and rows

    /**
     * A table that triggers of the application write into. Its numbers are given out in the order of rows, so they are
     * not steady.
     */
    private void addJournal() {
        MadeColumn id = MadeColumn.of(dialect.quoted("id"), dialect.number())
                .with(dialect.identity(false))
                .required()
                .notGiven()
                .unsteady();
        MadeColumn what = MadeColumn.of("what", dialect.text());
        MadeColumn n = MadeColumn.of("n", dialect.number());
        MadeTable journal = new MadeTable("journal", List.of(id, what, n), List.of(id), n, List.of(), List.of());
        statements.add(journal.definition(dialect.tableTail()));
        for (MadeTable table : tables) {
            if (random.nextInt(3) > 0) {
                String name = (random.nextBoolean() ? "a journal of " : "zz journal of ") + tables.indexOf(table);
                statements.addAll(dialect.journalTrigger(table, journal, name));
            }
        }
        tables.add(journal);
    }

    private List<String> rows() {
        Phrases phrases = new Phrases(random, new Schema(tables, List.of(), List.of()));
        List<String> rows = new ArrayList<>();
        for (MadeTable table : tables) {
            for (int i = 0; i < FIRST_ROWS; i++) {
                List<MadeColumn> columns = phrases.toInsert(table);
                rows.add("insert into " + table.name() + " (" + MadeTable.names(columns) + ") values "
                        + phrases.row(table, columns));
            }
        }
        return List.copyOf(rows);
    }
}
