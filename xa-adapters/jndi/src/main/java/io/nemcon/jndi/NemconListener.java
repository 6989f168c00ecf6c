package io.nemcon.jndi;

import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import org.jspecify.annotations.Nullable;

/**
 * Opens Nemcon with the web application, and closes it with that. It registers itself, and then stops before the listeners of
 * {@code web.xml}. If those need a database when they stop, also declare it there as the first one.
 */
public final class NemconListener implements ServletContextListener {

    private @Nullable WebApplication application;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        application = WebApplication.ofThread();
        application.onListenerStarted();
    }

    @Override
    public void contextDestroyed(ServletContextEvent event) {
        if (application != null) {
            application.onListenerStopped();
            application = null;
        }
    }
}
