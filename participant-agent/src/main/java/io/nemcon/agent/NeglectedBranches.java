package io.nemcon.agent;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.recovery.Listed;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds prepared branches that the active agent of another process should have finished. */
final class NeglectedBranches {

    private static final Logger LOG = LoggerFactory.getLogger(ResourceAgent.class);

    private static final long NEGLECTED_AFTER_MS = 30_000;

    private NeglectedBranches() {}

    /** Whether the resource has any. Warns once of each first one. */
    static boolean areIn(RecoverableResource resource, LoggedAnswers answers) throws ResourceUnreachableException {
        List<Listed> neglected = RecoveryRound.preparedIn(resource).stream()
                .filter(one -> isNeglected(one, resource))
                .toList();
        if (!neglected.isEmpty() && answers.isNew("neglected", neglected.get(0).text())) {
            LOG.warn(
                    "resource {}: its active agent has left branches prepared, such as {}, so this agent tries to finish them; check that all processes use the same database under this name",
                    resource.name(),
                    neglected.get(0).text());
        }
        return !neglected.isEmpty();
    }

    private static boolean isNeglected(Listed one, RecoverableResource resource) {
        BranchId branch = one.branch();
        return branch != null
                && branch.resourceHash() == resource.name().hash()
                && !one.atWork()
                && one.preparedAgoMs() >= NEGLECTED_AFTER_MS;
    }
}
