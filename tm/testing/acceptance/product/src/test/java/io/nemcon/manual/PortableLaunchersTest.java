package io.nemcon.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.fixtures.process.JvmLaunch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the launchers for common mistakes that no run on Linux shows. macOS has bash 3.2 and BSD tools. */
class PortableLaunchersTest {

    private static final Path CHECKOUT = Path.of("../../../..");

    private static final Pattern NOT_ON_MACOS = Pattern.compile(String.join(
            "|",
            // Features of bash 4 and later.
            "\\b(mapfile|readarray|coproc|globstar|lastpipe|inherit_errexit|BASHPID|EPOCH[A-Z]+)\\b",
            "\\b(declare|local|typeset) -\\w*[Aglnu]",
            "\\bwait -n|\\[ -v |\\|&|&>>|;;?&|\\[-\\d+]|\\{\\w+}[<>]",
            "\\$\\{\\w+(\\[[@*]])?(\\^|,|@[A-Za-z])",
            // GNU's own commands, and GNU's options of common commands.
            "(^|[\\s(|])(realpath|timeout|nproc|tac|stat|\\w+sum) ",
            "\\b(cat|cp|dirname|ls|mkdir|mktemp|mv|readlink|rm|sed|tail|tee|touch) ([^|;)]* )?--\\w",
            "\\b(readlink -[fem]|sed -\\w*[irzu]|grep -\\w*P|(cp|mv) -\\w*[tTu]|(date|touch) -d|mktemp -p|xargs -[rd])\\b",
            "\\bsed .*\\\\[+?|sSwWb]|\\bhead -n -| -(printf|regextype|executable)\\b"));

    @ParameterizedTest
    @ValueSource(strings = {"nemcon", "tm/distribution/src/archive/bin/nemcon"})
    void aShellLauncherUsesNothingThatMacOsIsKnownToLack(String launcher) throws IOException {
        List<String> commands = Files.readAllLines(CHECKOUT.resolve(launcher)).stream()
                .filter(line -> !line.strip().startsWith("#"))
                .toList();

        assertThat(commands).isNotEmpty().noneMatch(NOT_ON_MACOS.asPredicate());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "home=$(readlink -f \"$0\")",
                "mapfile -t jars",
                "local -A seen",
                "echo \"${name,,}\"",
                "echo \"${jars[-1]}\"",
                "mvn |& tee log",
                "sed -i s/a/b/ file",
                "sed 's/a\\+//'",
                "age=$(stat -c %Y file)",
                "mktemp -d --tmpdir",
                "find . -printf %p"
            })
    void theCheckRecognizesAnUnportableCommand(String command) {
        assertThat(command).containsPattern(NOT_ON_MACOS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nemcon.cmd", "tm/distribution/src/archive/bin/nemcon.cmd"})
    void aWindowsLauncherGivesANodeTheSameCompilerOptions(String launcher) {
        assertThat(CHECKOUT.resolve(launcher)).content().contains(JvmLaunch.COMPILERS_OF_A_NODE);
    }
}
