package io.nemcon.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;

class BuildVersionTest {

    @Test
    void theCommitFollowsTheVersionIfTheBuildKnewIt() {
        Properties build = new Properties();
        build.setProperty("version", "1.2.3");
        assertThat(BuildVersion.versionOf(build)).isEqualTo("1.2.3");

        build.setProperty("commit", "0123456789abcdef0123456789abcdef01234567");
        assertThat(BuildVersion.versionOf(build)).isEqualTo("1.2.3+0123456789");
    }

    @Command(name = "added", mixinStandardHelpOptions = true)
    static final class AddedCommand {}

    /** Like the launcher, which inherits the commands and adds its own. */
    @Command(footer = "Another footer")
    static final class ExtendedCommand extends MainCommand {}

    @Test
    void everyCommandThatOffersTheVersionPrintsIt() throws Exception {
        assertThat(commandsWithVersionOption(nemcon()))
                .contains("nemcon", "nemcon init", "nemcon lock list", "nemcon added");
        for (String command : commandsWithVersionOption(nemcon()).toList()) {
            StringWriter out = new StringWriter();
            String[] arguments =
                    Stream.of((command + " --version").split(" ")).skip(1).toArray(String[]::new);

            assertThat(nemcon().setOut(new PrintWriter(out)).execute(arguments))
                    .as(command)
                    .isZero();
            assertThat(out.toString().lines()).as(command).containsExactly(new BuildVersion().getVersion());
        }
    }

    private static CommandLine nemcon() {
        return new CommandLine(new ExtendedCommand()).addSubcommand(new AddedCommand());
    }

    private static Stream<String> commandsWithVersionOption(CommandLine command) {
        Stream<String> below =
                command.getSubcommands().values().stream().flatMap(BuildVersionTest::commandsWithVersionOption);
        return command.getCommandSpec().findOption("--version") == null
                ? below
                : Stream.concat(Stream.of(command.getCommandSpec().qualifiedName()), below);
    }
}
