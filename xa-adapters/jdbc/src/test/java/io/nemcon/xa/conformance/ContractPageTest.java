package io.nemcon.xa.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Generates the table of docs/guarantees.md from the {@link Contract}, and checks that the page has it.
 * {@code -Dtranscripts.update=true} writes it into the page.
 */
class ContractPageTest {

    private static final Path PAGE = Path.of("../../docs/guarantees.md");
    private static final String START = "<!-- contract -->";
    private static final String END = "<!-- end -->";

    private final List<String> notes = new ArrayList<>();

    @Test
    void theManualShowsTheContract() throws IOException {
        String page = Files.readString(PAGE);
        String expected =
                page.substring(0, page.indexOf(START)) + START + "\n" + text() + page.substring(page.indexOf(END));
        if (Boolean.getBoolean("transcripts.update")) {
            Files.writeString(PAGE, expected);
        }
        assertThat(PAGE).as("run this test with -Dtranscripts.update=true").hasContent(expected);
    }

    private String text() {
        StringBuilder text = new StringBuilder("| promise |");
        for (Combination combination : Combination.values()) {
            text.append(" %s, %s |"
                    .formatted(combination.label(), combination.mode().label()));
        }
        text.append("\n|")
                .append(" --- |".repeat(Combination.values().length + 1))
                .append('\n');
        for (Promise promise : Promise.values()) {
            text.append("| %s |".formatted(promise.title()));
            Stream.of(Combination.values()).forEach(one -> text.append(" %s |".formatted(cell(promise, one))));
            text.append('\n');
        }
        text.append('\n');
        for (int i = 0; i < notes.size(); i++) {
            text.append("%d. %s\n".formatted(i + 1, notes.get(i)));
        }
        text.append("\n## The promises\n\n");
        for (Promise promise : Promise.values()) {
            text.append("- **%s:** %s.\n".formatted(promise.title(), promise.description()));
        }
        return text.toString();
    }

    private String cell(Promise promise, Combination combination) {
        Contract.Entry entry = Contract.entry(promise, combination);
        if (entry.explanation().isEmpty()) {
            return entry.status().label();
        }
        if (!notes.contains(entry.explanation())) {
            notes.add(entry.explanation());
        }
        return "%s (%d)".formatted(entry.status().label(), notes.indexOf(entry.explanation()) + 1);
    }
}
