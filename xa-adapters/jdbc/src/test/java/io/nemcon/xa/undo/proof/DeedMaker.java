package io.nemcon.xa.undo.proof;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Makes up what transactions do. Every statement leaves the same rows whatever the order they are stored in. */
final class DeedMaker {

    private static final int DEEDS_MAX = 7;

    private final ProofDialect dialect;
    private final Phrases phrases;

    DeedMaker(Random random, ProofDialect dialect, Schema schema) {
        this.dialect = dialect;
        this.phrases = new Phrases(random, schema);
    }

    /** The work of one transaction. */
    List<Deed> transaction() {
        List<Deed> deeds = new ArrayList<>();
        for (int i = 1 + phrases.random.nextInt(DEEDS_MAX); i > 0; i--) {
            deeds.add(deed(0));
        }
        return deeds;
    }

    private Deed deed(int depth) {
        int kind = phrases.random.nextInt(20);
        if (kind < 9 && depth < 2) {
            List<Deed> inner = new ArrayList<>();
            for (int i = kind < 7 ? 1 : 3; i > 0; i--) {
                inner.add(deed(depth + 1));
            }
            return new Deed.Part(inner, kind == 8);
        }
        if (kind == 18) {
            return new Deed.Batch(List.of(statement(), statement(), statement()));
        }
        if (kind == 19) {
            return prepared();
        }
        return new Deed.Run(statement());
    }

    private Deed prepared() {
        MadeTable table = phrases.table();
        String n = table.n().name();
        List<int[]> values = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            values.add(new int[] {phrases.small(), phrases.small()});
        }
        return new Deed.Prepared("update " + table.name() + " set " + n + " = ? where " + n + " = ?", values);
    }

    String statement() {
        MadeTable table = phrases.table();
        int kind = phrases.random.nextInt(20);
        if (kind < 4) {
            return insert(table);
        }
        if (kind < 6) {
            return dialect.insertFrom(phrases, phrases.table(), table);
        }
        if (kind < 12) {
            return "update " + table.name() + " set " + phrases.assignments(table) + " where " + phrases.where(table);
        }
        if (kind < 15) {
            return "delete from " + table.name() + " where " + phrases.where(table);
        }
        return table.known().equals(table.key()) ? dialect.own(phrases, table) : insert(table);
    }

    private String insert(MadeTable table) {
        List<MadeColumn> columns = phrases.toInsert(table);
        List<String> rows = new ArrayList<>();
        for (int i = phrases.chance(25) ? 3 : 1; i > 0; i--) {
            rows.add(phrases.row(table, columns));
        }
        return "insert into " + table.name() + " (" + MadeTable.names(columns) + ") values " + String.join(", ", rows);
    }

    /** A statement of somebody else, that reads nothing which may be undone later but the rows it changes. */
    String plainStatement() {
        MadeTable table = phrases.table();
        String one = " where " + phrases.keyIs(table, "");
        return switch (phrases.random.nextInt(4)) {
            case 0 -> insert(table);
            case 1 -> "delete from " + table.name() + one;
            default -> "update " + table.name() + " set " + phrases.assignments(table) + one;
        };
    }
}
