package io.nemcon.xa.recovery;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.xa.decision.AgentsDecisions;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;

/** The recovery of one mode, whose connection also serves to look for the branches of the other modes. */
public interface ModeRecovery extends RecoverableResource {

    /** Returns the mode whose branches this lists, or local mode if it lists none. */
    Mode mode();

    /** Returns the settings with which this connects, which name a driver that is known to work. */
    AdapterSettings settings();

    <T> T withConnection(AgentsDecisions.Task<T> task) throws ResourceUnreachableException;
}
