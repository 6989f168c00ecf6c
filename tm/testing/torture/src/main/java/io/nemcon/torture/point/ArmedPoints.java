package io.nemcon.torture.point;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/**
 * The armed crash points of this process. An armed point triggers once, in the first thread that reaches it, unless
 * it was armed with {@link #failUntilDisarmed}. Thread-safe.
 */
final class ArmedPoints {

    private static final int CRASH_EXIT_CODE = 137;

    /**
     * The points that trigger only once all transactions of this process have reported their outcome, because no
     * application thread may be waiting for the step.
     */
    private static final Set<CrashPoint> ASYNC_COMMIT_POINTS =
            EnumSet.of(CrashPoint.CLIENT_BEFORE_LATE_COMMIT, CrashPoint.CLIENT_LATE_COMMITTED);

    private static final Duration OUTCOME_TIMEOUT = Duration.ofSeconds(10);

    private static final Map<CrashPoint, Action> ARMED_ACTIONS = new ConcurrentHashMap<>();
    private static final Set<CrashPoint> REPEATING_POINTS = ConcurrentHashMap.newKeySet();
    private static volatile CountDownLatch resumeLatch = new CountDownLatch(1);

    private ArmedPoints() {}

    /** @throws IllegalArgumentException if the action is ERROR, and nothing can fail at this point */
    static void arm(CrashPoint point, Action action) {
        if (action == Action.ERROR && !point.canFail()) {
            throw new IllegalArgumentException("nothing can fail at " + point);
        }
        resumeLatch = new CountDownLatch(1);
        ARMED_ACTIONS.put(point, action);
    }

    /** Makes the operation at this point fail every time, so that its retries fail too. */
    static void failUntilDisarmed(CrashPoint point) {
        REPEATING_POINTS.add(point);
        arm(point, Action.ERROR);
    }

    static void disarm() {
        ARMED_ACTIONS.clear();
        REPEATING_POINTS.clear();
        resume();
    }

    /** Releases the thread that is blocked at a crash point. */
    static void resume() {
        resumeLatch.countDown();
    }

    /**
     * Injects the fault if the crash point is armed. Called by each thread that reaches the point. Returns whether the
     * operation must fail.
     */
    static boolean triggerIfArmed(CrashPoint point) {
        if (ARMED_ACTIONS.containsKey(point)
                && ASYNC_COMMIT_POINTS.contains(point)
                && !OpenTransactionCounter.awaitZero(OUTCOME_TIMEOUT)) {
            return false;
        }
        Action action = REPEATING_POINTS.contains(point) ? ARMED_ACTIONS.get(point) : ARMED_ACTIONS.remove(point);
        if (action == null) {
            return false;
        }
        ControlProtocol.sendToParent(ControlProtocol.POINT_REACHED + " " + point + " " + action);
        switch (action) {
            case CRASH -> Runtime.getRuntime().halt(CRASH_EXIT_CODE);
            case PAUSE -> awaitResume();
            case ERROR -> {
                return true;
            }
        }
        return false;
    }

    private static void awaitResume() {
        boolean interrupted = false;
        while (true) {
            try {
                resumeLatch.await();
                break;
            } catch (InterruptedException deferred) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
