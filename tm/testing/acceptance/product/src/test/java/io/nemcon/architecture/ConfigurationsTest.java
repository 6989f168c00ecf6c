package io.nemcon.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.demo.Launcher;
import io.nemcon.harness.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Configurations on the pages are accepted, and those of the archive have every key that the help names. */
class ConfigurationsTest {

    private static final Path FILES = Path.of("../../../../tm/distribution/src/archive/conf");

    /** For a file that has to hold one; valid until 2126. */
    private static final String CERTIFICATE = """
            -----BEGIN CERTIFICATE-----
            MIIBcjCCARegAwIBAgIUIEUB+IM5ePIxi5KvLi+8dvSw9lIwCgYIKoZIzj0EAwIw
            DTELMAkGA1UEAwwCY2EwIBcNMjYxMjIyMDcxMTAxWhgPMjEyNjExMjgwNzExMDFa
            MA0xCzAJBgNVBAMMAmNhMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEwX9tUWko
            mNaWQhjNZZ41a23yGtUXSRN23W9r1sAMCMmG+ePzKc488fqY/cGtrRU8SX80BLO6
            Q5BZHUkFq42Ru6NTMFEwHQYDVR0OBBYEFI8gd9s0AsJZTAP68BZw/4w2EIpkMB8G
            A1UdIwQYMBaAFI8gd9s0AsJZTAP68BZw/4w2EIpkMA8GA1UdEwEB/wQFMAMBAf8w
            CgYIKoZIzj0EAwIDSQAwRgIhAM5VcJA+5NntFZNzM246Onr64Zc0zNmR7EjfTFz8
            Kx1DAiEArBHYob4BrITuBRT4H24sRzyMWk/NyAIZuO+YfNJVgEM=
            -----END CERTIFICATE-----
            """;

    /** One key of a command's help: its name, variable and default. */
    private static final Pattern KEY = Pattern.compile("(?m)^  (\\S+)  \\((\\w+)(?:, default (.*))?\\)$");

    @ParameterizedTest
    @CsvSource({"server, node.properties", "agent, agent.properties"})
    void theFileOfTheArchiveHasEveryKeyWithItsDefault(String command, String file) throws IOException {
        String written = Files.readString(FILES.resolve(file));
        CommandLine help = Launcher.commandLine().getSubcommands().get(command);
        help.setUsageHelpWidth(1_000);
        List<MatchResult> keys = KEY.matcher(help.getUsageMessage()).results().toList();

        assertThat(keys).hasSizeGreaterThan(10).allSatisfy(key -> {
            String value = key.group(3) == null || key.group(3).equals("false") ? "" : key.group(3); // or an example
            assertThat(written).contains(key.group(1).replace(".NAME.", ".orders.") + "=" + value);
        });
    }

    @Test
    void theStandingAgentOfTheAgentsPageIsAccepted(@TempDir Path folder) throws Exception {
        Matcher example = Pattern.compile("```properties\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Path.of("../../../../docs/operations/agents.md")));
        assertThat(example.find()).isTrue();
        Path file = Files.writeString(folder.resolve("agent.properties"), example.group(1));
        Files.writeString(folder.resolve("agent.secret"), "correct-horse-battery\n");
        Files.writeString(folder.resolve("recovery.password"), "secret\n");
        Files.writeString(folder.resolve("ca.pem"), CERTIFICATE);

        new CommandRun(Launcher::commandLine).expect(0, "agent", "--check-config", "--config", file.toString());
    }
}
