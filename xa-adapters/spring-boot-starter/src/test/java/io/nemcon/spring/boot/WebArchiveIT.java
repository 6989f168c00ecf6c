package io.nemcon.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;

/** In a WAR, the libraries and the driver have a class loader of their own, which DriverManager has not searched. */
class WebArchiveIT {
    private static final String URL = "jdbc:h2:mem:archive";

    /** Runs in the class loader of the archive. */
    public record Application(String property) implements Callable<Void> {
        @Override
        public Void call() throws SQLException {
            assertThatThrownBy(() -> DriverManager.getDriver(URL)).hasMessage("No suitable driver");
            try {
                new ApplicationContextRunner()
                        .withConfiguration(AutoConfigurations.of(NemconAutoConfiguration.class))
                        .withPropertyValues(
                                "nemcon.in-memory=true",
                                "nemcon.datasource.orders.url=" + URL,
                                "nemcon.datasource.orders." + property)
                        .run(context -> assertThat(new JdbcTemplate(context.getBean(DataSource.class))
                                        .queryForObject("SELECT 1", Integer.class))
                                .isOne());
            } finally {
                for (Driver ofArchive : Collections.list(DriverManager.getDrivers())) {
                    DriverManager.deregisterDriver(ofArchive);
                }
            }
            return null;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"enlist=true", "enlist=false"})
    void aPoolFindsTheDriverOfItsUrl(String property) throws Exception {
        // While the container has a driver of the same name, DriverManager loads the archive's one as a side effect.
        Driver ofContainer = DriverManager.getDriver(URL);
        DriverManager.deregisterDriver(ofContainer);
        ClassLoader container = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader archive = new URLClassLoader(classPath(), ClassLoader.getPlatformClassLoader())) {
            Thread.currentThread().setContextClassLoader(archive);
            Object application = archive.loadClass(Application.class.getName())
                    .getConstructor(String.class)
                    .newInstance(property);
            ((Callable<?>) application).call();
        } finally {
            Thread.currentThread().setContextClassLoader(container);
            DriverManager.registerDriver(ofContainer);
        }
    }

    private static URL[] classPath() throws Exception {
        List<URL> urls = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            urls.add(new File(entry).toURI().toURL());
        }
        return urls.toArray(URL[]::new);
    }
}
