package io.nemcon.xa.mariadb.undo;

import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

/**
 * Estimates the server's memory for guards. Before a statement runs, MariaDB opens every table that a cascade could
 * reach and parses its triggers, once for each session that runs such a statement at the same time.
 */
final class TriggerMemory {

    /** Memory for each character of the triggers that are counted here; MariaDB 10.11 took up to this much. */
    private static final long BYTES_PER_CHARACTER = 900;

    private static final long MEGABYTE = 1 << 20;
    private static final long WARN_FROM_MEGABYTES = 512;

    private TriggerMemory() {}

    /** Returns a warning about the table whose writes take the most memory; empty if all of them take little. */
    static Optional<String> warning(Dialect dialect, List<WatchedTable> tables) {
        Map<String, Long> characters = new HashMap<>();
        for (WatchedTable table : tables) {
            List<Step> triggers = new TableTriggers(dialect, table, tables).steps();
            characters.put(
                    table.name(),
                    triggers.stream().mapToLong(step -> step.sql().length()).sum());
        }
        String worst = "";
        long most = 0;
        for (WatchedTable table : tables) {
            long sum = reachedFrom(table, tables).stream()
                    .mapToLong(name -> characters.getOrDefault(name, 0L))
                    .sum();
            if (sum > most) {
                worst = table.name();
                most = sum;
            }
        }
        long megabytes = most * BYTES_PER_CHARACTER / MEGABYTE;
        return megabytes < WARN_FROM_MEGABYTES
                ? Optional.empty()
                : Optional.of("a write to " + worst + " makes the server load the undo triggers of all tables that its"
                        + " foreign key cascades reach. That may take seconds and up to " + megabytes
                        + " MB of memory for each session"
                        + " that writes at the same time, even if it does not use Nemcon: use two-phase mode if the"
                        + " server lacks"
                        + " that memory");
    }

    /** Returns the tables that cascades reach, and those that their foreign keys make the server or the guards read. */
    private static Set<String> reachedFrom(WatchedTable start, List<WatchedTable> tables) {
        Set<String> reached = new HashSet<>(Set.of(start.name()));
        Queue<WatchedTable> waiting = new ArrayDeque<>(List.of(start));
        Set<String> read = new HashSet<>(reached);
        while (!waiting.isEmpty()) {
            WatchedTable table = waiting.remove();
            table.toParents().forEach(reference -> read.add(reference.parent()));
            for (Reference reference : table.toChildren()) {
                read.add(reference.child());
                if ((reference.actsOnDelete() || reference.actsOnUpdate()) && reached.add(reference.child())) {
                    waiting.add(WatchedTable.named(reference.child(), tables));
                }
            }
        }
        return read;
    }
}
