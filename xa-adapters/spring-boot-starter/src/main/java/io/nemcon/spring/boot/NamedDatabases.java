package io.nemcon.spring.boot;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.xa.NemconDataSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Registers each database below {@code nemcon.datasource} as a bean of its name. The primary one is that of
 * {@code spring.datasource}; if there is none, the first of these.
 */
final class NamedDatabases implements ImportBeanDefinitionRegistrar {

    static final String PREFIX = "nemcon.datasource";

    /** Keys, in Spring Boot's uniform notation, that may also be about a data source of the application's own. */
    private static final Set<String> OF_OWN_DATA_SOURCES = Set.of("enlist", "mode");

    private final Environment environment;
    private final ConfigurableListableBeanFactory beans;

    NamedDatabases(Environment environment, BeanFactory beans) {
        this.environment = environment;
        this.beans = (ConfigurableListableBeanFactory) beans;
    }

    @Override
    public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
        boolean primary = !hasPrimary(registry);
        for (String name : names()) {
            if (registry.containsBeanDefinition(name)) {
                if (!beans.isTypeMatch(name, DataSource.class)) {
                    throw new NameTakenException(name, registry.getBeanDefinition(name));
                }
                continue; // the application has made it itself
            }
            boolean enlisted = Binder.get(environment)
                    .bind(prefixOf(name) + ".enlist", Boolean.class)
                    .orElse(true);
            // a factory method, because Spring AOT can't generate code for a supplier
            BeanDefinitionBuilder definition = BeanDefinitionBuilder.rootBeanDefinition(
                            enlisted ? NemconDataSource.class : HikariDataSource.class)
                    .setFactoryMethodOnBean(enlisted ? "open" : "openOutside", NemconAutoConfiguration.DATABASES)
                    .addConstructorArgValue(name)
                    .addConstructorArgValue(prefixOf(name))
                    .setPrimary(primary && enlisted)
                    .addDependsOn(NemconAutoConfiguration.CLIENT)
                    .setDestroyMethodName(""); // ClosedLast does it
            registry.registerBeanDefinition(name, definition.getBeanDefinition());
            primary &= !enlisted;
        }
    }

    /**
     * The databases in the order of the configuration files, and by the names that they have there. A variable or an
     * argument may override a password, say, of any of them: that makes it neither the primary one nor another one.
     */
    private Iterable<String> names() {
        int level = ConfigurationPropertyName.of(PREFIX).getNumberOfElements();
        Map<String, String> names = new LinkedHashMap<>();
        for (ConfigurationPropertyName property : PropertyNames.below(environment, PREFIX)) {
            if (!OF_OWN_DATA_SOURCES.contains(property.getLastElement(Form.UNIFORM))) {
                names.putIfAbsent(property.getElement(level, Form.UNIFORM), property.getElement(level, Form.ORIGINAL));
            }
        }
        return names.values();
    }

    /**
     * Whether there is a primary DataSource already. Makes Spring Boot's own one primary, so that injection by type
     * always finds the same one.
     */
    private boolean hasPrimary(BeanDefinitionRegistry registry) {
        for (String there : beans.getBeanNamesForType(DataSource.class, true, false)) {
            BeanDefinition known = registry.getBeanDefinition(there);
            if (there.equals(OnlyDatabase.BEAN)) {
                known.setPrimary(true);
            }
            if (known.isPrimary()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the prefix of a database's properties. A bean name may have capital letters, and a prefix may not. */
    static String prefixOf(String name) {
        return ConfigurationPropertyName.adapt(PREFIX + "." + name.replace('.', '-'), '.')
                .toString();
    }
}
