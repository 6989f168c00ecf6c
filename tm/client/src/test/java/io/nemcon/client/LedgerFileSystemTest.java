package io.nemcon.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

@EnabledOnOs(OS.LINUX)
class LedgerFileSystemTest {

    static final class InSharedMemory implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext test) throws IOException {
            return Files.createTempDirectory(Path.of("/dev/shm"), "ledger");
        }
    }

    @Test
    void aLedgerOnTmpfsOpensWithANote(@TempDir(factory = InSharedMemory.class) Path folder) {
        try (Nemcon nemcon = Nemcon.open(NemconConfig.embedded(folder))) {
            assertThat(nemcon.risks().list())
                    .extracting(Risk::kind, Risk::status)
                    .containsExactly(tuple(RiskKind.EPHEMERAL_LEDGER, Risk.Status.NOTE));
        }
    }
}
