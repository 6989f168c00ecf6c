package io.nemcon.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.architecture.TrackedFiles.Content;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks that the troubleshooting page quotes Nemcon's messages literally, so that a search for a message finds it. */
class TroubleshootingPageIT {

    /** The messages from this heading on are not Nemcon's. */
    private static final String OF_DATABASES = "\n## Errors of the databases\n";

    private static final Pattern FIRST_CELL = Pattern.compile("(?m)^\\| (`.*?) \\| ");
    private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");
    private static final Pattern COMMENT = Pattern.compile("\\s*(//|/?\\*).*");
    private static final Pattern CONCATENATION = Pattern.compile("\"\\s*\\+\\s*\"");
    private static final Pattern LITERAL = Pattern.compile("\"(?:[^\"\\\\\n]|\\\\.)*+\"");

    @Test
    void everyQuotedMessageOfNemconStandsInTheMainSources() throws Exception {
        TrackedFiles project = TrackedFiles.ofThisProject();
        String page = Files.readString(project.root().resolve("docs/operations/troubleshooting.md"));
        assertThat(page).contains(OF_DATABASES);
        List<String> messages = FIRST_CELL
                .matcher(page.substring(0, page.indexOf(OF_DATABASES)))
                .results()
                .flatMap(cell -> QUOTED.matcher(cell.group(1)).results())
                .map(quoted -> quoted.group(1))
                .toList();
        List<String> sources = project.contents().stream()
                .filter(file -> file.path().toString().matches(".*/src/main/.*\\.java"))
                .filter(file -> !file.path().startsWith("tm/testing"))
                .map(TroubleshootingPageIT::stringLiterals)
                .toList();

        assertThat(messages).hasSizeGreaterThan(30);
        assertThat(messages)
                .filteredOn(message -> sources.stream().noneMatch(source -> hasInOrder(source, message)))
                .as("messages that no class has")
                .isEmpty();
    }

    /** Returns the string literals of a class, with those joined that are concatenated directly. */
    private static String stringLiterals(Content file) {
        String code = file.lines().stream()
                .filter(line -> !COMMENT.matcher(line).matches())
                .collect(Collectors.joining("\n"));
        return LITERAL.matcher(CONCATENATION.matcher(code).replaceAll(""))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining("\n"));
    }

    /** In a message of the page, three dots stand for what is filled in at run time. */
    private static boolean hasInOrder(String literals, String message) {
        int from = 0;
        for (String part : message.split(" \\.\\.\\. ", -1)) {
            int found = literals.indexOf(part, from);
            if (found < 0) {
                return false;
            }
            from = found + part.length();
        }
        return true;
    }
}
