package io.nemcon.xa.undo.proof;

import java.util.List;

/**
 * A made-up schema.
 *
 * @param statements what makes it, triggers of the application included
 * @param rows inserts of the first rows, of which the database may refuse some
 */
record Schema(List<MadeTable> tables, List<String> statements, List<String> rows) {

    MadeTable table(String name) {
        return tables.stream().filter(t -> t.name().equals(name)).findFirst().orElseThrow();
    }

    @Override
    public String toString() {
        return "-- the schema\n" + String.join(";\n", statements) + ";\n";
    }
}
