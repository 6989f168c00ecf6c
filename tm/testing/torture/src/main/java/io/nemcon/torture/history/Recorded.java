package io.nemcon.torture.history;

import io.nemcon.core.id.Gtrid;
import io.nemcon.harness.ObservedOutcome;

/**
 * One transaction of the history, with the outcome that its app was told. Immutable.
 *
 * @param incarnation of the app: its name, a dot, and the incarnation's number
 * @param told UNKNOWN also if the app died before it could record the outcome
 * @param endBeganMs when its end was requested, on the clock that all processes share
 * @param toldMs when that call ended; 0 if the app died before
 * @param message message of the outcome; empty for a success
 */
public record Recorded(
        Invocation invocation, String incarnation, ObservedOutcome told, long endBeganMs, long toldMs, String message) {

    public Gtrid gtrid() {
        return invocation.gtrid();
    }
}
