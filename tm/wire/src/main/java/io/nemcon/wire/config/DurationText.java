package io.nemcon.wire.config;

import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses durations such as {@code 500ms}, {@code 30s}, {@code 5min}, {@code 2h} and {@code 7d}. A space may precede the
 * unit, as it does in messages, and {@code m} stands for {@code min}.
 */
public final class DurationText {

    private static final Pattern SHAPE = Pattern.compile("(\\d{1,9})\\s*(ms|s|m|min|h|d)");

    private static final Pattern BARE = Pattern.compile("\\d{1,9}");

    private DurationText() {}

    /** @throws IllegalArgumentException with a sentence that says what is taken */
    public static Duration parse(String text) {
        Matcher matcher = SHAPE.matcher(text.toLowerCase(Locale.ROOT));
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "a duration is a number and one of ms, s, min, h, d, such as 500ms or 7d");
        }
        long number = Long.parseLong(matcher.group(1));
        return switch (matcher.group(2)) {
            case "ms" -> Duration.ofMillis(number);
            case "s" -> Duration.ofSeconds(number);
            case "m", "min" -> Duration.ofMinutes(number);
            case "h" -> Duration.ofHours(number);
            default -> Duration.ofDays(number);
        };
    }

    /**
     * Like {@link #parse}, but a number alone is milliseconds, as in the options of commands.
     *
     * @throws IllegalArgumentException with a sentence that says what is taken
     */
    public static Duration parseOrMillis(String text) {
        return BARE.matcher(text).matches() ? Duration.ofMillis(Long.parseLong(text)) : parse(text);
    }
}
