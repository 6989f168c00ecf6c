package io.nemcon.quarkus;

import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keeps the pools of Quarkus from enlisting their connections themselves, because Nemcon does that. */
public final class PlainPools implements ConfigSourceInterceptor {

    private static final long serialVersionUID = 1L;

    /** Quarkus asks only for the listed properties of a data source with a name. */
    @Override
    public Iterator<String> iterateNames(ConfigSourceInterceptorContext context) {
        Set<String> all = new HashSet<>();
        context.iterateNames().forEachRemaining(property -> {
            all.add(property);
            if (property.endsWith(".db-kind") && DataSourceNames.in(property) != null) {
                all.add(property.replaceFirst("db-kind$", "jdbc.transactions"));
            }
        });
        return all.iterator();
    }

    @Override
    public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String property) {
        String name = property.endsWith(".jdbc.transactions") ? DataSourceNames.in(property) : null;
        ConfigValue enlist = name == null ? null : context.proceed(DataSourceNames.enlistPropertyOf(name));
        if (name == null || (enlist != null && "false".equalsIgnoreCase(enlist.getValue()))) {
            return context.proceed(property);
        }
        return ConfigValue.builder()
                .withName(property)
                .withValue("disabled")
                .withRawValue("disabled")
                .withConfigSourceName("Nemcon")
                .withConfigSourceOrdinal(Integer.MAX_VALUE)
                .build();
    }
}
