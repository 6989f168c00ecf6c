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
 * Generates the table of docs/concepts/guarantees.md from the {@link Contract}, and checks that the page has it.
 * {@code -Dtranscripts.update=true} writes it into the page.
 */
class ContractPageTest {

    private static final Path PAGE = Path.of("../../docs/concepts/guarantees.md");
    private static final String START_MARKER = "<!-- contract -->";
    private static final String END_MARKER = "<!-- end -->";

    private final List<String> footnotes = new ArrayList<>();

    @Test
    void guaranteesPageMatchesContractTable() throws IOException {
        String page = Files.readString(PAGE);
        String expected = page.substring(0, page.indexOf(START_MARKER)) + START_MARKER + "\n" + renderTable()
                + page.substring(page.indexOf(END_MARKER));
        if (Boolean.getBoolean("transcripts.update")) {
            Files.writeString(PAGE, expected);
        }
        assertThat(PAGE).as("run this test with -Dtranscripts.update=true").hasContent(expected);
    }

    private String renderTable() {
        StringBuilder text = new StringBuilder("| promise |");
        for (DatabaseAndMode combination : DatabaseAndMode.values()) {
            text.append(" %s, %s |"
                    .formatted(combination.label(), combination.mode().label()));
        }
        text.append("\n|")
                .append(" --- |".repeat(DatabaseAndMode.values().length + 1))
                .append('\n');
        for (Promise promise : Promise.values()) {
            text.append("| %s |".formatted(promise.title()));
            Stream.of(DatabaseAndMode.values())
                    .forEach(one -> text.append(" %s |".formatted(renderCell(promise, one))));
            text.append('\n');
        }
        text.append('\n');
        for (int i = 0; i < footnotes.size(); i++) {
            text.append("%d. %s\n".formatted(i + 1, footnotes.get(i)));
        }
        text.append("\n## The promises\n\n");
        for (Promise promise : Promise.values()) {
            text.append("- **%s:** %s.\n".formatted(promise.title(), promise.description()));
        }
        return text.toString();
    }

    private String renderCell(Promise promise, DatabaseAndMode combination) {
        Contract.Entry entry = Contract.entry(promise, combination);
        if (entry.explanation().isEmpty()) {
            return entry.status().label();
        }
        if (!footnotes.contains(entry.explanation())) {
            footnotes.add(entry.explanation());
        }
        return "%s (%d)".formatted(entry.status().label(), footnotes.indexOf(entry.explanation()) + 1);
    }
}
