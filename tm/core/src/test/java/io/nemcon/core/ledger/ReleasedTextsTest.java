package io.nemcon.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Refusals and the texts of incidents are part of the ledger's state, and so of the hash that the nodes compare. If a
 * release worded one differently from the release before, a node would stop in the middle of a rolling upgrade. A text
 * may only change with a ledger version, and the old one has to stay for the older versions.
 */
class ReleasedTextsTest {
    private static final Path SOURCES = Path.of("src/main/java/io/nemcon/core/ledger");

    /** The string literals of the classes that apply commands, as they were released with ledger version 6. */
    private static final Path RELEASED = Path.of("src/test/resources/io/nemcon/core/ledger/released-texts.txt");

    @Test
    void theLedgerStillHasEveryTextThatItWasReleasedWith() throws IOException {
        StringBuilder sources = new StringBuilder();
        try (Stream<Path> files = Files.list(SOURCES)) {
            for (Path file : files.toList()) {
                sources.append(Files.readString(file));
            }
        }
        List<String> released = Files.readAllLines(RELEASED);

        assertThat(released).isNotEmpty();
        assertThat(released.stream().filter(literal -> sources.indexOf(literal) < 0))
                .as("released texts that were changed or removed")
                .isEmpty();
    }
}
