package io.nemcon.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Query;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The folder of an embedded ledger as commit 1f3b3e2 left it when it was killed: a snapshot, and entries after it. */
class FirstReleaseLedgerTest {

    private static final String UNFINISHED = " unfinished";

    @TempDir
    Path folder;

    @BeforeEach
    void unpack() throws IOException {
        InputStream recorded = getClass().getResourceAsStream("/first-release-ledger.zip");
        try (ZipInputStream zip = new ZipInputStream(Objects.requireNonNull(recorded))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = folder.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
            }
        }
    }

    @Test
    void outcomesAndUnfinishedBranchesAreReadFromLedgerOfFirstRelease() throws Exception {
        LocalLog log = new LocalLog(LocalLogConfig.of(folder.resolve("ledger")));
        try (LedgerNode node = new LedgerNode(Host.real(), LedgerNodeConfig.embedded(), log, cause -> {})) {
            node.start();
            node.leading().get(20, TimeUnit.SECONDS);
            GroupChannel channel = node.channel("app");
            Set<Gtrid> left = new LinkedHashSet<>();
            for (String told : Files.readAllLines(folder.resolve("told.txt"))) {
                Gtrid gtrid = Objects.requireNonNull(Gtrid.parse(told.substring(0, told.indexOf(' '))));
                Answer.Outcomes outcomes = (Answer.Outcomes)
                        channel.query(new Query.Outcomes(List.of(gtrid))).get(20, TimeUnit.SECONDS);
                assertThat(told)
                        .startsWith(gtrid + " " + outcomes.outcomes().get(0).outcome());
                if (told.endsWith(UNFINISHED)) {
                    left.add(gtrid);
                }
            }
            for (String resource : List.of("orders", "stock")) {
                Answer.Unfinished unfinished =
                        (Answer.Unfinished) channel.query(new Query.Unfinished(new ResourceName(resource)))
                                .get(20, TimeUnit.SECONDS);
                assertThat(unfinished.branches())
                        .extracting(one -> one.branch().gtrid())
                        .containsExactlyInAnyOrderElementsOf(left);
            }
        }
    }
}
