package io.nemcon.torture.point;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ArmedPointsTest {

    @AfterEach
    void disarm() {
        ArmedPoints.disarm();
    }

    @Test
    void aRepeatingFailureLastsUntilThePointIsDisarmed() {
        CrashPoint point = CrashPoint.NODE_BEFORE_OUTCOME_TOLD;
        ArmedPoints.failUntilDisarmed(point);
        assertThat(ArmedPoints.triggerIfArmed(point)).isTrue();
        assertThat(ArmedPoints.triggerIfArmed(point)).isTrue();

        ArmedPoints.disarm();
        assertThat(ArmedPoints.triggerIfArmed(point)).isFalse();

        ArmedPoints.arm(point, Action.ERROR);
        assertThat(ArmedPoints.triggerIfArmed(point)).isTrue();
        assertThat(ArmedPoints.triggerIfArmed(point))
                .as("it fails only once now")
                .isFalse();
    }

    @Test
    void armedCrashPointTriggersOnlyOnce() {
        ArmedPoints.arm(CrashPoint.CLIENT_PREPARED, Action.ERROR);

        assertThat(ArmedPoints.triggerIfArmed(CrashPoint.CLIENT_BEFORE_PREPARE)).isFalse();
        assertThat(ArmedPoints.triggerIfArmed(CrashPoint.CLIENT_PREPARED)).isTrue();
        assertThat(ArmedPoints.triggerIfArmed(CrashPoint.CLIENT_PREPARED)).isFalse();
    }

    @Test
    void armingErrorAtPointThatCannotFailIsRejected() {
        assertThatThrownBy(() -> ArmedPoints.arm(CrashPoint.NODE_APPLIED, Action.ERROR))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("NODE_APPLIED");
    }

    @Test
    void disarmedCrashPointDoesNotTrigger() {
        ArmedPoints.arm(CrashPoint.CLIENT_PREPARED, Action.ERROR);
        ArmedPoints.disarm();

        assertThat(ArmedPoints.triggerIfArmed(CrashPoint.CLIENT_PREPARED)).isFalse();
    }

    @Test
    void threadPausedAtCrashPointContinuesAfterResume() throws InterruptedException {
        ArmedPoints.arm(CrashPoint.CLIENT_PREPARED, Action.PAUSE);
        CountDownLatch passed = new CountDownLatch(1);
        Thread worker = new Thread(() -> {
            assertThat(ArmedPoints.triggerIfArmed(CrashPoint.CLIENT_PREPARED)).isFalse();
            passed.countDown();
        });
        worker.start();

        while (worker.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
        assertThat(passed.getCount()).isOne();
        ArmedPoints.resume();

        assertThat(passed.await(30, TimeUnit.SECONDS)).isTrue();
    }
}
