package io.nemcon.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.storage.LogStorage;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KilledWriterIT {

    private static final int ENTRIES_A_ROUND = 100;

    @TempDir
    static Path output;

    @TempDir
    Path folder;

    /** Kills a process that writes; the last index that it said was on disk. */
    private long writeAndKill() throws IOException {
        JvmLaunch launch = JvmLaunch.plain(List.of("-Xmx128m"));
        ChildProcess writer = ChildProcess.start("writer", output, launch, KillableLog.class, folder.toString());
        try {
            String last = null;
            for (int read = 0; read < ENTRIES_A_ROUND; read++) {
                last = writer.awaitRestOfLine("");
            }
            return Long.parseLong(last);
        } finally {
            writer.kill();
        }
    }

    // behind its end, a file that is written over holds what was there before
    @Test
    void aLogWrittenOverOldFilesEndsWhereItsWriterWasKilled() throws Exception {
        for (int round = 0; round < 3; round++) {
            long forced = writeAndKill();

            assertThat(new RocksDbLog().inspect(folder, 0).last()).isGreaterThanOrEqualTo(forced);
            LogStorage log = KillableLog.open(folder);
            try {
                assertThat(log.getFirstLogIndex()).isEqualTo(1);
                assertThat(log.getLastLogIndex()).isGreaterThanOrEqualTo(forced);
                for (long index = 1; index <= log.getLastLogIndex(); index++) {
                    assertThat(log.getEntry(index).getData())
                            .as("entry " + index)
                            .isEqualTo(KillableLog.entry(index).getData());
                }
            } finally {
                log.shutdown();
            }
        }
    }
}
