package io.nemcon.xa.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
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

    @Test
    void theManualShowsTheContract() throws IOException {
        String page = Files.readString(PAGE);
        String expected =
                page.substring(0, page.indexOf(START)) + START + "\n" + table() + page.substring(page.indexOf(END));
        if (Boolean.getBoolean("transcripts.update")) {
            Files.writeString(PAGE, expected);
        }
        assertThat(PAGE).as("run this test with -Dtranscripts.update=true").hasContent(expected);
    }

    private static String table() {
        StringBuilder text = new StringBuilder();
        StringBuilder exceptions = new StringBuilder();
        for (Promise promise : Promise.values()) {
            text.append("- **%s:** %s.\n".formatted(promise.title(), promise.description()));
        }
        text.append("\n| database | mode |");
        Stream.of(Promise.values()).forEach(promise -> text.append(" %s |".formatted(promise.title())));
        text.append("\n|").append(" --- |".repeat(Promise.values().length + 2)).append('\n');
        for (Combination combination : Combination.values()) {
            String mode = combination.mode().label();
            text.append("| %s | %s |".formatted(combination.product(), mode));
            for (Promise promise : Promise.values()) {
                Contract.Entry entry = Contract.entry(promise, combination);
                text.append(" %s |".formatted(entry.status().name().toLowerCase(Locale.ROOT)));
                if (entry.status() != Contract.Status.HOLDS) {
                    exceptions.append("- **%s in %s mode, %s:** %s\n"
                            .formatted(combination.product(), mode, promise.title(), entry.explanation()));
                }
            }
            text.append('\n');
        }
        return text + "\n" + exceptions;
    }
}
