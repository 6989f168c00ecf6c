package io.nemcon.simulation.world;

import org.jspecify.annotations.Nullable;

/**
 * A request to another application to do work in the caller's transaction.
 *
 * @param to the application that is called
 * @param delta amount to add to an account; 0 to move money from one account to another, or only to read
 * @param next request that the called application has to send to a third one before it answers; null for none
 * @param lock number of a lock to take for the caller's work, in place of any other work; null for none
 */
record ServiceRequest(
        AppProcess to,
        long delta,
        @Nullable ServiceRequest next,
        @Nullable Integer lock) {

    ServiceRequest(AppProcess to, long delta, @Nullable ServiceRequest next) {
        this(to, delta, next, null);
    }

    @Override
    public String toString() {
        return (lock == null ? "add " + delta : "take lock " + lock) + " in " + to.name()
                + (next == null ? "" : ", which is to " + next);
    }
}
