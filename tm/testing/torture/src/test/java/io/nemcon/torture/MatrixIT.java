package io.nemcon.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.harness.CommandRun;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

/** Runs a fixed sample of the crash matrix with three coordinator nodes. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class MatrixIT {

    /** Covers each kind of fault, and each process role that does not use last resource commit. */
    private static final List<String> TWO_PHASE_CELLS = List.of(
            "NODE_APPLIED/crash/leader",
            "NODE_BEFORE_SNAPSHOT_SAVED/error/follower",
            "CLIENT_PREPARED/pause/app",
            "CLIENT_DECIDED/crash/holder",
            "CLIENT_DECIDED/error/owner",
            "CLIENT_VOTED/error/joined",
            "AGENT_COMMITTED/crash/agent");

    /**
     * Covers each kind of fault during an asynchronous commit, on the background thread or piggybacked on a prepare,
     * and one fault in the client's handling of the result.
     */
    private static final List<String> UNDO_MODE_CELLS = List.of(
            "CLIENT_BEFORE_LATE_COMMIT/pause/decider",
            "CLIENT_TAKEN_ALONG/error/decider",
            "CLIENT_LATE_COMMITTED/crash/app",
            "CLIENT_COMMITTED/error/app");

    private static final List<String> MYSQL_CELLS = List.of(
            "CLIENT_ONE_PHASE_COMMITTED/crash/decider",
            "CLIENT_PREPARED/crash/decider",
            "CLIENT_DECIDED/crash/app",
            "CLIENT_BEFORE_ROLLBACK/error/app");

    /** Runs both modes concurrently, because a cell spends most of its time waiting. */
    @Test
    @Tag("release")
    void crashMatrixSamplePassesInTwoPhaseAndUndoModeAndLeavesNoProcesses() {
        List<ProcessHandle> before = ProcessHandle.current().descendants().toList();

        CompletableFuture<Void> undo =
                CompletableFuture.runAsync(() -> assertCellsPass(UNDO_MODE_CELLS, "--mode", "undo"));
        try {
            assertCellsPass(TWO_PHASE_CELLS);
        } finally {
            undo.join();
        }

        assertThat(ProcessHandle.current().descendants())
                .as("nothing is left running")
                .isSubsetOf(before);
    }

    @Test
    @Tag("release")
    void crashMatrixSamplePassesOnMySqlWithAndWithoutPostgresAsLastResource() {
        assertCellsPass(MYSQL_CELLS, "--db", "postgres-mysql");
    }

    private static void assertCellsPass(List<String> cells, String... options) {
        CommandRun torture = tortureCommand(options);
        torture.expect(0, "--matrix", "--json", "--cells", String.join("|", cells));
        assertThat(torture.out().lines())
                .singleElement()
                .asString()
                .startsWith("{\"cells\":" + cells.size() + ",")
                .contains("\"failed\":0,\"notReached\":0")
                .endsWith("\"failing\":[]}");
    }

    private static CommandRun tortureCommand(String... options) {
        return new CommandRun(() -> new CommandLine(new TortureCommand()), options);
    }
}
