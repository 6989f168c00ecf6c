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

/** Gives the checker each kind of wrong result, to prove that the crash matrix would detect it. */
class CellCheckerTest {

    private static final Gtrid GTRID = new Gtrid(new GroupId(0x1234), 1, new SessionId(7), 3);
    private static final Set<Gtrid> TRANSFER_PRESENT = Set.of(GTRID);
    private static final Set<Gtrid> TRANSFER_ABSENT = Set.of();

    private static List<String> violations(
            CrashPoint point, Action action, @Nullable ObservedOutcome outcome, Set<Gtrid> first, Set<Gtrid> second) {
        return violations(new Cell(point, action, MatrixRole.APP), WorkKind.TRANSFER, outcome, first, second);
    }

    private static List<String> violations(
            Cell cell, WorkKind kind, @Nullable ObservedOutcome outcome, Set<Gtrid> first, Set<Gtrid> second) {
        return CellChecker.findTransactionViolations(
                new MatrixTransaction("app.1", GTRID, kind, outcome), Expectation.forCell(cell), first, second);
    }

    @Test
    void expectedDataAndOutcomeAfterFaultAreNoViolation() {
        assertThat(violations(CrashPoint.CLIENT_PREPARED, Action.CRASH, null, TRANSFER_ABSENT, TRANSFER_ABSENT))
                .isEmpty();
        assertThat(violations(CrashPoint.CLIENT_DECIDED, Action.CRASH, null, TRANSFER_PRESENT, TRANSFER_PRESENT))
                .isEmpty();
        assertThat(violations(
                        CrashPoint.CLIENT_BEFORE_DECIDE,
                        Action.PAUSE,
                        ObservedOutcome.ROLLED_BACK,
                        TRANSFER_ABSENT,
                        TRANSFER_ABSENT))
                .isEmpty();
        assertThat(violations(
                        CrashPoint.CLIENT_BEFORE_DECIDE,
                        Action.ERROR,
                        ObservedOutcome.COMMITTED,
                        TRANSFER_PRESENT,
                        TRANSFER_PRESENT))
                .isEmpty();
    }

    @Test
    void committedDataAfterCrashBeforeDecisionIsViolation() {
        assertThat(violations(CrashPoint.CLIENT_PREPARED, Action.CRASH, null, TRANSFER_PRESENT, TRANSFER_PRESENT))
                .singleElement()
                .asString()
                .contains("expected NOTHING", GTRID.toString());
    }

    @Test
    void missingDataAfterCrashFollowingCommitDecisionIsViolation() {
        assertThat(violations(CrashPoint.CLIENT_DECIDED, Action.CRASH, null, TRANSFER_ABSENT, TRANSFER_ABSENT))
                .singleElement()
                .asString()
                .contains("expected ALL");
    }

    @Test
    void transferCommittedInOnlyOneDatabaseIsViolation() {
        assertThat(violations(
                        CrashPoint.CLIENT_BEFORE_HEARTBEAT, Action.CRASH, null, TRANSFER_PRESENT, TRANSFER_ABSENT))
                .singleElement()
                .asString()
                .contains("all of it or nothing");
    }

    @Test
    void partialCommitOrRollbackIsViolationWhenJoinedProcessCrashesAfterVoting() {
        Cell voted = new Cell(CrashPoint.CLIENT_BEFORE_COMMIT, Action.CRASH, MatrixRole.JOINED);

        assertThat(violations(voted, WorkKind.JOINED, ObservedOutcome.COMMITTED, TRANSFER_PRESENT, TRANSFER_PRESENT))
                .isEmpty();
        assertThat(violations(voted, WorkKind.JOINED, null, TRANSFER_ABSENT, TRANSFER_PRESENT))
                .anyMatch(violation -> violation.contains("all of it or nothing"));
        assertThat(violations(voted, WorkKind.JOINED, ObservedOutcome.ROLLED_BACK, TRANSFER_ABSENT, TRANSFER_ABSENT))
                .anyMatch(violation -> violation.contains("expected ALL"));
        assertThat(violations(voted, WorkKind.JOINED, null, TRANSFER_PRESENT, TRANSFER_ABSENT))
                .anyMatch(violation -> violation.contains("expected ALL"));
    }

    @Test
    void commitIsAllowedIfProcessPausesBeforeJoiningButNotAfterJoining() {
        Cell before = new Cell(CrashPoint.CLIENT_BEFORE_JOIN, Action.PAUSE, MatrixRole.JOINED);
        Cell after = new Cell(CrashPoint.CLIENT_JOINED, Action.PAUSE, MatrixRole.JOINED);

        assertThat(violations(before, WorkKind.JOINED, ObservedOutcome.COMMITTED, TRANSFER_PRESENT, TRANSFER_PRESENT))
                .isEmpty();
        assertThat(violations(before, WorkKind.JOINED, ObservedOutcome.COMMITTED, TRANSFER_PRESENT, TRANSFER_ABSENT))
                .isNotEmpty();
        assertThat(violations(after, WorkKind.JOINED, ObservedOutcome.COMMITTED, TRANSFER_PRESENT, TRANSFER_PRESENT))
                .isNotEmpty();
    }

    @Test
    void reportedOutcomeThatContradictsDatabasesIsViolation() {
        assertThat(violations(
                        CrashPoint.CLIENT_BEFORE_HEARTBEAT,
                        Action.ERROR,
                        ObservedOutcome.COMMITTED,
                        TRANSFER_ABSENT,
                        TRANSFER_ABSENT))
                .singleElement()
                .asString()
                .contains("what its app was told");
        assertThat(violations(
                        CrashPoint.CLIENT_BEFORE_HEARTBEAT,
                        Action.ERROR,
                        ObservedOutcome.ROLLED_BACK,
                        TRANSFER_PRESENT,
                        TRANSFER_PRESENT))
                .singleElement()
                .asString()
                .contains("what its app was told");
    }

    @Test
    void unknownOutcomeReportedAfterCommitDecisionIsViolation() {
        assertThat(violations(
                        CrashPoint.CLIENT_DECIDED,
                        Action.PAUSE,
                        ObservedOutcome.UNKNOWN,
                        TRANSFER_PRESENT,
                        TRANSFER_PRESENT))
                .singleElement()
                .asString()
                .contains("told one of [COMMITTED]");
    }
}
