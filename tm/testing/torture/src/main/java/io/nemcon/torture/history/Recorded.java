package io.nemcon.torture.history;

import io.nemcon.core.id.Gtrid;
import io.nemcon.harness.ToldOutcome;

/**
 * One transaction of the history, with the outcome that its app was told. Immutable.
 *
 * @param life life of the app: its name, a dot, and the life's number
 * @param told UNKNOWN also if the app died before it could record the outcome
 * @param endBeganMs when its end was requested, on the clock that all processes share
 * @param toldMs when that call ended; 0 if the app died before
 * @param words message of the outcome; empty for a success
 */
public record Recorded(
        Invocation invocation, String life, ToldOutcome told, long endBeganMs, long toldMs, String words) {

    public Gtrid gtrid() {
        return invocation.gtrid();
    }
}
