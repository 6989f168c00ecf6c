package io.nemcon.xa.generated;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntSupplier;

/** What the application knows about the rows that one transaction has tried to write in one database. */
final class Writes {
    private final Set<Integer> attempted = new TreeSet<>();
    private final Set<Integer> written = new TreeSet<>();
    private final Set<Integer> removed = new TreeSet<>();
    private final IntSupplier ids;

    Writes(IntSupplier ids) {
        this.ids = ids;
    }

    /** Returns the id for a new row. Until a statement confirms more, a commit may or may not store that row. */
    int attempt() {
        int id = ids.getAsInt();
        attempted.add(id);
        return id;
    }

    void confirmWritten(int id) {
        written.add(id);
    }

    void confirmRemoved(int id) {
        removed.add(id);
    }

    boolean areCommittedIn(Set<Integer> stored) {
        return stored.containsAll(written) && Collections.disjoint(stored, removed);
    }

    boolean areAbsentFrom(Set<Integer> stored) {
        return Collections.disjoint(stored, attempted);
    }

    String describe(Set<Integer> stored) {
        return "wrote " + written + ", stored "
                + attempted.stream().filter(stored::contains).toList();
    }
}
