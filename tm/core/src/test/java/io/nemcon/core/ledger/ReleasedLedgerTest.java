package io.nemcon.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.EntryCodec;
import io.nemcon.core.protocol.Result;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/**
 * Nodes compare a hash of their state, and one that differs stops. So this release must reach exactly the same state as
 * the release before, or a rolling upgrade would fail. That includes the wording of refusals and incidents: a text may
 * only change with a ledger version, and the old one has to stay for the older versions.
 */
class ReleasedLedgerTest {
    private static final Path SOURCES = Path.of("src/main/java/io/nemcon/core/ledger");

    /** The string literals of the classes that apply commands, as they were released with ledger version 6. */
    private static final Path RELEASED = Path.of("src/test/resources/io/nemcon/core/ledger/released-texts.txt");

    /**
     * Random logs at ledger versions 1, 5 and 6, as the release with version 6 applied them. Each record has the index,
     * the term, the entry's length and bytes, and the hash after it. An index of 0 ends a log.
     */
    private static final Path LOGS = RELEASED.resolveSibling("released-logs.gz");

    @Test
    void everyEntryLeadsToTheSameHashAsInTheRelease() throws IOException {
        DataInputStream records;
        try (InputStream file = new GZIPInputStream(Files.newInputStream(LOGS))) {
            records = new DataInputStream(new ByteArrayInputStream(file.readAllBytes()));
        }
        Ledger ledger = new Ledger();
        int entries = 0;
        while (records.available() > 0) {
            long index = records.readLong();
            if (index == 0) {
                ledger = new Ledger();
                continue;
            }
            long term = records.readLong();
            Entry entry = EntryCodec.decode(records.readNBytes(records.readInt()));

            List<Result> results = ledger.apply(index, term, entry).results();

            assertThat(ledger.hash())
                    .as(() -> "the hash after " + entry + " with the results " + results)
                    .isEqualTo(records.readLong());
            entries++;
        }
        assertThat(entries).isEqualTo(3_600);
    }

    @Test
    void releasedStringLiteralsAreUnchangedInLedgerSources() throws IOException {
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
