package io.nemcon.node.log.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.fixtures.process.ChildProcess;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes, killed for real. */
class KilledProcessIT {

    private static final int LINES_BEFORE_THE_KILL = 1500;

    @TempDir
    static Path output;

    @TempDir
    Path parent;

    @Test
    void acknowledgedEntriesSurviveProcessKillAtTheirIndex() throws Exception {
        Path folder = parent.resolve("log");
        Map<Integer, String> acknowledged = new HashMap<>();
        for (int incarnation = 1; incarnation <= 3; incarnation++) {
            appendAndKill(folder, acknowledged);
            try (OpenedLog after = OpenedLog.on(LocalLogConfig.of(folder))) {
                assertThat(after.list.entries).doesNotHaveDuplicates();
                acknowledged.forEach((index, text) ->
                        assertThat(after.list.entries.get(index - 1)).startsWith(text));
            }
        }
        assertThat(acknowledged).hasSizeGreaterThanOrEqualTo(3 * LINES_BEFORE_THE_KILL);
    }

    private static void appendAndKill(Path folder, Map<Integer, String> acknowledged) throws Exception {
        try (ChildProcess process = AppendingProcess.start(folder, output)) {
            assertThat(process.awaitRestOfLine("")).isEqualTo("open");
            for (int lines = 0; lines < LINES_BEFORE_THE_KILL; lines++) {
                String[] words = process.awaitRestOfLine("").split(" ");
                assertThat(acknowledged.put(Integer.valueOf(words[0]), words[1]))
                        .isNull();
            }
            process.kill();
        }
    }
}
