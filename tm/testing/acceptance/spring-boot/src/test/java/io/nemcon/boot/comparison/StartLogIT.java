package io.nemcon.boot.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;

class StartLogIT {

    private static final Logger NEMCON = (Logger) LoggerFactory.getLogger("io.nemcon");
    private static final ListAppender<ILoggingEvent> LINES = new ListAppender<>();

    @EnableAutoConfiguration
    static class Shop {
        /** Runs after Spring Boot has set logging up, and before Nemcon starts. */
        @Bean
        static BeanFactoryPostProcessor listenToNemcon() {
            return beans -> {
                LINES.start();
                NEMCON.addAppender(LINES);
                NEMCON.setLevel(Level.INFO);
            };
        }
    }

    @AfterEach
    void stopListening() {
        NEMCON.detachAppender(LINES);
        NEMCON.setLevel(null);
    }

    @Test
    void aStartLogsItsLedgerOneLineForEachDatabaseAndTheSummary() {
        Applications.start(
                        Shop.class,
                        true,
                        Applications.WITHOUT_JPA,
                        "nemcon.datasource.orders.url=${first.url}",
                        "nemcon.datasource.orders.primary=true",
                        "nemcon.datasource.cache.url=jdbc:h2:mem:start-log",
                        "nemcon.datasource.legacy.url=${second.url}",
                        "nemcon.datasource.legacy.mode=local")
                .close();

        assertThat(LINES.list)
                .filteredOn(line -> !line.getLoggerName().startsWith("io.nemcon.boot."))
                .map(Object::toString)
                .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line)
                                .contains("INFO", "'application'")
                                .hasLineCount(1),
                        line -> assertThat(line)
                                .contains("INFO", "'application'", "no risks found")
                                .hasLineCount(5),
                        line -> assertThat(line).startsWith("[INFO] resource orders"),
                        line -> assertThat(line)
                                .startsWith("[INFO] resource cache")
                                .contains("process"),
                        line -> assertThat(line)
                                .startsWith("[INFO] resource legacy")
                                .contains("prepare"));
    }
}
