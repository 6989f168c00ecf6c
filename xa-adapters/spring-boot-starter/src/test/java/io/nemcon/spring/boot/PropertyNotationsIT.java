package io.nemcon.spring.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.nemcon.client.NemconConfig;
import io.nemcon.spring.boot.UnknownProperties.Unknown;
import io.nemcon.spring.boot.datasource.DatabaseProperties;
import io.nemcon.spring.boot.datasource.PropertyNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.util.ClassUtils;

/** Writes every property of the starter in each of Spring Boot's notations. */
class PropertyNotationsIT {
    private static final String DATABASE = "nemcon.datasource.orders";
    private static final List<String> LIST = List.of("tm1:7650", "tm2:7650");
    private static final Pattern METADATA_ENTRY = Pattern.compile(
            "\"name\": \"(nemcon\\.[^\"]+)\",\\s*\"type\": \"([^\"<]+)[^}]*?(?:\"sourceType\": \"([^\"]+)\"|})");

    enum Notation {
        YAML,
        VARIABLE,
        VARIABLE_WITH_UNDERSCORES_FOR_HYPHENS,
        ARGUMENT;

        /** @param value a text, or a list of texts */
        PropertySource<?> write(String name, Object value) {
            Map<String, Object> flat = new LinkedHashMap<>();
            if (value instanceof List<?> list) {
                list.forEach(element -> flat.put(name + "[" + flat.size() + "]", element));
            } else {
                flat.put(name, value);
            }
            return switch (this) {
                case YAML -> yaml("{" + name.replace(".", ": {") + ": " + value + "}".repeat(name.split("\\.").length));
                case VARIABLE -> variables(flat, "");
                case VARIABLE_WITH_UNDERSCORES_FOR_HYPHENS -> variables(flat, "_");
                case ARGUMENT ->
                    new SimpleCommandLinePropertySource(
                            flat.entrySet().stream().map(one -> "--" + one).toArray(String[]::new));
            };
        }
    }

    /** @param read returns the value that the starter gets */
    private record Property(String name, Class<?> type, Function<Environment, Object> read) {
        boolean isList() {
            return type == List.class;
        }

        boolean isMap() {
            return type == Map.class;
        }

