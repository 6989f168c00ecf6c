package io.nemcon.xa.undo.proof;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Makes up pieces of SQL over a schema: values, conditions, assignments. The same statements come from the same seed.
 */
final class Phrases {

    /**
     * Above every number there is, and doubled each time: then no row meets another on its way, whatever their order.
     */
    private static final long FIRST_SHIFT = 1_000;

    private static final long LAST_SHIFT = 1L << 29;

    final Random random;
    private final Schema schema;
    private long shift = FIRST_SHIFT;

    Phrases(Random random, Schema schema) {
        this.random = random;
        this.schema = schema;
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    MadeTable table() {
        return oneOf(schema.tables());
    }

    int small() {
        return 1 + random.nextInt(9);
    }

    // ---- values

    String literal(MadeColumn column) {
        return column.kind().any(random);
    }

    /** A literal most of the time. */
    String value(MadeColumn column) {
        if (column.nullable() && chance(10)) {
            return "null";
        }
        return chance(5) && !column.mustBeGiven() ? "default" : literal(column);
    }

    /** Of the table's columns: all that need a value, and some others. */
    List<MadeColumn> toInsert(MadeTable table) {
        List<MadeColumn> some = table.given().stream()
                .filter(c -> c.mustBeGiven() || chance(c.more().isEmpty() ? 75 : 25))
                .collect(Collectors.toCollection(ArrayList::new));
        if (some.isEmpty()) {
            some.add(table.n());
        }
        return some;
    }

    String row(MadeTable table, List<MadeColumn> columns) {
        Map<MadeColumn, String> parents = new HashMap<>();
        for (MadeTable.Reference reference : table.references()) {
            parents.putAll(parent(reference));
        }
        return columns.stream()
                .map(c -> parents.containsKey(c) ? parents.get(c) : value(c))
                .collect(Collectors.joining(", ", "(", ")"));
    }

    /** Values for a foreign key: mostly those of a row that is there, or of none. */
    private Map<MadeColumn, String> parent(MadeTable.Reference reference) {
        int way = random.nextInt(10);
        String order = MadeTable.names(reference.target()) + (chance(50) ? "" : " desc");
        Map<MadeColumn, String> values = new HashMap<>();
        for (int i = 0; i < reference.from().size(); i++) {
            MadeColumn column = reference.from().get(i);
            String name = reference.target().get(i).name();
            String first = "(select " + name + " from (select " + name + " from " + reference.to() + " order by "
                    + order + " fetch first 1 rows only) d)"; // so MariaDB takes it also from the table that is written
            values.put(column, way < 3 ? "null" : way < 5 ? literal(column) : first);
        }
        return values;
    }

    // ---- conditions

    /** Where a row, or a few, may be. */
    String where(MadeTable table) {
        return switch (random.nextInt(12)) {
            case 0 -> table.n().name() + " between " + small() + " and " + (3 + small());
            case 1 -> table.n().name() + " < (select max(" + table().n().name() + ") from " + table.name() + ")";
            case 2 -> among(table);
            case 3 -> hasChildren(table);
            case 4 -> chance(30) ? "1 = 1" : keyIs(table, "");
            default -> keyIs(table, "");
        };
    }

    String keyIs(MadeTable table, String prefix) {
        return table.known().stream()
                .map(column -> prefix + column.name() + " = " + literal(column))
                .limit(chance(40) ? table.known().size() : 1)
                .collect(Collectors.joining(" and "));
    }

    private String among(MadeTable table) {
        MadeColumn column = oneOf(table.known());
        return column.name() + " in (" + literal(column) + ", " + literal(column) + ", " + literal(column) + ")";
    }

    private String hasChildren(MadeTable table) {
        for (MadeTable child : schema.tables()) {
            for (MadeTable.Reference reference : child.references()) {
                if (reference.to().equals(table.name())) {
                    return (chance(50) ? "" : "not ") + "exists (select 1 from " + child.name() + " x where x."
                            + reference.from().get(0).name() + " = " + table.name() + "."
                            + reference.target().get(0).name() + ")";
                }
            }
        }
        return among(table);
    }

    // ---- assignments

    String assignments(MadeTable table) {
        return assignments(table, "");
    }

    /** @param of stands before columns whose old value is used */
    String assignments(MadeTable table, String of) {
        List<MadeColumn> given = new ArrayList<>(table.given());
        List<String> set = new ArrayList<>();
        if (!table.references().isEmpty() && chance(25)) {
            MadeTable.Reference reference = oneOf(table.references());
            parent(reference).forEach((column, value) -> set.add(column.name() + " = " + value));
            given.removeAll(reference.from());
        }
        for (int i = 1 + random.nextInt(3); i > 0 && !given.isEmpty(); i--) {
            MadeColumn column = given.remove(random.nextInt(given.size()));
            boolean rather = !table.key().contains(column) || chance(40);
            if (rather) {
                set.add(column.name() + " = " + changed(table, column, of));
            }
        }
        return set.isEmpty() ? table.n().name() + " = " + of + table.n().name() + " + 1" : String.join(", ", set);
    }

    private String changed(MadeTable table, MadeColumn column, String of) {
        if (column.equals(table.n())) {
            return of + column.name() + " + " + small();
        }
        if (column.kind().isNumber() && chance(30)) {
            String shifted = shifted(of + column.name());
            return shifted == null ? literal(column) : shifted;
        }
        return value(column);
    }

    /** The number and something that no other row has; null once it would grow too large. */
    @Nullable
    String shifted(String expression) {
        if (shift > LAST_SHIFT) {
            return null;
        }
        String sum = expression + " + " + shift;
        shift *= 2;
        return sum;
    }

    // ---- queries that feed an insert

    /** Rows for these columns from a table, in an order that does not hang on where they are stored. */
    String select(MadeTable source, List<MadeColumn> columns) {
        List<String> expressions = new ArrayList<>();
        for (MadeColumn column : columns) {
            List<MadeColumn> alike = source.columns().stream()
                    .filter(c -> c.steady() && c.kind().equals(column.kind()) && (column.nullable() || !c.nullable()))
                    .toList();
            if (alike.isEmpty() || chance(20)) {
                expressions.add(literal(column));
                continue;
            }
            String name = oneOf(alike).name();
            boolean apart = column.kind().isNumber() && !column.nullable() && chance(80);
            expressions.add(apart ? Objects.requireNonNullElse(shifted(name), name) : name);
        }
        return "select " + String.join(", ", expressions) + " from " + source.name() + " where " + where(source)
                + " order by " + MadeTable.names(source.order());
    }
}
