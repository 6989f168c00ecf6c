package io.nemcon.spring.boot.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.spring.boot.ledger.LedgerFolders.Held;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LedgerFoldersTest {

    @TempDir
    Path folder;

    @Test
    void eachInstanceHasOneOfItsOwnAndTheFirstFreeOne() throws Exception {
        LedgerFolders one = new LedgerFolders(folder.resolve("data"));
        LedgerFolders other = new LedgerFolders(folder.resolve("data"));

        assertThat(one.take()).isEqualTo(folder.resolve("data"));
        assertThat(other.take()).isEqualTo(folder.resolve("data-2"));
        one.destroy();
        LedgerFolders next = new LedgerFolders(folder.resolve("data"));
        assertThat(next.take()).isEqualTo(folder.resolve("data"));

        next.destroy();
        other.destroy();
    }

    @Test
    void oneThatAnInstanceLeftIsFoundOnceEachTimeItWasLeft() throws Exception {
        LedgerFolders one = new LedgerFolders(folder.resolve("data"));
        LedgerFolders other = new LedgerFolders(folder.resolve("data"));
        one.take();
        Nemcon.open(NemconConfig.embedded(other.take())).close();
        assertThat(one.abandoned()).isNull();
        other.destroy();

        try (Held left = one.abandoned()) {
            assertThat(left.folder()).isEqualTo(folder.resolve("data-2"));
            one.settled(left);
        }
        assertThat(one.abandoned()).isNull();

        one.destroy();
    }
}
