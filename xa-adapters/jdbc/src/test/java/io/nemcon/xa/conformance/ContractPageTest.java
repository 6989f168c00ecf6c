package io.nemcon.xa.conformance;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Generates the promises of docs/concepts/guarantees.md and the guarantees of each {@link DatabasePage} from the
 * {@link Contract}, and checks that the pages have them. {@code -Dtranscripts.update=true} writes them into the pages.
 */
class ContractPageTest {

    private static final Path PROMISES = Path.of("../../docs/concepts/guarantees.md");
    private static final String START_MARKER = "<!-- contract -->";
    private static final String END_MARKER = "<!-- end -->";

    private static final List<String> TEMPLATE = List.of(
            "## Tested versions",
            "## Grants and settings",
            "## Which mode",
            "## What Nemcon creates",
            "## Guarantees",
            "## Failover and restore",
            "## Managed services");

    @Test
    void guaranteesPageListsEveryPromise() throws IOException {
        assertGenerated(
                PROMISES,
                Stream.of(Promise.values())
                        .map(promise -> "- **%s:** %s.\n".formatted(promise.title(), promise.description()))
                        .collect(joining()));
    }

    @ParameterizedTest
    @EnumSource
    void databasePageHasTheGuaranteesOfTheContract(DatabasePage page) throws IOException {
        assertGenerated(page.path(), renderGuarantees(page));
    }

    @Test
    void everyDatabasePageHasTheHeadingsOfTheTemplate() throws IOException {
        try (Stream<Path> files = Files.list(DatabasePage.FOLDER)) {
            assertThat(files.filter(file -> !file.endsWith("README.md")))
                    .containsExactlyInAnyOrderElementsOf(Stream.of(DatabasePage.values())
                            .map(DatabasePage::path)
                            .toList());
        }
        for (DatabasePage page : DatabasePage.values()) {
            assertThat(Files.readAllLines(page.path()))
                    .as("%s", page.path())
                    .filteredOn(line -> line.startsWith("## "))
                    .isEqualTo(TEMPLATE);
        }
    }

    private static void assertGenerated(Path path, String generated) throws IOException {
        String page = Files.readString(path);
        String expected = page.substring(0, page.indexOf(START_MARKER)) + START_MARKER + "\n" + generated
                + page.substring(page.indexOf(END_MARKER));
        if (Boolean.getBoolean("transcripts.update")) {
            Files.writeString(path, expected);
        }
        assertThat(path).as("run this test with -Dtranscripts.update=true").hasContent(expected);
    }

    private static String renderGuarantees(DatabasePage page) {
        List<DatabaseAndMode> tested = Stream.of(DatabaseAndMode.values())
                .filter(combination -> DatabasePage.of(combination.product()) == page)
                .toList();
        String rows = Stream.of(Promise.values())
                .map(promise -> renderExceptions(promise, tested))
                .collect(joining());
        String summary = "All [promises](../concepts/guarantees.md) hold in these modes: " + names(tested, tested);
        return rows.isEmpty()
                ? summary + ".\n"
                : summary + ".\nThe exceptions are:\n\n| promise | mode | status |\n| --- | --- | --- |\n" + rows;
    }

    /** Returns a row for each way in which the promise does not simply hold, with the modes that share it. */
    private static String renderExceptions(Promise promise, List<DatabaseAndMode> tested) {
        Map<String, List<DatabaseAndMode>> exceptions = new LinkedHashMap<>();
        for (DatabaseAndMode combination : tested) {
            Contract.Entry entry = Contract.entry(promise, combination);
            if (entry.status() != Contract.Status.HOLDS || !entry.explanation().isEmpty()) {
                String status = "*%s.* %s".formatted(entry.status().label(), entry.explanation());
                exceptions.computeIfAbsent(status, key -> new ArrayList<>()).add(combination);
            }
        }
        StringBuilder rows = new StringBuilder();
        exceptions.forEach((status, modes) -> rows.append("| %s | %s | %s |\n"
                .formatted(promise.title(), modes.equals(tested) ? "all" : names(modes, tested), status)));
        return rows.toString();
    }

    /** Names the modes, with their databases if the page has several. */
    private static String names(List<DatabaseAndMode> modes, List<DatabaseAndMode> tested) {
        boolean several =
                tested.stream().map(DatabaseAndMode::product).distinct().count() > 1;
        return modes.stream()
                .map(one -> (several ? one.label() + " " : "") + one.mode().label())
                .collect(joining(", "));
    }
}
