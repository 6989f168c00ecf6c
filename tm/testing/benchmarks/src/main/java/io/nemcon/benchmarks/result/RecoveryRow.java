package io.nemcon.benchmarks.result;

import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Time to recover the branches of a killed application; the median of several rounds. Immutable.
 *
 * @param branches that the application was to leave
 * @param inDoubt prepared when it was gone: a few may have been carried out before, between decision and kill
 * @param emptyMs from the kill until no branch was prepared
 * @param firstWriterMs from the kill until the first of those who waited for a locked row had written
 * @param lastWriterMs the same for the last of them
 * @param asDecided whether each transaction ended in both databases as it was decided
 */
public record RecoveryRow(
        int branches, int rounds, int inDoubt, long emptyMs, long firstWriterMs, long lastWriterMs, boolean asDecided) {

    static final List<FigureTable.Column<RecoveryRow>> COLUMNS = List.of(
            FigureTable.number("branches", RecoveryRow::branches),
            FigureTable.number("in doubt", RecoveryRow::inDoubt),
            FigureTable.number("none left", row -> row.emptyMs + " ms"),
            FigureTable.number("first writer", row -> row.firstWriterMs + " ms"),
            FigureTable.number("last writer", row -> row.lastWriterMs + " ms"),
            FigureTable.text("as decided", row -> row.asDecided ? "yes" : "NO"));

    /** The medians, each by itself. */
    public static RecoveryRow median(List<RecoveryRow> rounds) {
        return new RecoveryRow(
                rounds.get(0).branches,
                rounds.size(),
                (int) median(rounds, RecoveryRow::inDoubt),
                median(rounds, RecoveryRow::emptyMs),
                median(rounds, RecoveryRow::firstWriterMs),
                median(rounds, RecoveryRow::lastWriterMs),
                rounds.stream().allMatch(RecoveryRow::asDecided));
    }

    private static long median(List<RecoveryRow> rounds, ToLongFunction<RecoveryRow> figure) {
        return rounds.stream().mapToLong(figure).sorted().toArray()[rounds.size() / 2];
    }

    @Override
    public String toString() {
        return FigureTable.describe(COLUMNS, this);
    }
}
