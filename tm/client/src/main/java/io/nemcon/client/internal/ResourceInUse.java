package io.nemcon.client.internal;

import io.nemcon.core.id.ResourceName;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which resource the calling thread connects to. The answer passes through whatever wraps or routes the data
 * source, even if that connects only at the first statement. Used by one thread.
 */
public final class ResourceInUse implements AutoCloseable {

    private static final ThreadLocal<ResourceInUse> WATCHING = new ThreadLocal<>();

    private @Nullable ResourceName latest;

    private ResourceInUse() {}

    /** Watches the calling thread until the result is closed. */
    public static ResourceInUse watch() {
        ResourceInUse watch = new ResourceInUse();
        WATCHING.set(watch);
        return watch;
    }

    /** Called by a data source when it is asked for a connection. */
    public static void onConnect(ResourceName resource) {
        ResourceInUse watch = WATCHING.get();
        if (watch != null) {
            watch.latest = resource;
        }
    }

    /** Returns the resource that was last asked for a connection; null if none was. */
    public @Nullable ResourceName latest() {
        return latest;
    }

    @Override
    public void close() {
        WATCHING.remove();
    }
}
