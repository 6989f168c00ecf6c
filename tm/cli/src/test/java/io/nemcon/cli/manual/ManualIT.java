package io.nemcon.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.cli.MainCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Man pages and completion have what the command line has. */
class ManualIT {

    @TempDir
    private Path folder;

    private final CommandLine nemcon = new CommandLine(new MainCommand());

    @Test
    void everyCommandHasAPageWithItsOptions() throws Exception {
        Map<String, String> pages = new Manual(nemcon).pages();

        assertThat(pages).containsKeys("nemcon", "nemcon-server", "nemcon-tx-resolve", "nemcon-context-set");
        assertThat(pages.get("nemcon"))
                .contains(".SH ENVIRONMENT", "nemcon\\-tx\\fR(1)")
                .doesNotContain("help\\fR(1)");
        assertHasAll(pages, nemcon);
        if (Files.isExecutable(Path.of("/usr/bin/groff"))) {
            for (Map.Entry<String, String> page : pages.entrySet()) {
                Path file = Files.writeString(folder.resolve(page.getKey() + ".1"), page.getValue());
                assertThat(said("groff", "-man", "-Tutf8", "-ww", "-z", file.toString()))
                        .as("warnings about %s", page.getKey())
                        .isEmpty();
            }
        }
    }

    private static void assertHasAll(Map<String, String> pages, CommandLine command) {
        String name = command.getCommandSpec().qualifiedName("-");
        assertThat(pages.get(name)).as(name).contains(".SH NAME\n", ".SH SYNOPSIS\n", ".SH DESCRIPTION\n");
        for (OptionSpec option : command.getCommandSpec().options()) {
            assertThat(pages.get(name)).contains(option.longestName().replace("-", "\\-"));
        }
        command.getSubcommands().values().stream()
                .filter(sub -> Manual.isExplained(sub.getCommandSpec()))
                .forEach(sub -> assertHasAll(pages, sub));
    }

    @Test
    void bashCompletesCommandsOptionsAndValues() throws Exception {
        new Manual(nemcon).write(folder);
        Path script = folder.resolve("bash-completion/completions/nemcon");

        assertThat(completed(script, "nemcon", "tx", "")).contains("list", "show", "resolve");
        assertThat(completed(script, "nemcon", "tx", "list", "--ou")).containsExactly("--output");
        assertThat(completed(script, "nemcon", "tx", "list", "--output", "")).containsExactly("table", "json");
        assertThat(completed(script, "nemcon", "completion", "z")).containsExactly("zsh");
    }

    /** Asks as bash does at TAB, with the cursor at the end of the last word. */
    private static Stream<String> completed(Path script, String... words) throws Exception {
        String line = String.join(" ", words);
        String asked = "source " + script + "; COMP_LINE='" + line + "'; COMP_WORDS=('" + String.join("' '", words)
                + "'); COMP_CWORD=" + (words.length - 1)
                + "; _complete_nemcon 2>/dev/null; printf '%s\\n' \"${COMPREPLY[@]}\"";
        return said("bash", "-c", asked).lines();
    }

    private static String said(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said;
    }
}
