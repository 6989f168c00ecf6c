package io.nemcon.wire.config;

import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireSecurity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Parses the values of a configuration. A value that can't be parsed is recorded as a fault, and some stand-in is
 * returned.
 */
public final class ConfigReader {

    private final ConfigValues values;

    public ConfigReader(ConfigValues values) {
        this.values = values;
    }

    /**
     * Reads any text. Quotes and number signs are taken as a part of it, with a warning in case they were not meant.
     */
    public String text(Setting setting, String otherwise) {
        String text = values.get(setting);
        String doubt = Spelling.doubt(text);
        if (!doubt.isEmpty()) {
            values.doubt(setting, doubt);
        }
        return text.isEmpty() ? otherwise : text;
    }

    /** Reads a text that has no quotes of its own, such as a URL. Quotes around it are removed. */
    public String quotable(Setting setting) {
        String plain = Spelling.unquoted(values.get(setting));
        values.settle(setting, plain);
        return plain;
    }

    /** Reads the path of a file, which has to exist and be readable; null if the value is empty. */
    public @Nullable Path file(Setting setting) {
        String text = values.get(setting);
        if (text.isEmpty()) {
            return null;
        }
        Path path = path(setting, Files::isReadable);
        if (path != null && !Files.isReadable(path)) {
            values.fault(setting, "there is no such file, or it can't be read");
        }
        return path;
    }

    /** Reads the path of a folder, which may not exist yet; null if the value is empty or no path. */
    public @Nullable Path folder(Setting setting) {
        return values.get(setting).isEmpty() ? null : path(setting, ConfiguredPaths::holdsFiles);
    }

    private @Nullable Path path(Setting setting, Predicate<Path> isThere) {
        try {
            ConfiguredPaths.Place place = ConfiguredPaths.find(values.get(setting), values.fileOf(setting), isThere);
            if (!place.doubt().isEmpty()) {
                values.doubt(setting, place.doubt());
            }
            values.settle(setting, place.path().toString());
            return place.path();
        } catch (InvalidPathException bad) {
            values.fault(setting, "not a valid path: " + bad.getReason());
            return null;
        }
    }

    private String plain(Setting setting) {
        String plain = Spelling.plain(values.get(setting));
        values.settle(setting, plain);
        return plain;
    }

    public boolean flag(Setting setting) {
        String text = plain(setting);
        if (!text.equals("true") && !text.equals("false")) {
            values.fault(setting, "it must be true or false");
        }
        return text.equals("true");
    }

    /** Reads a whole number within these bounds; returns the lower one if it is none. */
    public int number(Setting setting, int least, int most) {
        try {
            int number = Integer.parseInt(plain(setting));
            if (number >= least && number <= most) {
                return number;
            }
        } catch (NumberFormatException noNumber) {
            // reported below, with the bounds
        }
        values.fault(setting, "it must be a whole number from " + least + " to " + most);
        return least;
    }

    public Duration duration(Setting setting) {
        try {
            return DurationText.parse(plain(setting));
        } catch (IllegalArgumentException bad) {
            values.fault(setting, String.valueOf(bad.getMessage()));
            return Duration.ofSeconds(1);
        }
    }

    public WireEndpoint endpoint(Setting setting, WireEndpoint otherwise) {
        String text = plain(setting);
        if (text.isEmpty()) {
            return otherwise;
        }
        try {
            return WireEndpoint.parse(text);
        } catch (IllegalArgumentException bad) {
            values.fault(setting, String.valueOf(bad.getMessage()));
            return otherwise;
        }
    }

    /** Reads endpoints, separated by commas; none if the value is empty. */
    public List<WireEndpoint> endpoints(Setting setting) {
        List<WireEndpoint> endpoints = new ArrayList<>();
        String text = plain(setting);
        if (text.isEmpty()) {
            return endpoints;
        }
        for (String one : text.split(",", -1)) {
            try {
                endpoints.add(WireEndpoint.parse(one.trim()));
            } catch (IllegalArgumentException bad) {
                values.fault(setting, String.valueOf(bad.getMessage()));
            }
        }
        return endpoints;
    }

    /** Reads a secret from the configuration itself, or from a file; null if it is in neither. */
    public @Nullable String secret(Setting inline, Setting inFile) {
        String text = text(inline, "");
        if (values.get(inFile).isEmpty()) {
            return text.isEmpty() ? null : text;
        }
        if (!text.isEmpty()) {
            values.fault(inline.key() + " and " + inFile.key() + " are both set; keep one");
        }
        return secret(inFile);
    }

    /** Reads a secret from a file, as {@link TextFile#secret} does; null if there is no file. */
    public @Nullable String secret(Setting inFile) {
        Path file = file(inFile);
        if (file == null) {
            return null;
        }
        try {
            return TextFile.secret(file);
        } catch (IOException unreadable) {
            values.fault(inFile, "can't be read: " + unreadable.getMessage());
            return null;
        }
    }

    /** Returns the path of a file that {@link #secret} has read; null if there is no regular file to read again. */
    public @Nullable Path secretFile(Setting inFile) {
        Path file = values.get(inFile).isEmpty() ? null : path(inFile, Files::isReadable);
        return file != null && Files.isRegularFile(file) ? file : null;
    }

    /** Creates the security settings of a side; {@link WireSecurity#none} if the parts don't fit together. */
    public WireSecurity security(
            @Nullable Path certificate,
            @Nullable Path privateKey,
            @Nullable Path trust,
            boolean clientCertificateRequired,
            @Nullable String secret) {
        try {
            return new WireSecurity(certificate, privateKey, trust, clientCertificateRequired, secret);
        } catch (IllegalArgumentException inconsistent) {
            values.fault("security: " + inconsistent.getMessage());
            return WireSecurity.none();
        }
    }
}
