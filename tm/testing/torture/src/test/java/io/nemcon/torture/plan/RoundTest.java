package io.nemcon.torture.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RoundTest {

    private static final List<Setup> ALL = List.of(Setup.values());

    @Test
    void oneHourRunCoversEverySetupDecisionModeAndFaultKind() {
        List<Round> rounds = Round.draw(1, 3_600, Round.SECONDS_MAX, ALL);
        Set<PlannedFaultKind> kinds = EnumSet.noneOf(PlannedFaultKind.class);
        rounds.forEach(
                round -> kinds.addAll(round.plan(round.subject(2)).counts().keySet()));

        assertThat(rounds.stream()
                        .map(round -> round.setup() + " " + round.groupDecides())
                        .distinct())
                .hasSize(2 * ALL.size() - 1)
                .doesNotContain(Setup.OWN_DATA_SOURCE + " true");
        assertThat(kinds).isEqualTo(EnumSet.allOf(PlannedFaultKind.class));
    }

    @Test
    void roundDurationsAddUpToRunDuration() {
        assertThat(Round.draw(1, 250, Round.SECONDS_MAX, ALL))
                .extracting(Round::seconds)
                .containsExactly(84, 83, 83);
    }

    @Test
    void roundIsReproducibleFromItsSeedDurationAndSetup() {
        for (Round round : Round.draw(2, 1_000, Round.SECONDS_MAX, ALL)) {
            Round again = Round.draw(round.seed(), round.seconds(), Round.SECONDS_MAX, List.of(round.setup()))
                    .get(0);

            assertThat(again.plan(again.subject(2))).isEqualTo(round.plan(round.subject(2)));
        }
    }

    @Test
    void evenTheShortestRoundHasTheFaultOfItsSetup() {
        assertThat(new Round(3, 5, Setup.RESTORE, true).plan("bank-a").counts())
                .containsEntry(PlannedFaultKind.BACKUP_RESTORED, 1);
    }

    @Test
    void embeddedLedgerRoundKillsAppAndTargetsNoNodeOrAgent() {
        assertThat(new Round(3, 5, Setup.EMBEDDED, true).plan("bank-a").counts())
                .containsKey(PlannedFaultKind.APP_KILL);
        assertThat(new Round(3, 600, Setup.EMBEDDED, true).plan("bank-a").faults())
                .extracting(PlannedFault::victim)
                .containsOnly("app-1", "bank-a", "bank-b", "bank-a+bank-b", "app-1>bank-a", "app-1>bank-b");
    }
}
