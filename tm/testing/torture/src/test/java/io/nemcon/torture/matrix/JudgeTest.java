package io.nemcon.torture.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.harness.ObservedOutcome;
import io.nemcon.torture.point.Action;
import io.nemcon.torture.point.CrashPoint;
import io.nemcon.torture.point.WorkKind;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Each kind of fault is planted by hand: a judge that sees none is no judge. */
class JudgeTest {

    private static final Gtrid GTRID = new Gtrid(new GroupId(0x1234), 1, new SessionId(7), 3);
    private static final Set<Gtrid> THERE = Set.of(GTRID);
    private static final Set<Gtrid> ABSENT = Set.of();

    private static List<String> faults(
            CrashPoint point, Action action, @Nullable ObservedOutcome told, Set<Gtrid> first, Set<Gtrid> second) {
        return faults(new Cell(point, action, MatrixRole.APP), WorkKind.TRANSFER, told, first, second);
    }

    private static List<String> faults(
            Cell cell, WorkKind kind, @Nullable ObservedOutcome told, Set<Gtrid> first, Set<Gtrid> second) {
        return Judge.faultsOf(new MatrixTransaction("app.1", GTRID, kind, told), Expectation.of(cell), first, second);
    }

    @Test
    void whatIsAsExpectedIsNoFault() {
        assertThat(faults(CrashPoint.CLIENT_PREPARED, Action.CRASH, null, ABSENT, ABSENT))
                .isEmpty();
        assertThat(faults(CrashPoint.CLIENT_DECIDED, Action.CRASH, null, THERE, THERE))
                .isEmpty();
        assertThat(faults(CrashPoint.CLIENT_BEFORE_DECIDE, Action.PAUSE, ObservedOutcome.ROLLED_BACK, ABSENT, ABSENT))
                .isEmpty();
        assertThat(faults(CrashPoint.CLIENT_BEFORE_DECIDE, Action.ERROR, ObservedOutcome.COMMITTED, THERE, THERE))
                .isEmpty();
    }

    @Test
    void whatDiedUndecidedAndIsThereIsAFault() {
        assertThat(faults(CrashPoint.CLIENT_PREPARED, Action.CRASH, null, THERE, THERE))
                .singleElement()
                .asString()
                .contains("expected NOTHING", GTRID.toString());
    }

    @Test
    void whatDiedDecidedAndIsNotThereIsAFault() {
        assertThat(faults(CrashPoint.CLIENT_DECIDED, Action.CRASH, null, ABSENT, ABSENT))
                .singleElement()
                .asString()
                .contains("expected ALL");
    }

    @Test
    void halfOfATransferIsAFaultWhateverWasExpected() {
        assertThat(faults(CrashPoint.CLIENT_BEFORE_HEARTBEAT, Action.CRASH, null, THERE, ABSENT))
                .singleElement()
                .asString()
                .contains("all of it or nothing");
    }

    @Test
    void whatAMateDidAloneIsAFaultAndSoIsItsDeathAfterItsVoteThatUndoesTheTransfer() {
        Cell voted = new Cell(CrashPoint.CLIENT_VOTED, Action.CRASH, MatrixRole.JOINED);

        assertThat(faults(voted, WorkKind.JOINED, ObservedOutcome.COMMITTED, THERE, THERE))
                .isEmpty();
        assertThat(faults(voted, WorkKind.JOINED, null, ABSENT, THERE))
                .anyMatch(fault -> fault.contains("all of it or nothing"));
        assertThat(faults(voted, WorkKind.JOINED, ObservedOutcome.ROLLED_BACK, ABSENT, ABSENT))
                .anyMatch(fault -> fault.contains("expected ALL"));
    }

    @Test
    void aPauseBeforeTheJoinAllowsACommitAndOneAfterItDoesNot() {
        Cell before = new Cell(CrashPoint.CLIENT_BEFORE_JOIN, Action.PAUSE, MatrixRole.JOINED);
        Cell after = new Cell(CrashPoint.CLIENT_JOINED, Action.PAUSE, MatrixRole.JOINED);

        assertThat(faults(before, WorkKind.JOINED, ObservedOutcome.COMMITTED, THERE, THERE))
                .isEmpty();
        assertThat(faults(before, WorkKind.JOINED, ObservedOutcome.COMMITTED, THERE, ABSENT))
                .isNotEmpty();
        assertThat(faults(after, WorkKind.JOINED, ObservedOutcome.COMMITTED, THERE, THERE))
                .isNotEmpty();
    }

    @Test
    void anAppThatIsToldWhatIsNotSoIsAFault() {
        assertThat(faults(CrashPoint.CLIENT_BEFORE_HEARTBEAT, Action.ERROR, ObservedOutcome.COMMITTED, ABSENT, ABSENT))
                .singleElement()
                .asString()
                .contains("what its app was told");
        assertThat(faults(CrashPoint.CLIENT_BEFORE_HEARTBEAT, Action.ERROR, ObservedOutcome.ROLLED_BACK, THERE, THERE))
                .singleElement()
                .asString()
                .contains("what its app was told");
    }

    @Test
    void anAppThatIsToldNothingDefiniteIsAFault() {
        assertThat(faults(CrashPoint.CLIENT_DECIDED, Action.PAUSE, ObservedOutcome.UNKNOWN, THERE, THERE))
                .singleElement()
                .asString()
                .contains("told one of [COMMITTED]");
    }
}
