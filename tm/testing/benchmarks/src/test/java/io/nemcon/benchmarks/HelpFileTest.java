package io.nemcon.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Help.Ansi;

class HelpFileTest {

    private static final Path FILE = Path.of("help.txt");

    @Test
    void theHelpThatTheLauncherPrintsWithoutABuildIsThatOfTheCommand() throws IOException {
        String help = BenchCommand.commandLine().getUsageMessage(Ansi.OFF);
        if (Boolean.getBoolean("transcripts.update")) {
            Files.writeString(FILE, help);
        }

        assertThat(FILE)
                .content()
                .as("-Dtranscripts.update=true rewrites help.txt")
                .isEqualToNormalizingNewlines(help);
    }
}
