package io.nemcon.xa.redo;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a resource's redo log.
 *
 * @param folder folder of its files
 * @param keep how long files are kept
 * @param keepInDatabase how long changes are kept in the database; null to leave its setting as it is
 * @param sizeMax most bytes of all files together
 */
public record RedoSettings(
        Path folder, Duration keep, @Nullable Duration keepInDatabase, long sizeMax) {

    /** Prefix of the names of these settings among a resource's properties. */
    public static final String PREFIX = "nemcon.redo.";

    public static final Duration KEEP = Duration.ofDays(7);

    public static final long SIZE_MAX = 100L << 30;

    private static final Pattern NUMBER = Pattern.compile("(\\d{1,15}) ?([A-Za-z]*)");

    /**
     * Reads the settings from a resource's properties; null if no folder is set, so that no redo log is kept.
     *
     * @throws IllegalArgumentException if a value is invalid; the message names the key
     */
    public static @Nullable RedoSettings of(Map<String, String> properties) {
        String folder = properties.getOrDefault(PREFIX + "folder", "");
        String keep = properties.getOrDefault(PREFIX + "keep", "");
        String keepInDatabase = properties.getOrDefault(PREFIX + "keepInDatabase", "");
        String sizeMax = properties.getOrDefault(PREFIX + "sizeMax", "");
        if (folder.isEmpty()) {
            if (!(keep + keepInDatabase + sizeMax).isEmpty()) {
                throw new IllegalArgumentException(
                        "redo.keep, redo.keepInDatabase and redo.sizeMax require redo.folder, which is not set");
            }
            return null;
        }
        return new RedoSettings(
                Path.of(folder),
                keep.isEmpty() ? KEEP : duration("redo.keep", keep),
                keepInDatabase.isEmpty() ? null : duration("redo.keepInDatabase", keepInDatabase),
                sizeMax.isEmpty() ? SIZE_MAX : size(sizeMax));
    }

    private static Duration duration(String key, String text) {
        Matcher parts = NUMBER.matcher(text);
        if (parts.matches()) {
            long count = Long.parseLong(parts.group(1));
            Duration unit =
                    switch (parts.group(2)) {
                        case "d" -> Duration.ofDays(1);
                        case "h" -> Duration.ofHours(1);
                        case "m", "min" -> Duration.ofMinutes(1);
                        case "s" -> Duration.ofSeconds(1);
                        default -> Duration.ZERO;
                    };
            if (!unit.isZero() && count > 0 && count < 1_000_000) {
                return unit.multipliedBy(count);
            }
        }
        throw new IllegalArgumentException(key + "=" + text + ": write a duration such as 90s, 30min, 24h or 7d");
    }

    private static long size(String text) {
        Matcher parts = NUMBER.matcher(text);
        if (parts.matches()) {
            int shift =
                    switch (parts.group(2)) {
                        case "MB" -> 20;
                        case "GB" -> 30;
                        case "TB" -> 40;
                        default -> 0;
                    };
            long count = Long.parseLong(parts.group(1));
            if (shift > 0 && count > 0 && count < 1 << 20) {
                return count << shift;
            }
        }
        throw new IllegalArgumentException("redo.sizeMax=" + text + ": write a size such as 500MB, 100GB or 2TB");
    }
}
