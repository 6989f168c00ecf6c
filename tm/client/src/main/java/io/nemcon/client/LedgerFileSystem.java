package io.nemcon.client;

import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/** Notes the folder of an embedded ledger that ends with its container, or with a restart of its machine. */
final class LedgerFileSystem {

    private static final Set<String> EPHEMERAL = Set.of("overlay", "tmpfs", "ramfs");

    private LedgerFileSystem() {}

    static void check(Path folder, RiskRegistry risks) {
        String subject = "the ledger's folder " + folder.toAbsolutePath();
        try {
            String type = Files.getFileStore(folder).type();
            if (EPHEMERAL.contains(type)) {
                risks.report(RiskKind.EPHEMERAL_LEDGER, "", subject + " is on a file system of the type " + type);
            }
        } catch (IOException unknown) {
            risks.notChecked(RiskKind.EPHEMERAL_LEDGER, "", subject + " is on an unknown file system: " + unknown);
        }
    }
}
