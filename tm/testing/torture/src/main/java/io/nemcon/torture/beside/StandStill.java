package io.nemcon.torture.beside;

import io.nemcon.fixtures.process.ParentPipe;
import io.nemcon.torture.point.Parent;
import java.util.concurrent.CountDownLatch;

/**
 * The {@link DeliveryPoint} at which the next thread of this process stands still until the process is killed.
 * Thread-safe.
 */
final class StandStill {

    /** Command to arm a point, as {@code stand POINT}. */
    static final String STAND = "stand";

    /** Instead of a point: none. */
    static final String NOWHERE = "nowhere";

    private static String armed = NOWHERE;

    private StandStill() {}

    /** Carries out a command. Returns false if it is another one. */
    static boolean hear(String line) {
        if (!line.startsWith(STAND + " ")) {
            return false;
        }
        arm(line.substring(STAND.length() + 1));
        ParentPipe.say(Parent.ARMED);
        return true;
    }

    private static synchronized void arm(String point) {
        armed = point;
    }

    private static synchronized boolean strikes(DeliveryPoint point) {
        boolean strikes = armed.equals(point.name());
        if (strikes) {
            armed = NOWHERE;
        }
        return strikes;
    }

    static void at(DeliveryPoint point) throws InterruptedException {
        if (strikes(point)) {
            ParentPipe.say(Parent.PASSED + " " + point);
            new CountDownLatch(1).await();
        }
    }
}
