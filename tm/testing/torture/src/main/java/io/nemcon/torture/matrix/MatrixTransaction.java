package io.nemcon.torture.matrix;

import io.nemcon.core.id.Gtrid;
import io.nemcon.harness.ObservedOutcome;
import io.nemcon.torture.point.WorkKind;
import org.jspecify.annotations.Nullable;

/**
 * A transaction of an app. Immutable.
 *
 * @param process life of the process that began it
 * @param told its outcome; null as long as the app was told none
 */
record MatrixTransaction(
        String process,
        Gtrid gtrid,
        WorkKind kind,
        @Nullable ObservedOutcome told) {

    MatrixTransaction told(ObservedOutcome how) {
        return new MatrixTransaction(process, gtrid, kind, how);
    }

    @Override
    public String toString() {
        return "tx " + gtrid + " (" + kind + " of " + process + ", told " + (told == null ? "nothing" : told) + ")";
    }
}
