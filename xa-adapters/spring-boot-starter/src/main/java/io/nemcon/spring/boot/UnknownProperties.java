package io.nemcon.spring.boot;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import java.beans.PropertyDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Finds properties below {@code nemcon} that have no effect, and names the nearest one that has. */
final class UnknownProperties {

    private static final Logger LOG = LoggerFactory.getLogger(UnknownProperties.class);

    private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("nemcon");
    private static final ConfigurationPropertyName DATABASES = ConfigurationPropertyName.of(NamedDatabases.PREFIX);

    /** The list of properties that the build writes for IDEs. */
    private static final String METADATA = "META-INF/spring-configuration-metadata.json";

    private static final Pattern PROPERTY =
            Pattern.compile("\"name\": \"(nemcon\\.[a-z.-]+)\",\\s*\"type\": \"([^\"]+)\"");

    /** The most edits by which the name of a variable may differ from that of a property to count as a typing error. */
    private static final int TYPING_ERRORS_MAX = 2;

    /** @param isMap whether any key may follow the name */
    private record Known(ConfigurationPropertyName name, boolean isMap) {
        boolean covers(ConfigurationPropertyName given) {
            return name.equals(given)
                    || name.isAncestorOf(given) && (isMap || given.isNumericIndex(name.getNumberOfElements()));
        }
    }

    private UnknownProperties() {}

    /** Reports each unknown property, or that the known ones could not be read. */
    static void report(Environment environment, ClassLoader loader, RiskRegistry risks) {
        List<Known> general = readMetadata(loader);
        if (general.isEmpty()) {
            risks.notChecked(
                    RiskKind.UNKNOWN_PROPERTY,
                    "",
                    "The names of the properties are not checked, because the starter's " + METADATA + " could not be"
                            + " read. Keep that file when you package the application");
        }
        find(environment, general)
                .forEach((property, message) -> risks.report(RiskKind.UNKNOWN_PROPERTY, property, message));
    }

    /** Returns a message for each unknown property, by its name. */
    static Map<String, String> find(Environment environment) {
        return find(environment, readMetadata(UnknownProperties.class.getClassLoader()));
    }

    private static Map<String, String> find(Environment environment, List<Known> general) {
        Map<String, String> messages = new LinkedHashMap<>();
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            if (!general.isEmpty() && source instanceof IterableConfigurationPropertySource properties) {
                properties.stream().filter(ROOT::isAncestorOf).forEach(given -> check(given, source, general)
                        .ifPresent(nearest -> messages.put(
                                given.toString(),
                                "the property " + given + " is unknown and has no effect; the nearest known one is "
                                        + nearest)));
            }
        }
        return messages;
    }

    /** Returns the nearest known name if this one is to be reported. */
    private static Optional<ConfigurationPropertyName> check(
            ConfigurationPropertyName given, ConfigurationPropertySource source, List<Known> general) {
        boolean ofDatabase = DATABASES.isAncestorOf(given);
        List<Known> known = new ArrayList<>(general);
        if (ofDatabase) {
            addPropertiesOf(DatabaseProperties.class, given.chop(DATABASES.getNumberOfElements() + 1), known);
        }
        if (known.stream().anyMatch(one -> one.covers(given))) {
            return Optional.empty();
        }
        ConfigurationPropertyName nearest = known.stream()
                .map(Known::name)
                .min(Comparator.comparing((ConfigurationPropertyName name) -> !name.isAncestorOf(given))
                        .thenComparingInt(name -> distance(name, given)))
                .orElseThrow();
        if (!isSharedWithOtherPrograms(source)) {
            return Optional.of(nearest);
        }
        // A variable has an underscore for a hyphen too, so its name cannot be split into elements.
        int distance = distance(nearest, given);
        boolean meantAsProperty = distance <= TYPING_ERRORS_MAX || nearest.isAncestorOf(given);
        boolean mayBeBound = ofDatabase || known.stream().anyMatch(one -> distance(one.name(), given) == 0);
        return meantAsProperty && !mayBeBound ? Optional.of(nearest) : Optional.empty();
    }

    /** The command line, Kubernetes and Maven also have variables and system properties with this prefix. */
    private static boolean isSharedWithOtherPrograms(ConfigurationPropertySource source) {
        return source.getUnderlyingSource() instanceof PropertySource<?> underlying
                && (underlying instanceof SystemEnvironmentPropertySource
                        || underlying.getName().equals(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME));
    }

    private static void addPropertiesOf(Class<?> type, ConfigurationPropertyName prefix, List<Known> known) {
        for (PropertyDescriptor property : BeanUtils.getPropertyDescriptors(type)) {
            if (property.getWriteMethod() != null) {
                Class<?> value = property.getPropertyType();
                ConfigurationPropertyName name = prefix.append(DataObjectPropertyName.toDashedForm(property.getName()));
                if (value == HikariConfig.class || value == DatabaseProperties.Liquibase.class) {
                    addPropertiesOf(value, name, known);
                } else {
                    known.add(new Known(name, Map.class.isAssignableFrom(value)));
                }
            }
        }
    }

    /** Returns nothing if the application was packaged without the starter's metadata. */
    private static List<Known> readMetadata(ClassLoader loader) {
        List<Known> known = new ArrayList<>();
        try {
            for (URL file : Collections.list(loader.getResources(METADATA))) {
                try (InputStream in = file.openStream()) {
                    addPropertiesIn(new String(in.readAllBytes(), StandardCharsets.UTF_8), known);
                }
            }
        } catch (IOException unreadable) {
            LOG.debug(
                    "the names of the properties are not checked, because {} could not be read", METADATA, unreadable);
            return List.of();
        }
        return known;
    }

    private static void addPropertiesIn(String metadata, List<Known> known) {
        Matcher property = PROPERTY.matcher(metadata);
        property.region(Math.max(0, metadata.indexOf("\"properties\": [")), metadata.length());
        while (property.find()) {
            if (!property.group(1).equals(NamedDatabases.PREFIX)) {
                known.add(new Known(
                        ConfigurationPropertyName.of(property.group(1)),
                        property.group(2).startsWith(Map.class.getName())));
            }
        }
    }

    /** Returns the Levenshtein distance of the names' letters and digits. */
    private static int distance(ConfigurationPropertyName first, ConfigurationPropertyName second) {
        String from = letters(first);
        String to = letters(second);
        int[] row = new int[to.length() + 1];
        Arrays.setAll(row, column -> column);
        for (int i = 0; i < from.length(); i++) {
            int diagonal = row[0]++;
            for (int j = 0; j < to.length(); j++) {
                int replaced = diagonal + (from.charAt(i) == to.charAt(j) ? 0 : 1);
                diagonal = row[j + 1];
                row[j + 1] = Math.min(replaced, Math.min(row[j], row[j + 1]) + 1);
            }
        }
        return row[to.length()];
    }

    private static String letters(ConfigurationPropertyName name) {
        return name.toString().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }
}
