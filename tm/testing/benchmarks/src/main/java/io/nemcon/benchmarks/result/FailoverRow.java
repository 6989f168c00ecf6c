package io.nemcon.benchmarks.result;

import java.util.List;

/**
 * What the transactions of one system noticed when leaders were killed. Immutable.
 *
 * @param medianMs from the kill to the next commit, of a transaction that began after it
 * @param worstMs the longest of these times
 * @param longestPauseMs longest time without a commit, from a kill until another node had led for a while
 */
public record FailoverRow(String system, int kills, long medianMs, long worstMs, long longestPauseMs) {

    static final List<FigureTable.Column<FailoverRow>> COLUMNS = List.of(
            FigureTable.text("system", FailoverRow::system),
            FigureTable.number("kills", FailoverRow::kills),
            FigureTable.number("next commit after, median", row -> row.medianMs + " ms"),
            FigureTable.number("worst", row -> row.worstMs + " ms"),
            FigureTable.number("longest time without a commit", row -> row.longestPauseMs + " ms"));

    /** The figures of one kill. */
    public record Kill(long nextCommitMs, long longestPauseMs) {

        @Override
        public String toString() {
            return "next commit after " + nextCommitMs + " ms, none for " + longestPauseMs + " ms at most";
        }
    }

    /** @param kills at least one */
    public static FailoverRow of(String system, List<Kill> kills) {
        long[] next = kills.stream().mapToLong(Kill::nextCommitMs).sorted().toArray();
        return new FailoverRow(
                system,
                kills.size(),
                next[next.length / 2],
                next[next.length - 1],
                kills.stream().mapToLong(Kill::longestPauseMs).max().orElseThrow());
    }
}
