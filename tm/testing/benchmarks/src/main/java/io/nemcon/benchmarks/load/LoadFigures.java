package io.nemcon.benchmarks.load;

import io.nemcon.benchmarks.result.Figure;
import io.nemcon.benchmarks.result.Row;
import java.util.EnumMap;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The result of one measure. Immutable.
 *
 * @param workload by the name that results have
 * @param threads that worked at once
 * @param count how often something was done
 * @param beganMs when the measured time began, in milliseconds since 1970
 * @param seconds the measured time
 * @param cpuSeconds processor time within it: of the process that measured, and of the system's servers
 */
public record LoadFigures(
        String workload,
        int threads,
        long count,
        long beganMs,
        double seconds,
        double p50Ms,
        double p99Ms,
        double cpuSeconds) {

    private static final double NANOS_A_MILLI = 1e6;
    private static final double NANOS_A_SECOND = 1e9;

    public static LoadFigures of(
            String workload, int threads, Histogram latenciesNs, long beganMs, long measuredNs, long cpuNs) {
        return new LoadFigures(
                workload,
                threads,
                latenciesNs.getTotalCount(),
                beganMs,
                measuredNs / NANOS_A_SECOND,
                latenciesNs.getValueAtPercentile(50) / NANOS_A_MILLI,
                latenciesNs.getValueAtPercentile(99) / NANOS_A_MILLI,
                cpuNs / NANOS_A_SECOND);
    }

    /**
     * Returns a row of the result.
     *
     * @param rate the figure of how often something was done in a second
     */
    public Row row(Enum<?> system, Figure rate) {
        Map<Figure, @Nullable Double> figures = new EnumMap<>(Figure.class);
        figures.put(rate, count / seconds);
        figures.put(Figure.p50Ms, p50Ms);
        figures.put(Figure.p99Ms, p99Ms);
        if (rate == Figure.tps) {
            figures.put(Figure.cpuMsPerTx, 1_000 * cpuSeconds / Math.max(1, count));
            figures.put(Figure.forcesPerTx, null); // counted in a run of its own
        }
        return new Row(workload, system.toString(), threads, figures);
    }
}
