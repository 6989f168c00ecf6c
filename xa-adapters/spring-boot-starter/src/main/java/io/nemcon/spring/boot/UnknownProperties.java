package io.nemcon.spring.boot;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.text.EditDistance;
import io.nemcon.spring.boot.datasource.DatabaseProperties;
import io.nemcon.spring.boot.datasource.NamedDatabases;
import io.nemcon.spring.boot.datasource.PropertyNames;
import java.beans.PropertyDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Finds properties below {@code nemcon} that have no effect, and names the nearest one that has. Only a near miss is a
 * risk, because the application may keep values of its own there, and other programs their variables.
 */
final class UnknownProperties {

    private static final Logger LOG = LoggerFactory.getLogger(UnknownProperties.class);

    private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of("nemcon");
    private static final ConfigurationPropertyName DATABASES = ConfigurationPropertyName.of(NamedDatabases.PREFIX);

    /** The list of properties that the build writes for IDEs. */
    private static final String METADATA = "META-INF/spring-configuration-metadata.json";

    private static final Pattern PROPERTY =
            Pattern.compile("\"name\": \"(nemcon\\.[a-z.-]+)\",\\s*\"type\": \"([^\"]+)\"");

    /** Two short words that differ in two letters are rarely the same word, such as "home" and "name". */
    private static final int LETTERS_FOR_TWO_ERRORS = 8;

    /** The variables that Kubernetes and Docker set for a service whose name begins with "nemcon". */
    private static final Pattern SERVICE_LINK =
            Pattern.compile(".*\\.(port([.\\[]\\d+]?\\..*)?|service\\.(host|port(\\..*)?))");

    /** @param isMistake whether it was surely meant to take effect, and is not only logged */
    record Unknown(String property, String message, boolean isMistake) {}

    /** @param isMap whether any key may follow the name */
    private record Known(ConfigurationPropertyName name, boolean isMap, boolean isList) {
        boolean covers(ConfigurationPropertyName given) {
            return name.equals(given) || isMap && name.isAncestorOf(given);
        }

        /** @param byLetters whether an underscore in the given name may have stood for a hyphen */
        boolean isIndexedBy(ConfigurationPropertyName given, boolean byLetters) {
            return IntStream.range(1, given.getNumberOfElements())
                    .filter(given::isNumericIndex)
                    .mapToObj(given::chop)
                    .anyMatch(indexed -> byLetters ? distance(name, indexed) == 0 : name.equals(indexed));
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
        for (Unknown unknown : find(environment, general)) {
            if (unknown.isMistake()) {
                risks.report(RiskKind.UNKNOWN_PROPERTY, unknown.property(), unknown.message());
            } else {
                LOG.warn(unknown.message());
            }
        }
    }

    static List<Unknown> find(Environment environment) {
        return find(environment, readMetadata(UnknownProperties.class.getClassLoader()));
    }

    private static List<Unknown> find(Environment environment, List<Known> general) {
        List<ConfigurationPropertyName> set = PropertyNames.below(environment, ROOT.toString());
        List<Unknown> found = new ArrayList<>();
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            if (!general.isEmpty() && source instanceof IterableConfigurationPropertySource properties) {
                properties.stream()
                        .filter(ROOT::isAncestorOf)
                        .forEach(given -> check(given, source, general, set).ifPresent(found::add));
            }
        }
        return found.stream().distinct().toList();
    }

