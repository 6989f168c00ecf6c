package io.nemcon.xa.setup;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PropertyResourceBundle;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a client and its data sources, as properties with the names of the Spring Boot starter, such as {@code
 * nemcon.group} and {@code nemcon.datasource.orders.url}. An unknown key that begins with {@code nemcon.} is refused with an
 * {@link IllegalArgumentException}, as is a wrong value. Immutable.
 */
public final class NemconSettings {

    private static final String FILE = "nemcon.properties";
    private static final String CLIENT = "nemcon.";
    private static final String DATA_SOURCES = "nemcon.datasource.";
    private static final Pattern DATA_SOURCE = Pattern.compile("nemcon\\.datasource\\.([^.]+)\\..+");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^}]+)}");

    private final Set<String> keys;
    private final Function<String, @Nullable String> values;

    private NemconSettings(Set<String> keys, Function<String, @Nullable String> values) {
        this.keys = keys;
        this.values = values;
    }

    /** Takes these properties as they are. */
    public static NemconSettings of(Map<String, String> properties) {
        Map<String, String> copy = Map.copyOf(properties);
        return new NemconSettings(copy.keySet(), copy::get);
    }

    /**
     * Reads {@code nemcon.properties} from the thread's class path, if it is there, and then the system properties. In the
     * file, <code>${NAME}</code> stands for a system property or an environment variable.
     */
    public static NemconSettings load() {
        Map<String, String> file = new HashMap<>();
        ClassLoader loader = Objects.requireNonNullElse(
                Thread.currentThread().getContextClassLoader(), NemconSettings.class.getClassLoader());
        try (InputStream bytes = loader.getResourceAsStream(FILE)) {
            if (bytes != null) {
                PropertyResourceBundle bundle = new PropertyResourceBundle(bytes);
                bundle.keySet().forEach(key -> file.put(key.replace("\uFEFF", ""), bundle.getString(key)));
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(FILE + " cannot be read", unreadable);
        }
        List<String> foreign = file.keySet().stream()
                .filter(key -> !key.startsWith(CLIENT) && !key.startsWith("#"))
                .toList();
        if (!foreign.isEmpty()) {
            throw new IllegalArgumentException(
                    "the keys in " + FILE + " begin with " + CLIENT + ", but these do not: " + foreign);
        }
        return new NemconSettings(file.keySet(), key -> file.containsKey(key) ? expand(key, file.get(key)) : null)
                .overriddenBy(System.getProperties().stringPropertyNames(), System::getProperty);
    }

    private static String expand(String key, String value) {
        return PLACEHOLDER.matcher(value).replaceAll(placeholder -> {
            String name = placeholder.group(1);
            String replacement = System.getProperty(name, System.getenv(name));
            if (replacement == null) {
                throw new IllegalArgumentException(key + " refers to " + name
                        + ", which is neither a system property nor an environment variable");
            }
            return Matcher.quoteReplacement(replacement);
        });
    }

    /**
     * Returns settings in which a framework's properties come first.
     *
     * @param names the keys that the framework can list. It may have values for further ones
     * @param lookUp returns null for a key without a value
     */
    public NemconSettings overriddenBy(Collection<String> names, Function<String, @Nullable String> lookUp) {
        Set<String> all = new HashSet<>(keys);
        all.addAll(names);
        return new NemconSettings(all, key -> {
            String value = lookUp.apply(key);
            return value != null ? value : values.apply(key);
        });
    }

    /** @param defaultFolder is called only if the properties do not say where the ledger is */
    public NemconConfig client(Supplier<Path> defaultFolder) {
        Section section = new Section(CLIENT, keys, values);
        NemconConfig config = ClientSettings.read(section, defaultFolder);
        section.group("datasource");
        section.refuseUnknownKeys();
        return config;
    }

    /** Returns the client's configuration. Without a group or a folder, its ledger is in {@code nemcon-data}. */
    public NemconConfig client() {
        return client(() -> Path.of("nemcon-data"));
    }

    /** Returns the sorted names of the data sources that have properties and take part in transactions. */
    public List<String> dataSourceNames() {
        return keys.stream()
                .filter(key -> key.startsWith(DATA_SOURCES))
                .map(NemconSettings::dataSourceIn)
                .distinct()
                .filter(this::isEnlisted)
                .sorted()
                .toList();
    }

    private static String dataSourceIn(String key) {
        Matcher matcher = DATA_SOURCE.matcher(key);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    key + " lacks the name of a data source, as in " + DATA_SOURCES + "orders.url");
        }
        return matcher.group(1);
    }

    /** Whether {@code enlist} is not false for this data source. */
    public boolean isEnlisted(String name) {
        return Section.flag(Objects.requireNonNullElse(sectionOf(name).get("enlist"), "true"));
    }

    /** Whether {@code primary} is true for this data source. */
    public boolean isPrimary(String name) {
        return Section.flag(Objects.requireNonNullElse(sectionOf(name).get("primary"), "false"));
    }

    /** Returns settings in which a data source also has these properties, which are named without their prefix. */
    public NemconSettings withDataSource(String name, Map<String, String> properties) {
        Map<String, String> prefixed = new HashMap<>();
        properties.forEach((key, value) -> prefixed.put(DATA_SOURCES + name + "." + key, value));
        return overriddenBy(prefixed.keySet(), prefixed::get);
    }

    /** Returns a builder that has the properties of this data source. */
    public NemconDataSourceBuilder dataSource(Nemcon nemcon, String name) {
        return configure(NemconDataSource.builder(nemcon, name), name);
    }

    /** Gives a builder the properties of this data source, and returns it. */
    public NemconDataSourceBuilder configure(NemconDataSourceBuilder builder, String name) {
        DatabaseSettings.read(sectionOf(name), builder);
        return builder;
    }

    private Section sectionOf(String name) {
        return new Section(DATA_SOURCES + name + ".", keys, values);
    }
}
