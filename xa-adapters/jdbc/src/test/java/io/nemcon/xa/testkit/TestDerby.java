package io.nemcon.xa.testkit;

import java.nio.file.Path;
import org.apache.derby.jdbc.EmbeddedXADataSource;

/** Derby inside this JVM, which keeps its log in the folder of the build and waits for no lock for long. */
public final class TestDerby {

    /** System properties of Derby, read when it starts. */
    public static final String LOG = "derby.stream.error.file";

    static {
        System.setProperty(LOG, log());
        System.setProperty("derby.locks.waitTimeout", "2");
        System.setProperty("derby.locks.deadlockTimeout", "1");
    }

    private TestDerby() {}

    public static String log() {
        return Path.of("target", "derby.log").toString();
    }

    /** The driver's object for a database: a folder, or {@code memory:} and a word. */
    public static EmbeddedXADataSource driver(String name) {
        EmbeddedXADataSource driver = new EmbeddedXADataSource();
        driver.setDatabaseName(name);
        return driver;
    }

    public static String url(String name) {
        return "jdbc:derby:" + name;
    }
}
