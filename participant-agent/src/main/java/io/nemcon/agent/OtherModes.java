package io.nemcon.agent;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.protocol.Witness;

/**
 * What an agent has to know about a resource that also recovers the branches of other modes than its configured one.
 * A mode that cannot be read does not fail the recovery scan, because the remaining modes still have to be recovered.
 * Agent thread only.
 */
public interface OtherModes {

    /** For a resource that has only one kind of branch. */
    OtherModes NONE = new OtherModes() {};

    /** Limits the listed branches of other modes to those of this coordinator group. */
    default void limitTo(GroupId group) {}

    /** Whether a scan has found commit markers of another mode, which {@link RecoverableResource#ask} can check. */
    default boolean hasWitness() {
        return false;
    }

    /** Explains why branches may exist that this agent cannot list or finish, with the remedy; empty if none can. */
    default String obstacle() {
        return "";
    }

    /** Explains why the last scan proves nothing about a branch with this commit marker; empty if it covers it. */
    default String obstacleTo(Witness marker) {
        return "";
    }

    /** Closes the connection that the round has opened for another mode, if there is one. */
    default void endRound() {}
}
