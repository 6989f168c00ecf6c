package io.nemcon.torture;

import static io.nemcon.torture.plan.PlannedFaultKind.BACKUP_RESTORED;
import static io.nemcon.torture.plan.PlannedFaultKind.NODE_KILL;
import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.torture.plan.FaultPlan;
import io.nemcon.torture.plan.Round;
import io.nemcon.torture.plan.Setup;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CoverageTest {

    private static final int SECONDS = 60;

    private final FaultPlan plan = new Round(1, SECONDS, Setup.RESTORE, true).plan("bank-a");

    @Test
    void roundWithLessThanOneCommitPerSecondHasCoverageGap() {
        assertThat(Coverage.gaps(plan, Set.of(BACKUP_RESTORED), SECONDS, 60)).isEmpty();
        assertThat(Coverage.gaps(plan, Set.of(BACKUP_RESTORED), SECONDS, 59)).hasSize(1);
    }

    @Test
    void roundWithoutFaultOfItsSetupHasCoverageGap() {
        assertThat(Coverage.gaps(plan, Set.of(NODE_KILL), SECONDS, 1_000))
                .singleElement()
                .asString()
                .contains("backupRestored");
    }
}
