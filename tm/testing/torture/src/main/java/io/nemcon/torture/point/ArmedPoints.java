package io.nemcon.torture.point;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/**
 * The armed crash points of this process. An armed point strikes the first thread that passes it, once. Thread-safe.
 */
final class ArmedPoints {

    private static final int CRASHED = 137;

    /** Points that strike only once all transactions of this process were answered: nobody must wait for the step. */
    private static final Set<CrashPoint> AFTER_ANSWERS =
            EnumSet.of(CrashPoint.CLIENT_BEFORE_LATE_COMMIT, CrashPoint.CLIENT_LATE_COMMITTED);

    private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(10);

    private static final Map<CrashPoint, Action> ARMED = new ConcurrentHashMap<>();
    private static volatile CountDownLatch resumed = new CountDownLatch(1);

    private ArmedPoints() {}

    /** @throws IllegalArgumentException if the action is ERROR, and nothing can fail at this point */
    static void arm(CrashPoint point, Action action) {
        if (action == Action.ERROR && !point.canFail()) {
            throw new IllegalArgumentException("nothing can fail at " + point);
        }
        resumed = new CountDownLatch(1);
        ARMED.put(point, action);
    }

    static void disarm() {
        ARMED.clear();
        resume();
    }

    /** Releases the thread that stopped at a point. */
    static void resume() {
        resumed.countDown();
    }

    /** Called by a thread that passes the point. Returns whether its step has to fail. */
    static boolean failsAt(CrashPoint point) {
        if (ARMED.containsKey(point) && AFTER_ANSWERS.contains(point) && !Unanswered.awaitNone(ANSWERED_WITHIN)) {
            return false;
        }
        Action action = ARMED.isEmpty() ? null : ARMED.remove(point);
        if (action == null) {
            return false;
        }
        Parent.say(Parent.PASSED + " " + point + " " + action);
        switch (action) {
            case CRASH -> Runtime.getRuntime().halt(CRASHED);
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
                resumed.await();
                break;
            } catch (InterruptedException later) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
