package io.nemcon.server.raft;

import io.nemcon.core.text.Durations;
import java.time.Duration;

/**
 * The timeouts of a group. Immutable.
 *
 * @param electionTimeout time without a message from the leader after which a follower starts an election; the leader
 *     sends a heartbeat three to five times as often, and steps down if it hears from no majority for as long
 * @param maxElectionDelay upper limit of a random time that is added to it, so that two followers seldom start an
 *     election at once
 * @param rpcTimeout timeout of a request to another node
 */
public record RaftTimings(Duration electionTimeout, Duration maxElectionDelay, Duration rpcTimeout) {

    private static final Duration LEAST = Duration.ofMillis(10);

    public RaftTimings {
        atLeast("electionTimeout", electionTimeout);
        atLeast("maxElectionDelay", maxElectionDelay);
        atLeast("rpcTimeout", rpcTimeout);
    }

    /** The default: tolerates pauses of half a second. */
    public static RaftTimings standard() {
        return new RaftTimings(Duration.ofMillis(750), Duration.ofMillis(250), Duration.ofSeconds(1));
    }

    private static void atLeast(String name, Duration value) {
        if (value.compareTo(LEAST) < 0) {
            throw new IllegalArgumentException(name + " must be at least " + Durations.exact(LEAST.toMillis())
                    + ", but is " + Durations.exact(value.toMillis()));
        }
    }
}
