package io.nemcon.core.ledger;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;

/**
 * Record of operators' commands and their results, in order. Bounded by {@link Limits#AUDIT_ROWS_MAX} and, whenever
 * something is added, by {@link Limits#AUDIT_AGE_MS_MAX}. The commands are kept as they came, and get their words when
 * somebody asks: so these may change from release to release.
 */
final class Audit {

    /** Time within which the same command counts as said again: a client that got no answer repeats it. */
    private static final long AGAIN_MS = 600_000;

    /**
     * One row.
     *
     * @param lastMs when it was said for the last time
     * @param refusal the words of the refusal; empty if it was carried out. Not part of the state that is hashed, for
     *     releases may refuse in other words
     * @param affected the holders from whom a lock was taken; otherwise empty. Not hashed either
     */
    record Said(
            long row,
            long atMs,
            long lastMs,
            int times,
            Command.FromOperator command,
            String refusal,
            String affected) {

        Said(long row, long atMs, long lastMs, int times, Command.FromOperator command, String refusal) {
            this(row, atMs, lastMs, times, command, refusal, "");
        }

        Said affecting(String holders) {
            return new Said(row, atMs, lastMs, times, command, refusal, holders);
        }

        private boolean isSame(Said later) {
            return command.equals(later.command)
                    && refusal.isEmpty() == later.refusal.isEmpty()
                    && later.atMs - lastMs <= AGAIN_MS
                    && times < Integer.MAX_VALUE;
        }

        private Said again(long nowMs) {
            return new Said(row, atMs, nowMs, times + 1, command, refusal, affected);
        }
    }

    private final Deque<Said> rows = new ArrayDeque<>();

    void add(Said said) {
        forget(said.lastMs());
        Said before = rows.peekLast();
        if (before != null && before.isSame(said)) {
            rows.removeLast();
            rows.addLast(before.again(said.lastMs()));
            return;
        }
        keep(said);
    }

    /** Adds a row as it is. */
    void keep(Said said) {
        rows.addLast(said);
        if (rows.size() > Limits.AUDIT_ROWS_MAX) {
            rows.removeFirst();
        }
    }

    /** Removes the rows that are too old by now. */
    void forget(long nowMs) {
        while (!rows.isEmpty() && nowMs - rows.getFirst().lastMs() > Limits.AUDIT_AGE_MS_MAX) {
            rows.removeFirst();
        }
    }

    boolean isEmpty() {
        return rows.isEmpty();
    }

    /** Returns the rows, the oldest first. */
    Collection<Said> all() {
        return rows;
    }

    Iterator<Said> newestFirst() {
        return rows.descendingIterator();
    }

    boolean namesAnybody() {
        return rows.stream().anyMatch(said -> !said.affected().isEmpty());
    }

    void writeAffected(ByteWriter out) {
        rows.forEach(said -> out.writeString(said.affected()));
    }

    void readAffected(ByteReader in) {
        for (int left = rows.size(); left > 0; left--) {
            rows.addLast(rows.removeFirst().affecting(in.readString()));
        }
    }

    void hashInto(StateHash hash) {
        hash.add(rows.size());
        for (Said said : rows) {
            hash.add(said.row()).add(said.atMs()).add(said.lastMs()).add(said.times());
            hash.add(CommandCodec.encode(said.command())).add(said.refusal().isEmpty() ? 0 : 1);
        }
    }
}
