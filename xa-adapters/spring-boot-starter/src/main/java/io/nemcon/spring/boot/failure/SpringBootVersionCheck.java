package io.nemcon.spring.boot.failure;

import io.nemcon.spring.failure.UnsafeBeanException;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/** Stops an application whose Spring Boot is too old before it fails to read the class files of Java 25. */
final class SpringBootVersionCheck implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        if (context.getEnvironment().getProperty("nemcon.enabled", Boolean.class, true)) {
            require(String.valueOf(SpringBootVersion.getVersion()));
        }
    }

    static void require(String version) {
        if (version.matches("([12]|3\\.[0-3])\\..*|3\\.4\\.[0-3]")) {
            throw new UnsafeBeanException(
                    "Nemcon's starter needs Spring Boot 3.4.4 or newer, but this application has " + version + ".",
                    "Upgrade Spring Boot, or remove the starter.");
        }
    }
}
