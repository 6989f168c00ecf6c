package io.nemcon.torture.matrix;

import io.nemcon.torture.point.Action;
import io.nemcon.torture.point.CrashPoint;

/** One cell of the crash matrix. Immutable. */
public record Cell(CrashPoint point, Action action, MatrixRole role) {

    /** Returns the name by which people choose it: {@code CLIENT_PREPARED/crash/app}. */
    public String name() {
        return point + "/" + action.word() + "/" + role.word();
    }

    @Override
    public String toString() {
        return name();
    }
}
