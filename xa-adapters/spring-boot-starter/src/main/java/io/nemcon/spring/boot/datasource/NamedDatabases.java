package io.nemcon.spring.boot.datasource;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.spring.boot.failure.NameTakenException;
import io.nemcon.spring.failure.UnsafeBeanException;
import io.nemcon.xa.NemconDataSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;

/**
 * Registers each database below {@code nemcon.datasource} as a bean of its name. The primary one is that of
 * {@code spring.datasource}; if there is none, {@link PrimaryDatabase} chooses one of these.
 */
public final class NamedDatabases implements ImportBeanDefinitionRegistrar {

    public static final String PREFIX = "nemcon.datasource";

    /** The name of the client's bean, on which each of these databases depends. */
    public static final String CLIENT_BEAN = "nemcon";

    /** Keys, in Spring Boot's uniform notation, that may also be about a data source of the application's own. */
    private static final Set<String> OF_OWN_DATA_SOURCES = Set.of(
            "enlist",
            "mode",
            "routing",
            "verifytimeout",
            "answertimeout",
            "onephasewitness",
            "witnessschema",
            "servertimeouts");

    /** Spring 6.1 lacks {@code @Bean(defaultCandidate = false)}. */
    private static final boolean HAS_DEFAULT_CANDIDATES =
            ClassUtils.hasMethod(AbstractBeanDefinition.class, "isDefaultCandidate");

    private final Environment environment;
    private final ConfigurableListableBeanFactory beans;

    NamedDatabases(Environment environment, BeanFactory beans) {
        this.environment = environment;
        this.beans = (ConfigurableListableBeanFactory) beans;
    }

