package io.nemcon.spring.boot;

import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;

/** Lists the properties that an application has set. */
final class PropertyNames {

    private PropertyNames() {}

    /** Returns those below a prefix, in the order of their files. Sources that override others come last. */
    static List<ConfigurationPropertyName> below(Environment environment, String prefix) {
        ConfigurationPropertyName parent = ConfigurationPropertyName.of(prefix);
        List<ConfigurationPropertyName> names = new ArrayList<>();
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            if (source instanceof IterableConfigurationPropertySource properties) {
                names.addAll(0, properties.stream().filter(parent::isAncestorOf).toList());
            }
        }
        return names;
    }
}
