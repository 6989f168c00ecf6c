package io.nemcon.client;

import static org.awaitility.Awaitility.await;

import java.io.File;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.api.condition.JRE;

/** A container's thread outlives a web application, and must not keep its classes. */
@EnabledOnJre(value = JRE.JAVA_17, disabledReason = "later JDKs keep classes of records until memory is short")
class UnloadingTest {

    /** Runs in a class loader of its own. */
    public static final class Application {

        private Application() {}

        public static void run() throws Exception {
            try (Nemcon nemcon = Nemcon.open(NemconConfig.inMemory())) {
                nemcon.userTransaction().setTransactionTimeout(5);
                nemcon.userTransaction().begin();
                nemcon.userTransaction().commit();
            }
        }
    }

    @Test
    void theClassLoaderIsFreedAfterCloseAlthoughTheThreadLivesOn() throws Exception {
        WeakReference<ClassLoader> loader = deployAndRun();

        await().atMost(Duration.ofMinutes(1)).pollInSameThread().until(() -> {
            System.gc();
            return loader.get() == null;
        });
    }

    private static WeakReference<ClassLoader> deployAndRun() throws Exception {
        List<URL> libraries = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.contains("logback")) { // which is the application's to stop
                libraries.add(new File(entry).toURI().toURL());
            }
        }
        try (URLClassLoader loader =
                new URLClassLoader(libraries.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            loader.loadClass(Application.class.getName()).getMethod("run").invoke(null);
            return new WeakReference<>(loader);
        }
    }
}