    @Override
    public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
        List<String> names = new ArrayList<>();
        List<String> own = new ArrayList<>();
        for (String name : names(environment)) {
            Optional<String> ownBean = ownBeanFor(name);
            if (ownBean.isPresent()) {
                own.add(ownBean.get());
            } else if (!registry.containsBeanDefinition(name)) {
                names.add(name);
            } else if (beans.isTypeMatch(name, DataSource.class)) { // the application has made it itself
                own.add(name);
            } else {
                throw new NameTakenException(name, registry.getBeanDefinition(name));
            }
        }
        String primary = primaryAmong(names, own, registry);
        // A DataSource of the application's own may be made from connection details, as it would be without Nemcon.
        boolean alone = !names.isEmpty() && beans.getBeanNamesForType(DataSource.class, true, false).length == 0;
        if (!names.isEmpty()) {
            registry.registerBeanDefinition(
                    UnusedConnectionDetails.BEAN,
                    BeanDefinitionBuilder.rootBeanDefinition(UnusedConnectionDetails.class)
                            .setFactoryMethod(alone ? "checkNow" : "checkAfterOwnDataSources")
                            .setAutowireMode(AbstractBeanDefinition.AUTOWIRE_CONSTRUCTOR)
                            .getBeanDefinition());
        }
        for (String name : names) {
            boolean enlisted = isEnlisted(name);
            // a factory method, because Spring AOT can't generate code for a supplier
            BeanDefinitionBuilder definition = BeanDefinitionBuilder.rootBeanDefinition(
                            enlisted ? NemconDataSource.class : HikariDataSource.class)
                    .setFactoryMethodOnBean(enlisted ? "open" : "openOutside", ConfiguredDatabases.BEAN)
                    .addConstructorArgValue(name)
                    .addConstructorArgValue(prefixOf(name))
                    .setPrimary(name.equals(primary))
                    .addDependsOn(CLIENT_BEAN)
                    .addDependsOn(UnusedConnectionDetails.BEAN)
                    .setDestroyMethodName(""); // ClosedLast does it
            registry.registerBeanDefinition(name, definition.getBeanDefinition());
        }
    }

    /** Properties without a URL are about the application's own bean, whose name may differ in case. */
    private Optional<String> ownBeanFor(String name) {
        ConfigurationPropertyName prefix = ConfigurationPropertyName.of(prefixOf(name));
        return Binder.get(environment)
                        .bind(prefix.append("url"), Bindable.of(String.class))
                        .isBound()
                ? Optional.empty()
                : Stream.of(beans.getBeanNamesForType(DataSource.class, true, false))
                        .filter(bean ->
                                ConfigurationPropertyName.of(prefixOf(bean)).equals(prefix))
                        .findFirst();
    }

    private boolean isEnlisted(String name) {
        return Binder.get(environment)
                .bind(prefixOf(name) + ".enlist", Boolean.class)
                .orElse(true);
    }

    /** Returns null if none of these is to be the primary one. */
    private @Nullable String primaryAmong(List<String> names, List<String> ownBeans, BeanDefinitionRegistry registry) {
        PrimaryDatabase choice = new PrimaryDatabase(environment, arguments());
        Optional<String> declared = choice.declaredAmong(
                Stream.concat(names.stream(), ownBeans.stream()).toList());
        Optional<String> own = ownPrimary(registry);
        if (declared.isPresent() && own.isPresent() && !declared.equals(own)) {
            throw new UnsafeBeanException(
                    PrimaryDatabase.propertyOf(declared.get()) + " is true, but the bean '" + own.get()
                            + "' is the primary DataSource.",
                    "Remove that property, or configure the other database by a name too.");
        }
        declared.filter(ownBeans::contains)
                .ifPresent(bean -> registry.getBeanDefinition(bean).setPrimary(true));
        List<String> enlisted = names.stream().filter(this::isEnlisted).toList();
        return own.isPresent() || enlisted.isEmpty()
                ? declared.orElse(null)
                : declared.orElseGet(() -> choice.firstOf(
                        enlisted,
                        ownDefaultCandidates(registry),
                        guess -> beans.registerSingleton("nemconPrimaryDatabaseGuess", guess)));
    }

    /** Returns the application's own data sources that Spring would inject without a qualifier. */
    private List<String> ownDefaultCandidates(BeanDefinitionRegistry registry) {
        return Stream.of(beans.getBeanNamesForType(DataSource.class, true, false))
                .filter(name ->
                        !registry.containsBeanDefinition(name) || isDefaultCandidate(registry.getBeanDefinition(name)))
                .toList();
    }

    private static boolean isDefaultCandidate(BeanDefinition bean) {
        return bean.isAutowireCandidate()
                && (!HAS_DEFAULT_CANDIDATES
                        || !(bean instanceof AbstractBeanDefinition known)
                        || known.isDefaultCandidate());
    }

    private @Nullable ApplicationArguments arguments() {
        String[] found = beans.getBeanNamesForType(ApplicationArguments.class, false, false);
        return found.length > 0 && beans.getSingleton(found[0]) instanceof ApplicationArguments given ? given : null;
    }

    /**
     * The databases in the order of the configuration files, and by the names that they have there. A variable or an
     * argument may override a password, say, of any of them: that makes it neither the primary one nor another one.
     */
    private static Collection<String> names(Environment environment) {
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
     * Returns the DataSource that is primary already. Makes Spring Boot's own one primary, so that injection by type
     * always finds the same one.
     */
    private Optional<String> ownPrimary(BeanDefinitionRegistry registry) {
        for (String there : beans.getBeanNamesForType(DataSource.class, true, false)) {
            if (!registry.containsBeanDefinition(there)) {
                continue; // It was registered as a finished object.
            }
            BeanDefinition known = registry.getBeanDefinition(there);
            if (there.equals(OnlyDatabase.BEAN)) {
                known.setPrimary(true);
            }
            if (known.isPrimary()) {
                return Optional.of(there);
            }
        }
        return Optional.empty();
    }

    /** Whether the properties declare any database by name. */
    static boolean areDeclared(Environment environment) {
        return !names(environment).isEmpty();
    }

    /** Returns the prefix of a database's properties. A bean name may have capital letters, and a prefix may not. */
    static String prefixOf(String name) {
        return ConfigurationPropertyName.adapt(PREFIX + "." + name.replace('.', '-'), '.')
                .toString();
    }
}
