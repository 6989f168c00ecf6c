package io.nemcon.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.text.Durations;
import io.nemcon.harness.CommandRun;
import io.nemcon.harness.group.TmGroup;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * Runs the whole demo, with its processes, databases and two SIGKILLs. Times are not checked: the machine may be busy.
 */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
class DemoEndToEndIT {

    private final CommandRun demo = new CommandRun(() -> new CommandLine(new DemoCommand()));

    @Test
    void theLeaderAndAnAppAreKilledAndNoMoneyIsLostOrMade() {
        List<ProcessHandle> serversOfOtherTests =
                ProcessHandle.current().children().toList();

        int exit = demo.run("--seconds", "6", "--kill", "both", "--json");

        assertThat(exit).as("exit code; it said: %s", demo.err()).isZero();
        assertThat(demo.out().lines())
                .singleElement()
                .asString()
                .contains("\"moneyBefore\":2000000,\"moneyAfter\":2000000")
                .contains("\"toldCommittedMissing\":0,\"toldRolledBackPresent\":0,\"inDoubtLeft\":0")
                .contains("\"leaderKills\":1,\"failoverMs\":[")
                .contains("\"appKills\":1,\"resolveMs\":[")
                .doesNotContain("[]")
                .endsWith("\"ok\":true}");
        assertThat(demo.err())
                .contains("Killed the leader")
                .contains("Killed the application app-2")
                .contains("OK: ");
        assertThat(ProcessHandle.current().children().filter(child -> !serversOfOtherTests.contains(child)))
                .as("nothing is left running")
                .isEmpty();
        assertTimelineAndSummaryAgreeOnRecovery();
    }

    private void assertTimelineAndSummaryAgreeOnRecovery() {
        long measuredMs = Long.parseLong(find("\"resolveMs\":\\[(\\d+)]", demo.out()));
        String measured = Durations.exact(measuredMs);
        assertThat(demo.err())
                .contains("are committed or rolled back, " + measured + " after the kill.")
                .contains("nothing was left in doubt " + measured + " later");
        double killedAt = Double.parseDouble(find("([\\d.]+) s +Killed the application", demo.err()));
        double recoveredAt = Double.parseDouble(find("([\\d.]+) s +All transactions of", demo.err()));
        assertThat(recoveredAt - killedAt)
                .as("seconds between the two lines, each of which is rounded to a tenth")
                .isCloseTo(measuredMs / 1e3, Offset.offset(0.101));
    }

    private static String find(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
        return matcher.group(1);
    }

    @Test
    @Tag("release")
    void theSameHoldsOnMySql() {
        assertThat(System.getenv("NEMCON_MYSQL"))
                .withFailMessage("this test needs MySQL. Set NEMCON_MYSQL to the folder where it is installed")
                .isNotBlank();

        int exit = demo.run("--seconds", "6", "--db", "mysql", "--json");

        assertThat(exit).as("exit code; it said: %s", demo.err()).isZero();
        assertThat(demo.out()).contains("\"moneyBefore\":2000000,\"moneyAfter\":2000000", "\"appKills\":1,");
    }

    /** No database prepares anything, so H2 bears a killed app too. */
    @ParameterizedTest
    @ValueSource(strings = {"h2", "postgresql", "mariadb"})
    @Tag("release")
    void theSameHoldsInUndoModeAndNoRowStaysGuarded(String db) {
        int exit = demo.run("--seconds", "8", "--db", db, "--mode", "undo", "--json");

        assertThat(exit).as("exit code; it said: %s", demo.err()).isZero();
        assertThat(demo.out())
                .contains("\"moneyBefore\":2000000,\"moneyAfter\":2000000")
                .contains("\"inDoubtLeft\":0,\"mode\":\"undo\",\"guarded\":false")
                .contains("\"leaderKills\":1,", "\"appKills\":1,\"resolveMs\":[");
        assertThat(demo.err()).contains("every account can be changed again");
    }

    @Test
    @Tag("release")
    void aGroupThatOneHasIsTestedAndLeftAsItWas(@TempDir Path folder) throws Exception {
        try (TmGroup group = TmGroup.start(folder, 1)) {
            int exit =
                    demo.run("--nodes", group.endpoints(), "--seconds", "4", "--db", "h2", "--mode", "undo", "--json");

            assertThat(exit).as("exit code; it said: %s", demo.err()).isZero();
            assertThat(demo.out()).contains("\"leaderKills\":0,", "\"appKills\":1,", "\"ok\":true}");
            assertThat(demo.err()).contains("Using your group: the leader is " + group.endpoints() + ".", "OK: ");
            assertThat(group.leader()).as("it still leads").isPresent();

            CommandRun nemcon = new CommandRun(Launcher::commandLine);
            assertThat(nemcon.run("resource", "list", "--nodes", group.endpoints(), "--output", "json"))
                    .isZero();
            assertThat(nemcon.out()).contains("\"resources\":[]");
        }
    }
}
