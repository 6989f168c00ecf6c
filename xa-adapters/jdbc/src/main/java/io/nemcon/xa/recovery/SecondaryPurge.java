package io.nemcon.xa.recovery;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.agent.WitnessedBranch;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the obsolete records of other modes. It needs a second connection, so it runs once a minute unless there is a
 * backlog. A failure is no fault of the agent, because the tables may be left over from a mode that nobody uses any
 * more. Agent thread only.
 */
final class SecondaryPurge {

    private static final Logger LOG = LoggerFactory.getLogger(SecondaryPurge.class);
    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** A failure may cost the agent its own connection too, if both share a session of the application's pool. */
    private static final long RETRY_NANOS = TimeUnit.HOURS.toNanos(1);

    private final SecondaryModes modes;

    /** The mode of each marker that {@link #oldMarkers} has returned last. */
    private final Map<BranchId, SecondaryMode> listed = new HashMap<>();

    private long dueNanos = System.nanoTime();
    private boolean running;

    SecondaryPurge(SecondaryModes modes) {
        this.modes = modes;
    }

    /** Begins a purge if one is due. See {@link RecoverableResource#tidy}. */
    boolean tidy() {
        running |= System.nanoTime() - dueNanos >= 0;
        if (!running) {
            return false;
        }
        dueNanos = System.nanoTime() + INTERVAL_NANOS;
        boolean more = false;
        for (SecondaryMode mode : modes.withReadableTables()) {
            more |= attempt(mode, RecoverableResource::tidy, false);
        }
        if (more) {
            dueNanos = System.nanoTime();
        }
        return more;
    }

    List<WitnessedBranch> oldMarkers(GroupId group, int max) {
        listed.clear();
        List<WitnessedBranch> old = new ArrayList<>();
        for (SecondaryMode mode : modes.withReadableTables()) {
            int room = max - old.size();
            if (running && room > 0) {
                List<WitnessedBranch> found = attempt(mode, recovery -> recovery.oldWitnesses(group, room), List.of());
                found.forEach(marker -> listed.put(marker.branch(), mode));
                old.addAll(found);
            }
        }
        running &= old.size() >= max;
        return old;
    }

    /** Deletes those of the markers that belong to other modes, and returns the rest. */
    List<BranchId> remove(GroupId group, List<BranchId> branches) {
        for (SecondaryMode mode : modes.withReadableTables()) {
            List<BranchId> ofMode = branches.stream()
                    .filter(branch -> mode.equals(listed.get(branch)))
                    .toList();
            if (!ofMode.isEmpty()) {
                running |= attempt(
                        mode,
                        recovery -> {
                            recovery.removeWitnesses(group, ofMode);
                            return true;
                        },
                        false);
            }
        }
        return branches.stream().filter(branch -> !listed.containsKey(branch)).toList();
    }

    private <T> T attempt(SecondaryMode mode, SecondaryModes.Call<T> call, T afterFailure) {
        try {
            return call.on(modes.use(mode));
        } catch (ResourceUnreachableException e) {
            LOG.info("the obsolete records of another mode could not be deleted: {}", e.getMessage());
            dueNanos = System.nanoTime() + RETRY_NANOS;
            return afterFailure;
        }
    }
}
