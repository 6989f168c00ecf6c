package io.nemcon.xa.undo.proof;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One table of a made-up schema.
 *
 * @param name as SQL writes it, with its quotes
 * @param n a number that is in no key: for arithmetic
 * @param uniques constraints beside the primary key
 */
record MadeTable(
        String name,
        List<MadeColumn> columns,
        List<MadeColumn> key,
        MadeColumn n,
        List<String> uniques,
        List<Reference> references) {

    /**
     * A foreign key.
     *
     * @param to the name of the other table, or of this one
     * @param actions what happens to a child, as SQL writes it
     */
    record Reference(List<MadeColumn> from, String to, List<MadeColumn> target, String actions) {

        String definition() {
            return "foreign key (" + names(from) + ") references " + to + " (" + names(target) + ")"
                    + (actions.isEmpty() ? "" : " " + actions);
        }

        /** Counts children of table {@code child} without a parent. */
        String orphans(String child) {
            String allThere =
                    from.stream().map(c -> "c." + c.name() + " is not null").collect(Collectors.joining(" and "));
            List<String> same = new ArrayList<>();
            for (int i = 0; i < from.size(); i++) {
                same.add("p." + target.get(i).name() + " = c." + from.get(i).name());
            }
            return "select count(*) from " + child + " c where " + allThere + " and not exists (select 1 from " + to
                    + " p where " + String.join(" and ", same) + ")";
        }
    }

    static String names(List<MadeColumn> columns) {
        return columns.stream().map(MadeColumn::name).collect(Collectors.joining(", "));
    }

    /** Foreign keys are added once every table is there. */
    String definition(String tail) {
        List<String> parts = new ArrayList<>();
        columns.forEach(column -> parts.add(column.definition()));
        parts.add("primary key (" + names(key) + ")");
        parts.addAll(uniques);
        return "create table " + name + " (" + String.join(", ", parts) + ")" + tail;
    }

    /** What tells its rows apart, or nearly so, in each copy of the database alike. */
    List<MadeColumn> known() {
        List<MadeColumn> steady = key.stream().filter(MadeColumn::steady).toList();
        return steady.isEmpty() ? List.of(n) : steady;
    }

    /** What puts them in one order in each copy, but for rows that look alike. */
    List<MadeColumn> order() {
        return known().equals(key)
                ? key
                : columns.stream().filter(MadeColumn::steady).toList();
    }

    List<MadeColumn> given() {
        return columns.stream().filter(MadeColumn::given).toList();
    }
}
