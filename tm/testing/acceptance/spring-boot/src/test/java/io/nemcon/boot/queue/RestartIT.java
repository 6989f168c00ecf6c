package io.nemcon.boot.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestartIT {

    @TempDir
    Path folder;

    @Test
    void anApplicationThatDevToolsRestartGoesOnWithItsLedger() throws Exception {
        // The application creates its ledger in its working directory, and logs to standard output.
        Path said = folder.resolve("application.log");
        try (ChildProcess application = ChildProcess.start(
                "application",
                said,
                JvmLaunch.SMALL.inFolder(folder),
                RestartingProgram.class.getName(),
                List.of(
                        "--spring.profiles.active=queue",
                        "--spring.datasource.url=jdbc:h2:" + folder.resolve("orders")))) {
            assertThat(application.awaitEnd(Duration.ofMinutes(3)))
                    .as(application::obituary)
                    .isTrue();
        }

        assertThat(Files.readString(said)).contains(OrderingProgram.ORDERED + RestartingProgram.STARTS);
        assertThat(folder.resolve("nemcon-data")).isDirectory();
        assertThat(folder.resolve("nemcon-data-2")).doesNotExist();
    }
}
