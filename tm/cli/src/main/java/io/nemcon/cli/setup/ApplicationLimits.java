package io.nemcon.cli.setup;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that limit what the credential of an application allows. */
final class ApplicationLimits {

    @Option(
            names = "--resources",
            paramLabel = "NAMES",
            description = "Databases and brokers that the application may use, comma-separated. A name that ends with *"
                    + " is a prefix. Default: all.")
    private @Nullable String resources;

    @Option(
            names = "--locks",
            paramLabel = "NAMES",
            description = "Locks and elections that it may take. Default: all.")
    private @Nullable String locks;

    @Option(names = "--services", paramLabel = "NAMES", description = "Services that it may register. Default: all.")
    private @Nullable String services;

    @Option(
            names = "--joins",
            paramLabel = "NAMES",
            description = "Other credentials whose transactions it may join. Default: none.")
    private @Nullable String joins;

    /** Returns the limits that were given, by their field in the credentials file. */
    Map<String, String> fields() {
        Map<String, String> fields = new LinkedHashMap<>();
        put(fields, "resources", resources);
        put(fields, "locks", locks);
        put(fields, "services", services);
        put(fields, "joins", joins);
        return fields;
    }

    private static void put(Map<String, String> fields, String field, @Nullable String names) {
        if (names == null) {
            return;
        }
        if (names.contains(";")) {
            throw new IllegalArgumentException("--" + field + ": separate names with commas, not semicolons");
        }
        fields.put(field, Quoting.requireOneLine("--" + field, names));
    }
}
