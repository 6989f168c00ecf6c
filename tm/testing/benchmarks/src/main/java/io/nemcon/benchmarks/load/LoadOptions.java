package io.nemcon.benchmarks.load;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The options of a measure of speed. Immutable.
 *
 * @param threads how many work at once, one measure after the other
 * @param rounds in each of which every system has a turn
 * @param warmupSeconds of the same work before the first measure of a turn
 * @param seconds of each measure
 */
public record LoadOptions(List<Integer> threads, int rounds, int warmupSeconds, int seconds) {

    public LoadOptions {
        threads = List.copyOf(threads);
    }

    public int threadsMax() {
        return Collections.max(threads);
    }

    public LoadOptions withWarmupTimes(int factor) {
        return new LoadOptions(threads, rounds, factor * warmupSeconds, seconds);
    }

    /** For the result: how its figures came about. */
    public Map<String, String> inWords() {
        Map<String, String> words = new LinkedHashMap<>();
        words.put("rounds", Integer.toString(rounds));
        words.put("warmupSeconds", Integer.toString(warmupSeconds));
        words.put("seconds", Integer.toString(seconds));
        return words;
    }
}
