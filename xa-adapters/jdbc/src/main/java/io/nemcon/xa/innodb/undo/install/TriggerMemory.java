package io.nemcon.xa.innodb.undo.install;

import io.nemcon.core.text.Plurals;
import io.nemcon.xa.innodb.undo.dialect.Dialect;
import io.nemcon.xa.innodb.undo.model.Reference;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.innodb.undo.trigger.TableTriggers;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

/**
 * Estimates the server's memory for guards. The server parses a table's triggers for each instance that it opens, and
 * keeps them in its table cache. Before a statement runs, MariaDB also opens every table that a cascade could reach,
 * once for each session that runs such a statement at the same time.
 */
final class TriggerMemory {

    /** Memory for each character of the triggers that are counted here; MariaDB 10.11 took up to this much. */
    private static final long BYTES_PER_CHARACTER = 900;

    private static final long MEGABYTE = 1 << 20;
    private static final long WARN_FROM_MEGABYTES = 512;

    /** Memory for each character of the triggers of an open table, as MySQL 8.4 and MariaDB 11.4 take it. */
    private static final long CACHED_BYTES_PER_CHARACTER = 160;

    private static final long WARN_OF_CACHE_FROM_MEGABYTES = 128;

    /**
     * The server's cache of open tables.
     *
     * @param size how many open instances of tables it keeps
     * @param partitions each of these opens a table anew for the sessions that it serves
     */
    record TableCache(long size, long partitions) {
        static TableCache of(Catalog catalog) throws SQLException {
            return catalog.query(
                            "SELECT @@table_open_cache, @@table_open_cache_instances",
                            row -> new TableCache(row.getLong(1), row.getLong(2)))
                    .get(0);
        }
    }

    private TriggerMemory() {}

    /** Returns a warning about the triggers in the whole table cache; empty if they take little memory. */
    static Optional<String> cacheWarning(Dialect dialect, List<WatchedTable> tables, TableCache cache) {
        long characters = characters(dialect, tables).values().stream()
                .mapToLong(Long::longValue)
                .sum();
        long bytesPerInstance = characters * CACHED_BYTES_PER_CHARACTER / Math.max(1, tables.size());
        long megabytes = Math.min(cache.size(), tables.size() * cache.partitions()) * bytesPerInstance / MEGABYTE;
        if (megabytes < WARN_OF_CACHE_FROM_MEGABYTES) {
            return Optional.empty();
        }
        return Optional.of("the server keeps the undo triggers in memory for each open instance of a table, even if the"
                + " table is only read: about " + megabytes + " MB for " + Plurals.count(tables.size(), "table")
                + " with table_open_cache_instances = " + cache.partitions() + ", and up to "
                + cache.size() * bytesPerInstance / MEGABYTE + " MB if concurrent sessions fill table_open_cache = "
                + cache.size() + "; if the server lacks that memory, lower these two settings, or guard only the tables"
                + " that transactions change");
    }

    /** Returns the length of each table's triggers, by its name. */
    private static Map<String, Long> characters(Dialect dialect, List<WatchedTable> tables) {
        Map<String, Long> characters = new HashMap<>();
        for (WatchedTable table : tables) {
            List<Step> triggers = new TableTriggers(dialect, table, tables).steps();
            characters.put(
                    table.name(),
                    triggers.stream().mapToLong(step -> step.sql().length()).sum());
        }
        return characters;
    }

    /** Returns a warning about the table whose writes take the most memory; empty if all of them take little. */
    static Optional<String> warning(Dialect dialect, List<WatchedTable> tables) {
        Map<String, Long> characters = characters(dialect, tables);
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
