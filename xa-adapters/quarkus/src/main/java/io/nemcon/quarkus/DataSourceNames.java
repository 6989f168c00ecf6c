package io.nemcon.quarkus;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/** Finds the names of data sources in the properties of Quarkus. */
final class DataSourceNames {

    /** Stands for the data source without a name, also in Nemcon's properties. */
    static final String DEFAULT = "default";

    private static final Pattern PROPERTY =
            Pattern.compile("quarkus\\.datasource\\.(?:\"?([^.\"*]+)\"?\\.)?(db-kind|jdbc\\.url|jdbc\\.transactions)");

    private DataSourceNames() {}

    /** Returns null if this is none of the properties that declare a data source, or say how it takes part. */
    static @Nullable String in(String property) {
        Matcher matcher = PROPERTY.matcher(property);
        return matcher.matches() ? Objects.requireNonNullElse(matcher.group(1), DEFAULT) : null;
    }

    static String enlistPropertyOf(String name) {
        return "nemcon.datasource." + name + ".enlist";
    }

    /** Returns those that take part. An application without any property has the default one. */
    static List<String> enlistedIn(Config config) {
        List<String> declared = StreamSupport.stream(config.getPropertyNames().spliterator(), false)
                .filter(property -> !property.endsWith(".transactions"))
                .map(DataSourceNames::in)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        return (declared.isEmpty() ? List.of(DEFAULT) : declared)
                .stream()
                        .filter(name -> config.getOptionalValue(enlistPropertyOf(name), Boolean.class)
                                .orElse(true))
                        .toList();
    }
}
