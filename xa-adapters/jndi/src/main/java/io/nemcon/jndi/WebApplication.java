package io.nemcon.jndi;

import io.nemcon.xa.setup.NemconSettings;
import io.nemcon.xa.setup.NemconSetup;
import java.util.HashMap;
import java.util.Map;

/** The client and data sources of a web application, which is known by the thread's class loader. Thread-safe. */
final class WebApplication {

    private static final Map<ClassLoader, WebApplication> OPEN = new HashMap<>();

    final NemconSettings settings = NemconSettings.load();
    final NemconSetup setup = NemconSetup.open(settings);

    private final ClassLoader loader;
    private int listeners;

    private WebApplication(ClassLoader loader) {
        this.loader = loader;
    }

    static WebApplication ofThread() {
        synchronized (OPEN) {
            return OPEN.computeIfAbsent(Thread.currentThread().getContextClassLoader(), WebApplication::new);
        }
    }

    void onListenerStarted() {
        synchronized (OPEN) {
            listeners++;
        }
    }

    /** The last listener closes everything. */
    void onListenerStopped() {
        synchronized (OPEN) {
            listeners--;
            if (listeners > 0) {
                return;
            }
            OPEN.remove(loader);
        }
        setup.close();
    }
}
