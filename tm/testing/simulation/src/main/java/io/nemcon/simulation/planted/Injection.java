package io.nemcon.simulation.planted;

import io.nemcon.simulation.fault.FaultKind;
import java.util.concurrent.TimeUnit;

/**
 * One fault of a directed scenario. By default it hits the leader, the first application or the first database.
 *
 * @param delayNs time from the start of its round, or from its trigger point
 * @param amount see {@link FaultKind}
 */
record Injection(FaultKind kind, long delayNs, long forNs, int target, int amount) {

    private static final int ALWAYS = 1_000;

    /** Returns a fault without a duration. At a trigger point, a fault of database commands hits just that command. */
    static Injection fault(FaultKind kind) {
        return new Injection(kind, 0, 1, 0, ALWAYS);
    }

    static Injection fault(FaultKind kind, long forMs) {
        return new Injection(kind, 0, TimeUnit.MILLISECONDS.toNanos(forMs), 0, ALWAYS);
    }

    Injection afterMs(long delayMs) {
        return new Injection(kind, TimeUnit.MILLISECONDS.toNanos(delayMs), forNs, target, amount);
    }

    /** Begins when the command of the trigger point has been sent, and before it arrives. */
    Injection onceSent() {
        return new Injection(kind, 1, forNs, target, amount);
    }

    /** Selects an application or a database, counted from 0. */
    Injection on(int number) {
        return new Injection(kind, delayNs, forNs, number, amount);
    }

    /** Selects a node, counted from 0, whether it leads or not. */
    Injection onNode(int number) {
        return on(2 * number + 1);
    }

    Injection withAmount(int value) {
        return new Injection(kind, delayNs, forNs, target, value);
    }
}
