package io.nemcon.agent;

import io.nemcon.core.id.BranchId;
import java.util.List;
import java.util.Set;

/** Implemented by a {@link RecoverableResource} that can check many commit markers with a few statements. */
public interface BatchedMarkers {

    /**
     * Returns branches for which {@link RecoverableResource#ask} would answer COMMITTED. It may leave any out: the agent
     * asks about the others one by one.
     */
    Set<BranchId> committedAmong(List<BranchId> branches) throws ResourceUnreachableException;
}
