package io.nemcon.torture.beside;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.DecidedBy;
import io.nemcon.harness.ObservedOutcome;
import io.nemcon.torture.point.CrashPoint;
import java.util.EnumSet;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which cells there are, and what the judge says of an order. */
class BesideCellsTest {

    private static final BesideCell PREPARED =
            new BesideCell(CrashPoint.CLIENT_PREPARED, BesideRole.SENDER, DecidedBy.GROUP);
    private static final BesideCell DECIDED =
            new BesideCell(CrashPoint.CLIENT_DECIDED, BesideRole.SENDER, DecidedBy.GROUP);

    @ParameterizedTest
    @EnumSource
    void eachHasANameOfItsOwnByWhichItIsChosen(Beside beside) {
        List<BesideCell> cells = BesideCells.of(beside, EnumSet.allOf(DecidedBy.class));

        assertThat(cells).doesNotHaveDuplicates();
        for (BesideCell cell : cells) {
            assertThat(BesideCells.chosen(cells, Pattern.compile("^" + cell + "$"), 1, 0))
                    .containsExactly(cell);
        }
        assertThat(BesideCells.chosen(cells, Pattern.compile(""), 5, 17))
                .isEqualTo(BesideCells.chosen(cells, Pattern.compile(""), 5, 17))
                .hasSize((cells.size() + 4) / 5);
    }

    @Test
    void whatIsAsExpectedIsNoFault() {
        assertThat(BesideJudge.faultsOf(PREPARED, false, null)).isEmpty();
        assertThat(BesideJudge.faultsOf(DECIDED, true, null)).isEmpty();
        assertThat(BesideJudge.faultsOf(PREPARED, true, ObservedOutcome.COMMITTED))
                .isEmpty();
        assertThat(BesideJudge.faultsOf(PREPARED, false, ObservedOutcome.UNKNOWN))
                .isEmpty();
    }

    @Test
    void whatWasToldAndIsNotSoIsAFaultAndSoIsALostDecision() {
        assertThat(BesideJudge.faultsOf(PREPARED, false, ObservedOutcome.COMMITTED))
                .hasSize(1);
        assertThat(BesideJudge.faultsOf(PREPARED, true, ObservedOutcome.ROLLED_BACK))
                .hasSize(1);
        assertThat(BesideJudge.faultsOf(PREPARED, true, null)).hasSize(1);
        assertThat(BesideJudge.faultsOf(DECIDED, false, null)).hasSize(1);
    }
}
