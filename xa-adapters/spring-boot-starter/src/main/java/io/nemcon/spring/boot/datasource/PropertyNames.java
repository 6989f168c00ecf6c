package io.nemcon.spring.boot.datasource;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;

/** Lists and inspects the names of the properties that an application has set. */
public final class PropertyNames {

    /** The settings of a pool that decide where a statement goes, what it sees, and who can read it. */
    private static final Pattern VITAL_POOL_SETTING = Pattern.compile("schema|catalog|isolation|initsql|ssl|tls");

    private PropertyNames() {}

    /** Returns those below a prefix, in the order of their files. Sources that override others come last. */
    public static List<ConfigurationPropertyName> below(Environment environment, String prefix) {
        ConfigurationPropertyName parent = ConfigurationPropertyName.of(prefix);
        List<ConfigurationPropertyName> names = new ArrayList<>();
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            if (source instanceof IterableConfigurationPropertySource properties) {
                names.addAll(0, properties.stream().filter(parent::isAncestorOf).toList());
            }
        }
        return names;
    }

    /**
     * Returns the settings below a prefix, by their keys, for a library that takes them as text. A list becomes one
     * comma-separated value, as drivers, Flyway and Kafka expect it.
     */
    public static Map<String, String> settings(Environment environment, String prefix) {
        Binder binder = Binder.get(environment);
        Map<String, String> settings = new LinkedHashMap<>(
                binder.bind(prefix, Bindable.mapOf(String.class, String.class)).orElse(Map.of()));
        int level = ConfigurationPropertyName.of(prefix).getNumberOfElements();
        for (ConfigurationPropertyName name : below(environment, prefix)) {
            if (name.toString().endsWith("[0]")) {
                String key = IntStream.range(level, name.getNumberOfElements() - 1)
                        .mapToObj(element -> name.getElement(element, Form.ORIGINAL))
                        .collect(Collectors.joining("."));
                List<String> values = binder.bind(name.getParent(), Bindable.listOf(String.class))
                        .get();
                settings.keySet().removeIf(other -> other.matches(Pattern.quote(key) + "\\.\\d+"));
                settings.put(key, String.join(",", values));
            }
        }
        return settings;
    }

    /** Whether the data or its secrecy depends on the setting of a pool that has this key. */
    public static boolean isVitalPoolSetting(ConfigurationPropertyName key) {
        return VITAL_POOL_SETTING.matcher(letters(key)).find();
    }

    /** Returns the letters and digits of a name, which are the same in each notation. */
    public static String letters(ConfigurationPropertyName name) {
        return name.toString().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }
}
