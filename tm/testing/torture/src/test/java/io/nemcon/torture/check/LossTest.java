package io.nemcon.torture.check;

import static io.nemcon.harness.ObservedOutcome.COMMITTED;
import static io.nemcon.harness.ObservedOutcome.ROLLED_BACK;
import static io.nemcon.harness.ObservedOutcome.UNKNOWN;
import static io.nemcon.torture.check.HistoryFixture.append;
import static io.nemcon.torture.check.HistoryFixture.gtrid;
import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.Gtrid;
import io.nemcon.harness.ObservedOutcome;
import io.nemcon.torture.check.Anomaly.Kind;
import io.nemcon.torture.history.History;
import io.nemcon.torture.history.Invocation;
import io.nemcon.torture.history.Recorded;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Database a has lost commits. The checks excuse exactly what its old primary had and its standby did not. */
class LossTest {

    private static final long LOSS_MS = 100;
    private static final Gtrid TRANSFER = gtrid(1);
    private static final Set<Gtrid> NONE = Set.of();

    private static final Contents A_WITHOUT = new Contents("a", 0, Map.of(), Map.of());
    private static final Contents A_WITH = new Contents("a", -5, Map.of(TRANSFER, -5L), Map.of());
    private static final Contents B_WITHOUT = new Contents("b", 0, Map.of(), Map.of());
    private static final Contents B_WITH = new Contents("b", 5, Map.of(TRANSFER, 5L), Map.of());

    private static Recorded recorded(Invocation invocation, ObservedOutcome told, long endBeganMs) {
        return new Recorded(invocation, "app-1.1", told, endBeganMs, endBeganMs + 1, "");
    }

    private static List<Kind> kinds(Loss loss, ObservedOutcome told, long endBeganMs, Contents a, Contents b) {
        History history = new History(List.of(recorded(Invocation.ofTransfer(TRANSFER), told, endBeganMs)));
        return loss.check(history, 0, List.of(a, b)).stream().map(Anomaly::kind).toList();
    }

    private static Loss lossOf(Contents oldPrimary, Set<Gtrid> preparedOnOld, Set<Gtrid> preparedOnNew) {
        return new Loss(LOSS_MS, true, A_WITHOUT, oldPrimary, preparedOnOld, preparedOnNew);
    }

    @Test
    void aBranchThatOnlyTheOldPrimaryHadMayBeMissing() {
        assertThat(kinds(lossOf(A_WITH, NONE, NONE), COMMITTED, 1, A_WITHOUT, B_WITH))
                .isEmpty();
        assertThat(kinds(lossOf(A_WITHOUT, Set.of(TRANSFER), NONE), COMMITTED, 1, A_WITHOUT, B_WITH))
                .isEmpty();
    }

    @Test
    void aBranchThatTheOldPrimaryDidNotHaveMayNotBeMissing() {
        assertThat(kinds(lossOf(A_WITHOUT, NONE, NONE), COMMITTED, 1, A_WITHOUT, B_WITH))
                .contains(Kind.TORN);
    }

    @Test
    void aBranchThatWasPreparedOnTheStandbyHasToBeCommittedThere() {
        assertThat(kinds(lossOf(A_WITH, NONE, Set.of(TRANSFER)), COMMITTED, 1, A_WITHOUT, B_WITH))
                .contains(Kind.TORN);
    }

    @Test
    void commitOnOldPrimaryMustAlsoBeCommittedInOtherDatabase() {
        Loss loss = lossOf(A_WITH, NONE, NONE);

        assertThat(kinds(loss, UNKNOWN, 1, A_WITHOUT, B_WITHOUT)).containsExactly(Kind.COMMITTED_MISSING);
        assertThat(kinds(loss, ROLLED_BACK, 1, A_WITHOUT, B_WITHOUT)).containsExactly(Kind.ROLLED_BACK_PRESENT);
    }

    @Test
    void nothingMayBeMissingOnceTheNewestStateIsBack() {
        Loss loss = Loss.repaired(LOSS_MS, true, A_WITHOUT);

        assertThat(kinds(loss, COMMITTED, 1, A_WITH, B_WITH)).isEmpty();
        assertThat(kinds(loss, COMMITTED, 1, A_WITHOUT, B_WITH)).contains(Kind.TORN, Kind.BANK_SUM);
    }

    @Test
    void dataLossWithoutIncidentIsAnomaly() {
        assertThat(kinds(Loss.repaired(LOSS_MS, false, A_WITHOUT), COMMITTED, 1, A_WITH, B_WITH))
                .containsExactly(Kind.LOSS_NOT_REPORTED);
    }

    @Test
    void commitAfterDataLossBeforeOperatorActsIsAnomaly() {
        assertThat(kinds(Loss.repaired(LOSS_MS, true, A_WITH), COMMITTED, LOSS_MS + 1, A_WITH, B_WITH))
                .containsExactly(Kind.WORK_AFTER_LOSS);
    }

    @Test
    void appendsAfterDataLossMayOmitLostListElements() {
        History history = new History(List.of(
                recorded(Invocation.ofLists(gtrid(1), List.of(append("a/1", 1), append("b/1", 2))), COMMITTED, 1),
                recorded(
                        Invocation.ofLists(gtrid(2), List.of(append("a/1", 3), append("b/1", 4, 2L))),
                        COMMITTED,
                        200)));
        Loss loss = new Loss(LOSS_MS, true, lists("a"), lists("a", 1L), NONE, NONE);

        assertThat(loss.check(history, 0, List.of(lists("a", 3L), lists("b", 2L, 4L))))
                .isEmpty();
    }

    private static Contents lists(String database, Long... elements) {
        return new Contents(database, 0, Map.of(), Map.of(database + "/1", List.of(elements)));
    }
}
