package io.nemcon.simulation.world;

import org.jspecify.annotations.Nullable;

/**
 * A request to another application to do work in the caller's transaction.
 *
 * @param to the application that is called
 * @param delta amount to add to an account; 0 to move money from one account to another, or only to read
 * @param next request that the called application has to send to a third one before it answers; null for none
 */
record ServiceRequest(AppProcess to, long delta, @Nullable ServiceRequest next) {

    @Override
    public String toString() {
        return "add " + delta + " in " + to.name() + (next == null ? "" : ", which is to " + next);
    }
}
