package io.nemcon.core.ledger;

import static java.util.Objects.requireNonNull;

import io.nemcon.core.id.SessionId;
import java.util.function.LongConsumer;

/** Lets benchmarks record commits without a command, which takes a fraction of the time and leaves the same state. */
public final class DirectCommits {

    private DirectCommits() {}

    /** Returns a receiver for the sequences of this session's commits. */
    public static LongConsumer of(Ledger ledger, SessionId session) {
        return requireNonNull(ledger.sessions.find(session)).committed::add;
    }
}
