package io.nemcon.boot.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestartIT {

    @TempDir
    Path folder;

    @Test
    void anApplicationThatDevToolsRestartGoesOnWithItsLedger() throws Exception {
        Path said = folder.resolve("said.log");
        Process application = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        RestartingProgram.class.getName(),
                        "--spring.profiles.active=queue",
                        "--spring.datasource.url=jdbc:h2:" + folder.resolve("orders"))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(said.toFile())
                .start();
        try {
            assertThat(application.waitFor(3, TimeUnit.MINUTES)).isTrue();
        } finally {
            application.destroyForcibly();
        }

        assertThat(Files.readString(said)).contains(OrderingProgram.ORDERED + RestartingProgram.STARTS);
        assertThat(folder.resolve("nemcon-data")).isDirectory();
        assertThat(folder.resolve("nemcon-data-2")).doesNotExist();
    }
}
