package io.nemcon.torture.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.DecidedBy;
import io.nemcon.torture.point.Action;
import io.nemcon.torture.point.CrashPoint;
import io.nemcon.xa.spi.Mode;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class WaysTest {

    private static final Pattern ANY = Pattern.compile("");
    private static final Set<DecidedBy> ALL = EnumSet.allOf(DecidedBy.class);
    private static final List<Cell> TWO_PHASE = Ways.cells(Mode.TWO_PHASE, ALL);
    private static final List<Cell> UNDO = Ways.cells(Mode.UNDO, ALL);

    private static List<Cell> chosen(Choice choice) {
        return choice.cells(Mode.TWO_PHASE, ALL);
    }

    @Test
    void everyPointHasACellOrAReasonWhyItHasNone() {
        List<CrashPoint> withCells =
                TWO_PHASE.stream().map(Cell::point).distinct().toList();

        assertThat(Arrays.asList(CrashPoint.values()))
                .allMatch(point -> withCells.contains(point)
                        || Ways.unreachable().keySet().stream().anyMatch(what -> what.startsWith(point + "/")));
    }

    @Test
    void aPointIsOfTheProcessesWhoseNameItBears() {
        assertThat(TWO_PHASE)
                .allMatch(cell -> cell.role().isNode() == cell.point().name().startsWith("NODE_"));
    }

    @Test
    void everyStepOfATransactionThatOthersJoinHasACellOfWhoeverTakesIt() {
        assertThat(TWO_PHASE)
                .contains(
                        new Cell(CrashPoint.NODE_BEFORE_VOTES_ASKED, Action.CRASH, MatrixRole.LEADER),
                        new Cell(CrashPoint.CLIENT_BEFORE_DECIDE, Action.PAUSE, MatrixRole.OWNER),
                        new Cell(CrashPoint.CLIENT_BEFORE_VOTE, Action.ERROR, MatrixRole.JOINED));
    }

    @Test
    void onlyInUndoModeCommitsComeAfterTheAnswer() {
        Cell late = new Cell(CrashPoint.CLIENT_BEFORE_LATE_COMMIT, Action.CRASH, MatrixRole.APP);

        assertThat(UNDO).contains(late);
        assertThat(TWO_PHASE).doesNotContain(late);
    }

    @Test
    void whoDecidesChangesOnceInARun() {
        List<DecidedBy> deciders = chosen(new Choice(ANY, 3, 1, Integer.MAX_VALUE)).stream()
                .map(cell -> cell.role().decidedBy())
                .toList();

        assertThat(deciders).isSortedAccordingTo(Comparator.reverseOrder()).containsAll(ALL);
    }

    @Test
    void nothingIsMadeToFailWhereNothingCan() {
        assertThat(TWO_PHASE)
                .noneMatch(
                        cell -> cell.action() == Action.ERROR && !cell.point().canFail());
    }

    @Test
    void whatIsNoCellIsRefusedWithTheReason() {
        Cell none = new Cell(CrashPoint.NODE_BEFORE_PROPOSE, Action.CRASH, MatrixRole.FOLLOWER);

        assertThatThrownBy(() -> Ways.of(none))
                .hasMessageContaining("NODE_BEFORE_PROPOSE/crash/follower")
                .hasMessageContaining("follows");
    }

    @Test
    void oneSeedChoosesTheSameCellsAlways() {
        Choice choice = new Choice(ANY, 10, 17, 2);

        assertThat(chosen(choice)).isEqualTo(chosen(choice)).hasSizeLessThan(TWO_PHASE.size() / 9);
        assertThat(chosen(choice)).isNotEqualTo(chosen(new Choice(ANY, 10, 18, 2)));
        assertThat(chosen(choice).stream().filter(cell -> cell.action() == Action.PAUSE))
                .hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void aCellIsPickedByItsName() {
        Choice choice = new Choice(Pattern.compile("CLIENT_PREPARED/crash/app"), 1, 1, Integer.MAX_VALUE);

        assertThat(chosen(choice)).containsExactly(new Cell(CrashPoint.CLIENT_PREPARED, Action.CRASH, MatrixRole.APP));
    }

    @Test
    void whatWouldLeaveAnIncidentBehindComesLast() {
        List<Cell> all = chosen(new Choice(ANY, 1, 1, Integer.MAX_VALUE));

        assertThat(all).hasSameElementsAs(TWO_PHASE);
        assertThat(all.subList(0, all.size() - 6)).noneMatch(cell -> Ways.of(cell) == Way.BY_HAND);
    }
}
