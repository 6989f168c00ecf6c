package io.nemcon.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.architecture.TrackedFiles.Content;
import io.nemcon.demo.Launcher;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;

/** The command line has the commands and options that the pages show. Nothing is run. */
class PagesCommandsIT {

    /** Up to a comment, or the end of the quotation. */
    private static final Pattern SHOWN = Pattern.compile("(?:\\./|bin/)nemcon ((?:[^`#|\\[\"]|\"[^\"]*\")+)");

    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|(\\S+)");

    /** These have command lines in modules of their own. */
    private static final List<String> ELSEWHERE = List.of("torture", "bench", "simulate");

    private final CommandLine nemcon = Launcher.commandLine();

    @Test
    void everyCommandThatAPageShowsIsUnderstood() throws Exception {
        int commands = 0;
        List<String> wrong = new ArrayList<>();
        for (Content file : TrackedFiles.ofThisProject().contents()) {
            if (file.path().toString().endsWith(".md")) {
                for (MatchResult shown :
                        file.lines().stream().flatMap(PagesCommandsIT::shown).toList()) {
                    commands++;
                    String fault = faultOf(shown.group(1));
                    if (!fault.isEmpty()) {
                        wrong.add(file.path() + ": " + shown.group() + ": " + fault);
                    }
                }
            }
        }

        assertThat(wrong).isEmpty();
        assertThat(commands).isGreaterThan(30);
    }

    private static Stream<MatchResult> shown(String line) {
        return SHOWN.matcher(line)
                .results()
                .filter(shown ->
                        ELSEWHERE.stream().noneMatch(name -> shown.group(1).startsWith(name)));
    }

    /** A mere mention need not have all that the command asks for. */
    private String faultOf(String command) {
        String[] words = WORD.matcher(command)
                .results()
                .map(word -> word.group(1) == null ? word.group(2) : word.group(1))
                .toArray(String[]::new);
        try {
            nemcon.parseArgs(words);
            return "";
        } catch (MissingParameterException mentioned) {
            return "";
        } catch (ParameterException e) {
            return e.getMessage();
        }
    }
}
