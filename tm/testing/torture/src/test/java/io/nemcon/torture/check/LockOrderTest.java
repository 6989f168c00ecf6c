package io.nemcon.torture.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.torture.check.Anomaly.Kind;
import io.nemcon.torture.history.Hold;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Plants each anomaly of a lock, and expects it to be found. */
class LockOrderTest {

    private final List<Hold> holds = new ArrayList<>();

    /** Asked for at the first instant, heard of at the second, held until the third. */
    private static Hold hold(long token, long askedNs, long heardNs, long surelyNs) {
        return waiting("app-1.1 worker-1", token, askedNs, heardNs, heardNs).until(surelyNs);
    }

    /** Known to be in the queue at the third instant, and heard of at the last. */
    private static Hold waiting(String holder, long token, long askedNs, long queuedNs, long heardNs) {
        return Hold.granted(holder, "a", token, askedNs, queuedNs, heardNs);
    }

    private List<Kind> kinds(Hold... more) {
        return kinds(Set.of(), more);
    }

    private List<Kind> kinds(Set<Long> taken, Hold... more) {
        holds.addAll(List.of(more));
        return LockOrder.check(holds, taken).stream().map(Anomaly::kind).toList();
    }

    @Test
    void consecutiveHoldersAreNoViolationRegardlessOfInputOrder() {
        assertThat(kinds(
                        hold(9, 5, 41, 50).storing(2),
                        hold(4, 10, 20, 40).storing(1).reliedOn(30),
                        hold(11, 15, 60, 60),
                        Hold.granted("app-1.1 worker-1", "b", 5, 21, 22, 22).until(60)))
                .isEmpty();
    }

    @Test
    void grantInFlightWhileAnotherThreadRequestedLockIsNoViolation() {
        assertThat(kinds(hold(4, 10, 100, 0), hold(9, 20, 30, 40)))
                .as("the first one died unheard")
                .isEmpty();
    }

    @Test
    void twoGrantsWithOneTokenAreFound() {
        assertThat(kinds(hold(4, 10, 20, 30), hold(4, 31, 40, 50))).containsExactly(Kind.TOKEN_TWICE);
    }

    @Test
    void aTokenLowerThanOneThatWasGrantedBeforeIsFound() {
        assertThat(kinds(hold(9, 10, 20, 20), hold(4, 30, 40, 40))).contains(Kind.TOKEN_BACK);
    }

    @Test
    void overlappingHoldersAreDetectedEvenWithAnotherGrantInBetween() {
        assertThat(kinds(hold(4, 10, 20, 100), hold(5, 15, 101, 0))).isEmpty();
        assertThat(kinds(hold(9, 30, 90, 95))).containsExactly(Kind.TWO_HOLDERS);
    }

    @Test
    void overlapIsNoViolationIfOperatorReleasedFirstHoldersLock() {
        assertThat(kinds(Set.of(4L), hold(4, 10, 20, 100), hold(5, 15, 30, 40))).isEmpty();
        assertThat(kinds(Set.of(5L))).containsExactly(Kind.TWO_HOLDERS);
    }

    @Test
    void grantThatOvertakesEarlierWaiterIsDetected() {
        assertThat(kinds(
                        waiting("first", 4, 10, 0, 20),
                        waiting("second", 9, 12, 30, 60),
                        waiting("third", 7, 31, 32, 50)))
                .containsExactly(Kind.OVERTAKEN);
    }

    @Test
    void overtakingIsAllowedIfOtherWaiterWasNotYetKnownToBeQueued() {
        assertThat(kinds(
                        waiting("second", 9, 12, 30, 60),
                        waiting("third", 7, 29, 32, 50),
                        waiting("deaf", 11, 1, 0, 70)))
                .isEmpty();
    }

    @Test
    void previousHolderMayOvertakeWaitersBecauseItsReleaseMayBeDelayed() {
        assertThat(kinds(
                        waiting("first", 4, 10, 11, 20),
                        waiting("first", 7, 31, 32, 50),
                        waiting("second", 9, 12, 30, 60)))
                .isEmpty();
    }

    @Test
    void aCommitUnderALostLockIsFound() {
        assertThat(kinds(hold(4, 10, 20, 20).reliedOn(50), hold(9, 30, 40, 45)))
                .containsExactly(Kind.LOST_LOCK_COMMITTED);
    }

    @Test
    void lostUpdateBetweenConsecutiveHoldersIsDetected() {
        assertThat(kinds(hold(4, 10, 20, 21).storing(7), hold(9, 30, 40, 45).storing(7)))
                .containsExactly(Kind.FENCE);
    }
}
