package io.nemcon.xa.spi;

import java.util.ServiceLoader;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
        return all().filter(adapter -> adapter.accepts(direct)).findFirst().orElse(null);
    }

    /** Returns the URL by which a driver on the class path accepts the database with this one. */
    public static String urlForDriver(String url) {
        DatabaseAdapter adapter = forUrl(url);
        return adapter == null ? url : adapter.urlForDriver(url);
    }

    /** Returns all adapters on the class path. */
    public static Stream<DatabaseAdapter> all() {
        return ServiceLoader.load(DatabaseAdapter.class, Adapters.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get);
    }
}
