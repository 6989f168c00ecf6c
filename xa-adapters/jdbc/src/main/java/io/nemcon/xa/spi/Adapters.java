package io.nemcon.xa.spi;

import java.util.ServiceLoader;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the adapter for a database on the class path. */
public final class Adapters {

    private static final Pattern LOOKING_ON = Pattern.compile("^jdbc:(?:p6spy|otel|tracing|log4jdbc):");

    private Adapters() {}

    /**
     * Returns the database's own URL, without the prefix of a driver that only observes another one (P6Spy,
     * OpenTelemetry, OpenTracing, log4jdbc). Connections outside the pool go straight to the database.
     */
    public static String direct(String url) {
        return LOOKING_ON.matcher(url).replaceFirst("jdbc:");
    }

    /** The adapter for databases with this JDBC URL; null if there is none. */
    public static @Nullable DatabaseAdapter forUrl(String url) {
        String direct = direct(url);
        for (DatabaseAdapter adapter : ServiceLoader.load(DatabaseAdapter.class, Adapters.class.getClassLoader())) {
            if (adapter.accepts(direct)) {
                return adapter;
            }
        }
        return null;
    }
}
