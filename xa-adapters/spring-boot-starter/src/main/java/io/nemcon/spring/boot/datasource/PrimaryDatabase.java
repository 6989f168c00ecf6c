package io.nemcon.spring.boot.datasource;

import io.nemcon.spring.failure.UnsafeBeanException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.CommandLinePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/**
 * Chooses the named database that JPA and injection by type use. Configuration files and command-line arguments have an
 * order, but environment variables and system properties have none.
 *
 * @param arguments null if the application has none
 */
public record PrimaryDatabase(
        Environment environment, @Nullable ApplicationArguments arguments) {

    /** Tells that the primary database was chosen without a clear order. */
    public record Guess(String detail) {}

    /**
     * Returns the database whose property {@code primary} is true.
     *
     * @throws UnsafeBeanException if there are several
     */
    Optional<String> declaredAmong(List<String> names) {
        List<String> declared = names.stream()
                .filter(name -> Binder.get(environment)
                        .bind(propertyOf(name), Boolean.class)
                        .orElse(false))
                .toList();
        if (declared.size() > 1) {
            throw new UnsafeBeanException(
                    "The databases " + declared + " are all declared primary.", "Keep primary=true for one of them.");
        }
        return declared.stream().findFirst();
    }

    /**
     * @param names in the order of {@link PropertyNames#below}, and at least one
     * @param ownBeans the data sources of the application that would be injected by type without the named ones
     */
    String firstOf(List<String> names, List<String> ownBeans, Consumer<Guess> onGuess) {
        if (ownBeans.isEmpty()) {
            return firstOf(names, onGuess);
        }
        String first = firstOf(names, replacedBelow -> {});
        String unused = environment.containsProperty(OnlyDatabase.PREFIX + ".url")
                ? ", and Spring Boot creates no pool for " + OnlyDatabase.PREFIX
                : "";
        onGuess.accept(new Guess("none of the application's own DataSource beans " + ownBeans + " is primary, so JPA,"
                + " the migrations and each DataSource without a qualifier use '" + first + "'" + unused + ". Set "
                + propertyOf(first) + "=true to confirm this, or mark one of the beans with @Primary"));
        return first;
    }

    private String firstOf(List<String> names, Consumer<Guess> onGuess) {
        ConfigurationPropertySource source = lowestSourceOf(names.get(0));
        if (source == null) {
            return names.get(0); // it has no properties, which is refused when it is opened
        }
        List<String> rivals =
                names.stream().filter(name -> defines(source, name)).toList();
        Object underlying = source.getUnderlyingSource();
        if (rivals.size() == 1 || keepsOrder(underlying)) {
            return names.get(0);
        }
        if (underlying instanceof CommandLinePropertySource && arguments != null) {
            return rivals.stream().min(Comparator.comparingLong(this::position)).orElseThrow();
        }
        String first = names.get(0);
        onGuess.accept(new Guess("the databases " + rivals + " are configured in no particular order, so '" + first
                + "' is the one that JPA and each DataSource without a qualifier use, by chance. Set "
                + propertyOf(first) + "=true, or that of another one"));
        return first;
    }

    /** Files keep the order of their properties, and so do the properties that a test lists. */
    private static boolean keepsOrder(@Nullable Object source) {
        return source instanceof OriginTrackedMapPropertySource
                || source instanceof MapPropertySource map && map.getSource() instanceof LinkedHashMap;
    }

    static String propertyOf(String name) {
        return NamedDatabases.prefixOf(name) + ".primary";
    }

    private @Nullable ConfigurationPropertySource lowestSourceOf(String name) {
        List<ConfigurationPropertySource> sources = new ArrayList<>();
        ConfigurationPropertySources.get(environment).forEach(source -> sources.add(0, source));
        return sources.stream()
                .filter(source -> defines(source, name))
                .findFirst()
                .orElse(null);
    }

    private static boolean defines(ConfigurationPropertySource source, String name) {
        return source instanceof IterableConfigurationPropertySource properties
                && properties.stream().anyMatch(prefixOf(name)::isAncestorOf);
    }

    /** Returns the number of arguments before the first one about this database. */
    private long position(String name) {
        return Stream.of(arguments == null ? new String[0] : arguments.getSourceArgs())
                .map(argument ->
                        argument.startsWith("--") ? argument.substring(2).split("=", 2)[0] : "")
                .takeWhile(key -> !prefixOf(name).isAncestorOf(ConfigurationPropertyName.adapt(key, '.')))
                .count();
    }

    private static ConfigurationPropertyName prefixOf(String name) {
        return ConfigurationPropertyName.of(NamedDatabases.prefixOf(name));
    }
}
