package io.nemcon.cli.operator;

import io.nemcon.core.id.ForeignText;
import io.nemcon.core.text.Durations;
import java.time.Instant;
import java.util.Locale;

/** Formats texts, times and ages for a terminal. */
public final class Text {

    private Text() {}

    /**
     * Returns a text that others wrote, such as a name in a database or a server's message, on one line and without
     * control characters, so that it can't take over the terminal.
     */
    public static String clean(String text) {
        return ForeignText.shown(text);
    }

    public static String cut(String text, int width) {
        return text.length() <= width ? text : text.substring(0, Math.max(0, width - 3)) + "...";
    }

    /**
     * Returns the time since then in its largest unit: {@code 42 s}, {@code 5 min}, {@code 3 h}, {@code 9 d}; a dash if
     * {@code sinceMs} is 0.
     */
    public static String age(long sinceMs, long nowMs) {
        if (sinceMs == 0) {
            return "-";
        }
        return Durations.rounded(Math.max(0, nowMs - sinceMs)); // the leader's clock may be ahead of the one here
    }

    /** Returns a time, and how long ago it was. */
    public static String moment(long atMs, long nowMs) {
        return atMs == 0 ? "never" : Instant.ofEpochMilli(atMs) + ", " + age(atMs, nowMs) + " ago";
    }

    public static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
