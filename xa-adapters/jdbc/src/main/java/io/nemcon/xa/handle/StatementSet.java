package io.nemcon.xa.handle;

import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A collection of statements that allocates nothing while it has only one, which is the usual case. Thread-safe. */
final class StatementSet {

    private @Nullable Statement first;
    private @Nullable List<Statement> others;

    synchronized void add(Statement statement) {
        if (first == null) {
            first = statement;
            return;
        }
        if (others == null) {
            others = new ArrayList<>();
        }
        others.add(statement);
    }

    /** Returns whether it had the statement. */
    synchronized boolean remove(Statement statement) {
        if (first == statement) {
            first = null;
            return true;
        }
        return others != null && others.remove(statement);
    }

    synchronized List<Statement> all() {
        if (others == null) {
            return first == null ? List.of() : List.of(first);
        }
        List<Statement> all = new ArrayList<>(others);
        if (first != null) {
            all.add(0, first);
        }
        return all;
    }

    /** Removes and returns all statements. */
    synchronized List<Statement> drain() {
        List<Statement> all = all();
        first = null;
        others = null;
        return all;
    }
}
