package io.nemcon.agent.internal;

import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * What the counter table of a database contains.
 *
 * @param database the random id in the table; 0 if the table is missing or empty
 * @param server a checksum of the server's id, or in PostgreSQL of the database's; 0 if it is unknown
 * @param steps by writer
 */
public record CounterRows(String tableName, long database, long server, Map<Long, Long> steps) {

    /** The key of the row in which each step stores {@link #endedBelow}. */
    public static final long ENDED_BELOW_KEY = -2;

    /**
     * Returns the number below which all transactions had ended at the newest step, on the server where that was made; 0 if it
     * is unknown.
     */
    public long endedBelow() {
        return steps.getOrDefault(ENDED_BELOW_KEY, 0L);
    }

    /** Returns the key of the row that has the time of this writer's last step, in milliseconds since 1970. */
    public static long timeKeyOf(long writer) {
        return -writer;
    }

    /**
     * Returns a time up to which the database has all commits; 0 if none is known. A running writer that has lost nothing
     * may have made steps after the loss, so its time does not count.
     *
     * @param unharmed the running writers that have lost neither a step nor a commit
     */
    public long completeUntilMs(List<Long> unharmed) {
        Set<Long> tooLate = unharmed.stream().map(CounterRows::timeKeyOf).collect(Collectors.toSet());
        return steps.entrySet().stream()
                .filter(row -> row.getKey() < ENDED_BELOW_KEY && !tooLate.contains(row.getKey()))
                .mapToLong(Map.Entry::getValue)
                .max()
                .orElse(0);
    }

    /** Returns a checksum that is 0 only for the empty text. */
    public static long checksum(String text) {
        return text.isEmpty()
                ? 0
                : UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits();
    }

    /** Returns the checksum of the table's name, which is the same however a driver quotes it. */
    public long table() {
        return checksum(tableName.replaceAll("[\"`]", "").toLowerCase(Locale.ROOT));
    }

    /** Whether the counter was written to a table of this name that has had another id. */
    public boolean hasOtherIdThan(Counter counter) {
        return counter.table() == table() && counter.database() != database;
    }

    /** Returns the value of the counter's row; 0 if there is none. */
    public long stepsOf(Counter counter) {
        return counter.table() == table() && counter.database() == database
                ? steps.getOrDefault(counter.writer(), 0L)
                : 0;
    }

    /**
     * Describes how these rows show that the database has lost this step; empty if they do not.
     *
     * @param mustHaveTable whether a table that is gone counts as lost if the server has changed too. Otherwise, and
     *     always on the same server, somebody has dropped or emptied it on purpose
     */
    public Optional<String> lossOf(Counter counter, boolean mustHaveTable) {
        if (counter.table() != table() || counter.steps() == 0) {
            return Optional.empty();
        }
        if (counter.database() != database) {
            return mustHaveTable && server != 0 && counter.server() != 0 && server != counter.server()
                    ? Optional.of("the server or the database was restarted or replaced, and the table " + tableName
                            + " is missing, empty or another one: this is a state from before the first transaction over"
                            + " several databases, a schema that was cleaned, or another database")
                    : Optional.empty();
        }
        long found = stepsOf(counter);
        return found >= counter.steps()
                ? Optional.empty()
                : Optional.of("the commit counter of session " + counter.session() + " had reached " + counter.steps()
                        + ", but its row in " + tableName + (found == 0 ? " is missing" : " has " + found)
                        + ". A process raises its counter once a second while it commits, so its last commits are"
                        + " missing, and those of others from the same time on");
    }
}
