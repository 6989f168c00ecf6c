package io.nemcon.protocols.consul;

import static java.util.Objects.requireNonNull;

import io.nemcon.protocols.http.RefusedException;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads durations as Consul writes them, such as {@code 500ms}, {@code 1.5s} or {@code 1m30s}. */
final class GoDurations {
    private static final Pattern PART = Pattern.compile("([0-9]{1,18}(?:\\.[0-9]{0,18})?)(ns|us|µs|ms|s|m|h)");
    private static final Map<String, Double> NANOS =
            Map.of("ns", 1.0, "us", 1e3, "µs", 1e3, "ms", 1e6, "s", 1e9, "m", 6e10, "h", 3.6e12);

    /** A longer duration is cut to this, so that no sum of times overflows. */
    private static final Duration LONGEST = Duration.ofDays(3_650);

    private GoDurations() {}

    /**
     * Returns zero for an empty text.
     *
     * @throws RefusedException if the text is no duration
     */
    static Duration parse(String name, String text) {
        double nanos = 0;
        Matcher part = PART.matcher(text);
        for (int at = text.equals("0") ? 1 : 0; at < text.length(); at = part.end()) {
            if (!part.region(at, text.length()).lookingAt()) {
                throw RefusedException.badRequest(
                        name + " has to be a duration with a unit, such as 10s, not '" + text + "'");
            }
            nanos += Double.parseDouble(part.group(1)) * requireNonNull(NANOS.get(part.group(2)));
        }
        return Duration.ofNanos(Math.min((long) nanos, LONGEST.toNanos()));
    }
}