        /** Returns a value that is not the default. */
        Object sample() {
            Object byDefault = read.apply(environment());
            Class<?> boxed = ClassUtils.resolvePrimitiveIfNecessary(type);
            Map<Class<?>, List<?>> samples = Map.of(
                    String.class, List.of("text"),
                    Boolean.class, List.of(true, false),
                    Integer.class, List.of(17),
                    Duration.class, List.of(Duration.ofSeconds(17)),
                    Path.class, List.of(Path.of("folder").toAbsolutePath()),
                    List.class, List.of(LIST));
            List<?> candidates = type.isEnum() ? List.of(type.getEnumConstants()) : samples.get(boxed);
            assertThat(candidates).as("sample values for %s", name).isNotNull();
            return candidates.stream()
                    .filter(one -> !one.equals(byDefault))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @ParameterizedTest
    @EnumSource
    void everyPropertyIsBoundAndNotReported(Notation notation) throws Exception {
        assertThat(properties()).hasSizeGreaterThan(55).allSatisfy(property -> {
            if (property.isMap()) {
                String key = property.name() + ".some.key";
                assertBinds(notation.write(key, "text"), property, Map.of("some.key", "text"));
            } else {
                Object sample = property.sample();
                assertBinds(notation.write(property.name(), sample), property, sample);
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void everyListCanAlsoBeOneCommaSeparatedValue(Notation notation) throws Exception {
        String value = notation == Notation.YAML ? "'tm1:7650, tm2:7650'" : "tm1:7650, tm2:7650";

        assertThat(properties())
                .filteredOn(Property::isList)
                .extracting(Property::name)
                .contains("nemcon.group", "nemcon.read-from");
        assertThat(properties())
                .filteredOn(Property::isList)
                .allSatisfy(property -> assertBinds(notation.write(property.name(), value), property, LIST));
    }

    @ParameterizedTest
    @EnumSource
    void everyOtherPropertyIsRefusedAsAList(Notation notation) throws Exception {
        assertThat(properties())
                .filteredOn(property -> !property.isList())
                .allSatisfy(property -> assertThat(
                                UnknownProperties.find(environment(notation.write(property.name(), LIST))))
                        .as(property.name())
                        .isNotEmpty()
                        .allMatch(Unknown::isMistake)
                        .allMatch(unknown -> unknown.message().endsWith(property.name() + " is not a list")));
    }

    @ParameterizedTest
    @EnumSource
    void aListAmongTheSettingsOfALibraryBecomesOneValueAndReplacesALongerList(Notation notation) throws Exception {
        assertThat(properties())
                .filteredOn(property -> property.isMap() && !property.name().equals("nemcon.discovery.metadata"))
                .hasSize(3)
                .allSatisfy(property -> {
                    String key = property.name() + ".some.key";
                    Environment environment =
                            environment(notation.write(key, LIST), Notation.YAML.write(key, List.of("a", "b", "c")));

                    assertThat(property.read().apply(environment)).isEqualTo(Map.of("some.key", "tm1:7650,tm2:7650"));
                    assertThat(UnknownProperties.find(environment)).isEmpty();
                });
    }

    @Test
    void aSettingWhoseKeyEndsWithANumberIsNoList() {
        Environment environment = environment(Notation.ARGUMENT.write(DATABASE + ".flyway.placeholders.shard.0", "eu"));

        assertThat(DatabaseProperties.of(environment, DATABASE).flyway())
                .containsExactly(entry("placeholders.shard.0", "eu"));
    }

    @Test
    void theClientGetsTheNodesOfTheLists() {
        NemconConfig config = config("{group: [tm1:7650, tm2:7650], read-from: [tm3:7650], secret: 12345678}");

        assertThat(config.endpoints()).isEqualTo(LIST);
        assertThat(config.readFrom()).containsExactly("tm3:7650");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "['']", "''", "' '"})
    void anEmptyGroupIsRefused(String group) {
        assertThatThrownBy(() -> config("{group: " + group + "}")).hasMessageStartingWith("nemcon.group is empty");
    }

    @ParameterizedTest
    @ValueSource(strings = {"secret", "secret-file"})
    void aSecretWithoutAGroupIsRefusedUnlessTheLedgerIsInMemory(String property) {
        assertThatThrownBy(() -> config("{" + property + ": password}"))
                .hasMessageStartingWith("nemcon." + property + " is set, but nemcon.group is not");
        assertThat(config("{" + property + ": password, in-memory: true}").isInMemory())
                .isTrue();
    }

    private static NemconConfig config(String yaml) {
        return Binder.get(environment(yaml("nemcon: " + yaml)))
                .bindOrCreate("nemcon", NemconProperties.class)
                .config("shop", () -> Path.of("unused"));
    }

    private static void assertBinds(PropertySource<?> source, Property property, Object expected) {
        Environment environment = environment(source);

        assertThat(property.read().apply(environment)).as(property.name()).isEqualTo(expected);
        assertThat(UnknownProperties.find(environment)).as(property.name()).isEmpty();
    }

    /** Returns the properties of the starter's metadata, and those of a database, which the metadata cannot list. */
    private static List<Property> properties() throws IOException {
        List<Property> all = new ArrayList<>();
        for (Resource file : new PathMatchingResourcePatternResolver()
                .getResources("classpath*:META-INF/spring-configuration-metadata.json")) {
            String metadata = file.getContentAsString(UTF_8);
            METADATA_ENTRY
                    .matcher(metadata.substring(Math.max(0, metadata.indexOf("\"properties\": ["))))
                    .results()
                    .filter(entry -> !entry.group(1).equals("nemcon.datasource"))
                    .forEach(entry -> all.add(ofMetadata(entry.group(1), load(entry.group(2)), entry.group(3))));
        }
        Stream.of(DatabaseProperties.class.getRecordComponents())
                .map(property -> switch (property.getName()) {
                    case "hikari" -> "hikari.maximumPoolSize";
                    case "liquibase" -> "liquibase.changeLog";
                    default -> property.getName();
                })
                .forEach(path -> all.add(new Property(
                        DATABASE + "." + DataObjectPropertyName.toDashedForm(path),
                        new BeanWrapperImpl(DatabaseProperties.of(environment(), DATABASE)).getPropertyType(path),
                        environment -> valueOf(DatabaseProperties.of(environment, DATABASE), path))));
        return all;
    }

    /** @param owner the class that has the property; null if the starter binds it by its name */
    private static Property ofMetadata(String name, Class<?> type, String owner) {
        if (owner == null) {
            return new Property(
                    name,
                    type,
                    environment -> type == Map.class
                            ? PropertyNames.settings(environment, name)
                            : Binder.get(environment).bind(name, type).orElse(null));
        }
        String prefix = load(owner).getAnnotation(ConfigurationProperties.class).value();
        String path = Pattern.compile("-(.)")
                .matcher(name.substring(prefix.length() + 1))
                .replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT));
        return new Property(
                name, type, environment -> valueOf(Binder.get(environment).bindOrCreate(prefix, load(owner)), path));
    }

    private static Object valueOf(Object bean, String path) {
        return new BeanWrapperImpl(bean).getPropertyValue(path);
    }

    private static Class<?> load(String type) {
        return ClassUtils.resolveClassName(type, null);
    }

    /** @param sources those that override others come first */
    private static Environment environment(PropertySource<?>... sources) {
        ConfigurableEnvironment environment = new AbstractEnvironment() {};
        Stream.of(sources).forEach(environment.getPropertySources()::addLast);
        ConfigurationPropertySources.attach(environment);
        return environment;
    }

    private static PropertySource<?> yaml(String text) {
        try {
            return new YamlPropertySourceLoader()
                    .load(text, new ByteArrayResource(text.getBytes(UTF_8)))
                    .get(0);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static PropertySource<?> variables(Map<String, Object> properties, String forHyphen) {
        Map<String, Object> variables = new LinkedHashMap<>();
        properties.forEach((name, value) -> variables.put(
                name.replace("-", forHyphen)
                        .replaceAll("[.\\[]", "_")
                        .replace("]", "")
                        .toUpperCase(Locale.ROOT),
                value.toString()));
        return new SystemEnvironmentPropertySource(
                StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, variables);
    }
}
