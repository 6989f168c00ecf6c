package io.nemcon.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A container's thread outlives a web application, and must not keep its classes. */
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
            clearSoftReferences();
            return loader.get() == null;
        });
    }

    /** The JDK holds classes of records softly, and has to let go of them before it reports that memory is short. */
    private static void clearSoftReferences() {
        long length = Runtime.getRuntime().maxMemory() / Long.BYTES + 1;
        assertThatThrownBy(() -> Arrays.fill(new long[(int) Math.min(length, Integer.MAX_VALUE - 8)], 0))
                .isInstanceOf(OutOfMemoryError.class);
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
