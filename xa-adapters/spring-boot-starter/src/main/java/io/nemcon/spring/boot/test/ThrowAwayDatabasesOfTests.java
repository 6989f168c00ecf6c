package io.nemcon.spring.boot.test;

import io.nemcon.xa.spi.Mode;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/** Implements {@link ThrowAwayDatabases}. */
public final class ThrowAwayDatabasesOfTests implements ContextCustomizerFactory {

    private static final String SOURCE = "nemcon's throw-away databases";
    private static final String ONE = "spring.datasource";
    private static final String NAMED = "nemcon.datasource";

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> test, List<ContextConfigurationAttributes> attributes) {
        return TestContextAnnotationUtils.hasAnnotation(test, ThrowAwayDatabases.class) ? new ThrownAway() : null;
    }

    /** All are equal, so that Spring goes on sharing contexts between tests. */
    private record ThrownAway() implements ContextCustomizer {

        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration merged) {
            ConfigurableEnvironment environment = context.getEnvironment();
            Map<String, Object> replaced = new LinkedHashMap<>();
            for (String prefix : prefixes(environment)) {
                String url = environment.getProperty(prefix + ".url");
                if (url != null) {
                    EmptyDatabase database = EmptyDatabase.inPlaceOf(url);
                    replaced.put(prefix + ".url", database.url());
                    replaced.put(prefix + ".username", database.user());
                    replaced.put(prefix + ".password", "");
                    if (hasNoUndoLog(Binder.get(environment), prefix)) {
                        replaced.put(prefix + ".undo-tables", "*");
                    }
                }
            }
            environment.getPropertySources().addFirst(new MapPropertySource(SOURCE, replaced));
        }

        /** Whether the database is in undo mode, and somebody else has installed the undo log of the real one. */
        private static boolean hasNoUndoLog(Binder binder, String prefix) {
            String key = ConfigurationPropertyName.adapt(prefix, '.').toString();
            return binder.bind(key + ".mode", Mode.class).orElse(Mode.TWO_PHASE) == Mode.UNDO
                    && !binder.bind(key + ".undo-tables", Bindable.listOf(String.class))
                            .isBound();
        }

        private static Set<String> prefixes(ConfigurableEnvironment environment) {
            Set<String> prefixes = new LinkedHashSet<>();
            prefixes.add(ONE);
            Binder.get(environment)
                    .bind(NAMED, Bindable.mapOf(String.class, Object.class))
                    .orElse(Map.of())
                    .keySet()
                    .forEach(name -> prefixes.add(NAMED + "." + name));
            return prefixes;
        }
    }
}