    /** @param set the names of all properties that have a value */
    private static Optional<Unknown> check(
            ConfigurationPropertyName given,
            ConfigurationPropertySource source,
            List<Known> general,
            List<ConfigurationPropertyName> set) {
        boolean ofDatabase = DATABASES.isAncestorOf(given);
        int levelOfKeys = DATABASES.getNumberOfElements() + 1;
        List<Known> known = new ArrayList<>(general);
        if (ofDatabase) {
            addPropertiesOf(DatabaseProperties.class, given.chop(levelOfKeys), known);
        }
        boolean isShared = isSharedWithOtherPrograms(source);
        if (isShared && SERVICE_LINK.matcher(given.toString()).matches()) {
            return Optional.empty();
        }
        Optional<Known> indexed =
                known.stream().filter(one -> one.isIndexedBy(given, isShared)).findFirst();
        if (indexed.isPresent()) {
            ConfigurationPropertyName name = indexed.get().name();
            String message = "the property " + given + " has no effect, because " + name + " is not a list";
            return indexed.get().isList()
                    ? Optional.empty()
                    : Optional.of(new Unknown(given.toString(), message, !isShared || !set.contains(name)));
        }
        if (known.stream().anyMatch(one -> one.covers(given))) {
            return Optional.empty();
        }
        ConfigurationPropertyName nearest = known.stream()
                .map(Known::name)
                .min(Comparator.comparing((ConfigurationPropertyName name) -> !name.isAncestorOf(given))
                        .thenComparingInt(name -> distance(name, given)))
                .orElseThrow();
        boolean isMisspelt = isMisspelling(given, nearest);
        boolean isBelowKnown = nearest.isAncestorOf(given);
        // A variable has an underscore for a hyphen too, so its name cannot be split into elements.
        boolean mayBeBound = ofDatabase || known.stream().anyMatch(one -> distance(one.name(), given) == 0);
        if (isShared && (mayBeBound || !(isMisspelt || isBelowKnown))) {
            return Optional.empty();
        }
        boolean isNearMiss = (isMisspelt || isBelowKnown && !isShared) && !set.contains(nearest);
        return Optional.of(new Unknown(
                given.toString(),
                "the property " + given + " is unknown and has no effect; the nearest known one is " + nearest,
                isNearMiss || ofDatabase && PropertyNames.isVitalPoolSetting(given.subName(levelOfKeys))));
    }

    private static boolean isMisspelling(ConfigurationPropertyName given, ConfigurationPropertyName known) {
        boolean isLong = known.getLastElement(Form.UNIFORM).length() >= LETTERS_FOR_TWO_ERRORS;
        return distance(known, given) <= (isLong ? 2 : 1);
    }

    /** The command line, Kubernetes and Maven also have variables and system properties with this prefix. */
    private static boolean isSharedWithOtherPrograms(ConfigurationPropertySource source) {
        return source.getUnderlyingSource() instanceof PropertySource<?> underlying
                && (underlying instanceof SystemEnvironmentPropertySource
                        || underlying.getName().equals(StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME));
    }

    private static void addPropertiesOf(Class<?> type, ConfigurationPropertyName prefix, List<Known> known) {
        for (PropertyDescriptor property : BeanUtils.getPropertyDescriptors(type)) {
            if (isBindable(type, property)) {
                Class<?> value = property.getPropertyType();
                ConfigurationPropertyName name = prefix.append(DataObjectPropertyName.toDashedForm(property.getName()));
                if (value == HikariConfig.class || value == DatabaseProperties.Liquibase.class) {
                    addPropertiesOf(value, name, known);
                } else {
                    known.add(new Known(name, Map.class.isAssignableFrom(value), value == List.class));
                }
            }
        }
    }

    /** Spring also describes the components of a record as properties, and the class of every object. */
    private static boolean isBindable(Class<?> type, PropertyDescriptor property) {
        return type.isRecord() ? !property.getName().equals("class") : property.getWriteMethod() != null;
    }

    /** Returns nothing if the application was packaged without the starter's metadata. */
    private static List<Known> readMetadata(ClassLoader loader) {
        List<Known> known = new ArrayList<>();
        try {
            for (URL file : Collections.list(loader.getResources(METADATA))) {
                try (InputStream in = file.openStream()) {
                    // Spring Boot's own files are large, and the names are ASCII, so nothing is decoded.
                    String metadata = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
                    if (metadata.contains("\"nemcon.")) {
                        addPropertiesIn(metadata, known);
                    }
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
                        property.group(2).startsWith(Map.class.getName()),
                        property.group(2).startsWith(List.class.getName())));
            }
        }
    }

    /** Counts the typing errors in letters and digits. Separators do not count. */
    private static int distance(ConfigurationPropertyName first, ConfigurationPropertyName second) {
        return EditDistance.between(PropertyNames.letters(first), PropertyNames.letters(second));
    }
}
