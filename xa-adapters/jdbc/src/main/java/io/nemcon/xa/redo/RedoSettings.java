package io.nemcon.xa.redo;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a resource's redo log.
 *
 * @param folder the folder for its files
 * @param fileRetention how long files are kept
 * @param databaseRetention how long changes are kept in the database; null to leave the database's setting unchanged
 * @param sizeBytesMax the maximum total size of the files
 */
public record RedoSettings(
        Path folder, Duration fileRetention, @Nullable Duration databaseRetention, long sizeBytesMax) {

    /** Prefix of the names of these settings among a resource's properties. */
    public static final String PROPERTY_PREFIX = "nemcon.redo.";

    public static final Duration DEFAULT_FILE_RETENTION = Duration.ofDays(7);

    public static final long DEFAULT_SIZE_BYTES_MAX = 100L << 30;

    private static final Pattern NUMBER_WITH_UNIT = Pattern.compile("(\\d{1,15}) ?([A-Za-z]*)");

    /**
     * Reads the settings from a resource's properties; null if no folder is set, so that no redo log is kept.
     *
     * @throws IllegalArgumentException if a value is invalid; the message names the key
     */
    public static @Nullable RedoSettings of(Map<String, String> properties) {
        String folder = properties.getOrDefault(PROPERTY_PREFIX + "folder", "");
        String fileRetention = properties.getOrDefault(PROPERTY_PREFIX + "keep", "");
        String databaseRetention = properties.getOrDefault(PROPERTY_PREFIX + "keepInDatabase", "");
        String sizeBytesMax = properties.getOrDefault(PROPERTY_PREFIX + "sizeMax", "");
        if (folder.isEmpty()) {
            if (!(fileRetention + databaseRetention + sizeBytesMax).isEmpty()) {
                throw new IllegalArgumentException(
                        "redo.keep, redo.keepInDatabase and redo.sizeMax require redo.folder, which is not set");
            }
            return null;
        }
        return new RedoSettings(
                Path.of(folder),
                fileRetention.isEmpty() ? DEFAULT_FILE_RETENTION : parseDuration("redo.keep", fileRetention),
                databaseRetention.isEmpty() ? null : parseDuration("redo.keepInDatabase", databaseRetention),
                sizeBytesMax.isEmpty() ? DEFAULT_SIZE_BYTES_MAX : parseSize(sizeBytesMax));
    }

    private static Duration parseDuration(String key, String text) {
        Matcher parts = NUMBER_WITH_UNIT.matcher(text);
        if (parts.matches()) {
            long count = Long.parseLong(parts.group(1));
            Duration unit = switch (parts.group(2)) {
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

    private static long parseSize(String text) {
        Matcher parts = NUMBER_WITH_UNIT.matcher(text);
        if (parts.matches()) {
            int shift = switch (parts.group(2)) {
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
