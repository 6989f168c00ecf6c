package io.nemcon.torture.matrix;

import io.nemcon.torture.point.Action;
import io.nemcon.torture.point.CrashPoint;

/** One cell of the crash matrix. Immutable. */
public record Cell(CrashPoint point, Action action, MatrixRole role) {

    /** Returns the name by which people choose it: {@code CLIENT_PREPARED/crash/app}. */
    public String name() {
        return point + "/" + action.word() + "/" + role.word();
    }

    /**
     * Whether transactions pass the point when they are over. The last one that was ordered may still be at work then.
     */
    boolean isPassedAfterTheEnd() {
        return switch (point) {
            case CLIENT_BEFORE_LATE_COMMIT,
                    CLIENT_LATE_COMMITTED,
                    CLIENT_BEFORE_FINISHED_REPORTED,
                    CLIENT_FINISHED_REPORTED -> true;
            default -> false;
        };
    }

    @Override
    public String toString() {
        return name();
    }
}
