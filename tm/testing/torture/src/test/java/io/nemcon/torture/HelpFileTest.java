package io.nemcon.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

class HelpFileTest {

    private static final Path FILE = Path.of("help.txt");

    @Test
    void theHelpThatTheLauncherPrintsWithoutABuildIsThatOfTheCommand() throws IOException {
        String help = new CommandLine(new TortureCommand()).getUsageMessage(Ansi.OFF);
        if (Boolean.getBoolean("transcripts.update")) {
            Files.writeString(FILE, help);
        }

        assertThat(FILE)
                .content()
                .as("-Dtranscripts.update=true rewrites help.txt")
                .isEqualToNormalizingNewlines(help);
    }
}
