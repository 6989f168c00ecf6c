package io.nemcon.torture.beside;

import io.nemcon.fixtures.process.ParentPipe;
import io.nemcon.torture.point.ControlProtocol;
import java.util.concurrent.CountDownLatch;

/**
 * Holds the armed {@link DeliveryPoint} of this process. The next thread that reaches that point blocks until the
 * process is killed. Thread-safe.
 */
final class ArmedDeliveryPoint {

    /** The command that arms a delivery point: {@code stand POINT}. */
    static final String ARM_COMMAND = "stand";

    /** Sent in place of a point's name to disarm the armed point. */
    static final String NO_POINT = "nowhere";

    private static String armedPointName = NO_POINT;

    private ArmedDeliveryPoint() {}

    /** Executes the line if it is the command to arm a delivery point, and returns whether it was. */
    static boolean handleCommand(String line) {
        if (!line.startsWith(ARM_COMMAND + " ")) {
            return false;
        }
        arm(line.substring(ARM_COMMAND.length() + 1));
        ParentPipe.say(ControlProtocol.ARMED);
        return true;
    }

    private static synchronized void arm(String point) {
        armedPointName = point;
    }

    static synchronized boolean isArmed(DeliveryPoint point) {
        return armedPointName.equals(point.name());
    }

    private static synchronized boolean disarmIfArmed(DeliveryPoint point) {
        boolean wasArmed = isArmed(point);
        if (wasArmed) {
            armedPointName = NO_POINT;
        }
        return wasArmed;
    }

    static void blockIfArmed(DeliveryPoint point) throws InterruptedException {
        if (disarmIfArmed(point)) {
            ParentPipe.say(ControlProtocol.POINT_REACHED + " " + point);
            new CountDownLatch(1).await();
        }
    }
}
