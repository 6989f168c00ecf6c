package io.nemcon.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.DecidedBy;
import io.nemcon.harness.Screen;
import io.nemcon.torture.matrix.Choice;
import io.nemcon.xa.spi.Mode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import picocli.CommandLine;

/**
 * A tenth of the crash matrix, with two of its pauses, and no cell begun later than a minute after the start; a few
 * cells in undo mode meanwhile; and what the command says before it starts anything.
 */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
@Tag("long")
@Tag("torture")
class MatrixShortTest {

    private static final int ONE_IN = 10;
    private static final long SEED = 20;
    private static final int PAUSES_MAX = 2;
    private static final int SECONDS_MAX = 40;

    /** One for each action at a late commit, by a thread of its own or with a vote, and one at the client's side. */
    private static final Pattern UNDO = Pattern.compile(String.join(
            "|",
            "CLIENT_BEFORE_LATE_COMMIT/pause/decider",
            "CLIENT_TAKEN_ALONG/error/decider",
            "CLIENT_LATE_COMMITTED/crash/app",
            "CLIENT_COMMITTED/error/app"));

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int torture(String... arguments) {
        return new CommandLine(new TortureCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(arguments);
    }

    /** Runs both worlds at once, since most of a cell is waiting. */
    @Test
    void aTenthOfTheCellsAndSomeInUndoModeEndAsExpected() {
        Choice tenth = new Choice(Pattern.compile(""), ONE_IN, SEED, PAUSES_MAX, SECONDS_MAX);
        Choice some = new Choice(UNDO, 1, SEED, PAUSES_MAX, Integer.MAX_VALUE);

        CompletableFuture<Void> undo =
                CompletableFuture.runAsync(() -> endsAsExpected(some, Mode.UNDO, EnumSet.allOf(DecidedBy.class)));
        try {
            endsAsExpected(tenth, Mode.TWO_PHASE, EnumSet.of(DecidedBy.GROUP));
        } finally {
            undo.join();
        }

        assertThat(ProcessHandle.current().descendants())
                .as("nothing is left running")
                .isEmpty();
    }

    @Test
    @EnabledIfEnvironmentVariable(named = "NEMCON_MYSQL", matches = ".+")
    void mySqlsBranchEndsAsExpectedWhenPostgresOrTheGroupDecides() {
        String cells =
                "CLIENT_(ONE_PHASE_COMMITTED/crash/decider|PREPARED/crash/decider|DECIDED/crash/app|BEFORE_ROLLBACK/error/app)";

        assertThat(torture("--matrix", "--db", "postgres-mysql", "--cells", cells))
                .as("the matrix said: %s", err)
                .isZero();
        assertThat(out.toString()).contains("4 cells");
    }

    private static void endsAsExpected(Choice choice, Mode mode, Set<DecidedBy> decidedBy) {
        StringWriter said = new StringWriter();
        StringWriter result = new StringWriter();
        boolean ok;
        try {
            ok = new MatrixRun(choice, new Screen(new PrintWriter(said)), mode, decidedBy, Db.postgres)
                    .run(true, false, new PrintWriter(result));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }

        System.out.println(said); // which cells there was time for
        assertThat(ok).as("the matrix said: %s", said).isTrue();
        assertThat(result.toString().lines())
                .singleElement()
                .asString()
                .startsWith("{\"cells\":")
                .contains("\"failed\":0,\"notReached\":0")
                .endsWith("\"failing\":[]}");
    }

    @Test
    void theCellsAreListedAndWhatIsNoneWithTheReason() {
        assertThat(torture("--matrix", "--list")).isZero();

        assertThat(out.toString().lines())
                .contains("CLIENT_PREPARED/crash/app")
                .anyMatch(line -> line.startsWith("no cell: NODE_BEFORE_PROPOSE/follower: "));
    }

    @Test
    void cellsThatAreNotThereAreNamedAndExitWithTwo() {
        assertThat(torture("--matrix", "--cells", "NOWHERE")).isEqualTo(2);

        assertThat(err.toString()).contains("NOWHERE");
    }
}
