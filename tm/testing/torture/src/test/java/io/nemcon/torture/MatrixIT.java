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

/** The crash matrix of a group: a fixed choice of cells, and all of them before a release. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class MatrixIT {

    /** Each role and each action at least once. */
    private static final List<String> TWO_PHASE = List.of(
            "NODE_APPLIED/crash/leader",
            "NODE_BEFORE_SNAPSHOT_SAVED/error/follower",
            "CLIENT_PREPARED/pause/app",
            "CLIENT_DECIDED/crash/holder",
            "CLIENT_DECIDED/error/owner",
            "CLIENT_VOTED/error/joined",
            "AGENT_COMMITTED/crash/agent");

    /** One for each action at a late commit, by a thread of its own or with a vote, and one at the client's side. */
    private static final List<String> UNDO = List.of(
            "CLIENT_BEFORE_LATE_COMMIT/pause/decider",
            "CLIENT_TAKEN_ALONG/error/decider",
            "CLIENT_LATE_COMMITTED/crash/app",
            "CLIENT_COMMITTED/error/app");

    private static final List<String> MYSQL = List.of(
            "CLIENT_ONE_PHASE_COMMITTED/crash/decider",
            "CLIENT_PREPARED/crash/decider",
            "CLIENT_DECIDED/crash/app",
            "CLIENT_BEFORE_ROLLBACK/error/app");

    /** Runs both worlds at once, since most of a cell is waiting. */
    @Test
    void someCellsOfEachModeEndAsExpected() {
        List<ProcessHandle> before = ProcessHandle.current().descendants().toList();

        CompletableFuture<Void> undo = CompletableFuture.runAsync(() -> assertPass(UNDO, "--mode", "undo"));
        try {
            assertPass(TWO_PHASE);
        } finally {
            undo.join();
        }

        assertThat(ProcessHandle.current().descendants())
                .as("nothing is left running")
                .isSubsetOf(before);
    }

    @Test
    @Tag("release")
    void mySqlsBranchEndsAsExpectedWhenPostgresOrTheGroupDecides() {
        assertPass(MYSQL, "--db", "postgres-mysql");
    }

    private static void assertPass(List<String> cells, String... options) {
        CommandRun torture = torture(options);
        torture.expect(0, "--matrix", "--json", "--cells", String.join("|", cells));
        assertThat(torture.out().lines())
                .singleElement()
                .asString()
                .startsWith("{\"cells\":" + cells.size() + ",")
                .contains("\"failed\":0,\"notReached\":0")
                .endsWith("\"failing\":[]}");
    }

    private static CommandRun torture(String... options) {
        return new CommandRun(() -> new CommandLine(new TortureCommand()), options);
    }
}
