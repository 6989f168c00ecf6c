package io.nemcon.node;

import io.nemcon.core.check.CorruptStateError;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.LedgerVersions;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps commands out of the log that a member of the group would not know, see {@link LedgerVersions}. Thread-safe,
 * except {@link #reached}.
 */
final class VersionGate {

    private static final Logger LOG = LoggerFactory.getLogger(VersionGate.class);

    private final RoutineLog routine;
    private final LedgerVersions known;
    private final Supplier<@Nullable Map<String, Integer>> others;

    /** Written by the apply thread. */
    private volatile int inForce = LedgerVersions.FIRST;

    /**
     * @param others versions that the other members know, as {@link io.nemcon.node.log.ReplicatedLog#versionsOfOthers}
     *     returns them
     */
    VersionGate(LedgerVersions known, Supplier<@Nullable Map<String, Integer>> others, RoutineLog routine) {
        this.routine = routine;
        this.known = known;
        this.others = others;
    }

    int newest() {
        return known.newest();
    }

    int inForce() {
        return inForce;
    }

    /**
     * Notes the version that the ledger has now. Apply thread only.
     *
     * @throws CorruptStateError if this node does not know the version, and so can't read what follows
     */
    void reached(int version) {
        if (version == inForce) {
            return;
        }
        String refusal = known.refusalOf(version);
        if (!refusal.isEmpty()) {
            throw new CorruptStateError(refusal);
        }
        routine.log(LOG, "the group now uses ledger version {} (previously {})", version, inForce);
        inForce = version;
    }

    /**
     * The latest version that could be put in force now, because every member knows it. It is the current one, or an
     * older one, if a member knows no later one.
     */
    int next() {
        if (inForce == known.newest()) {
            return inForce;
        }
        Map<String, Integer> heard = others.get();
        return heard == null ? Math.min(known.newest(), LedgerVersions.OLDEST_PEER) : known.common(heard);
    }

    /** The versions that the other members know, by name; 0 for one that is away. Null while that is not known. */
    @Nullable
    Map<String, Integer> ofOthers() {
        return others.get();
    }

    /** @throws GroupException if a member would not know this command; says why, and whether to try again */
    void require(Command command) {
        int needed = known.neededBy().applyAsInt(command);
        if (needed <= inForce) {
            return;
        }
        Map<String, Integer> heard = others.get();
        boolean soon = heard == null || known.common(heard) >= needed;
        String why = known.refusalOf(command, inForce, heard == null ? Map.of() : heard);
        throw new GroupException(soon ? GroupException.Knowledge.NOT_DONE : GroupException.Knowledge.REFUSED, why);
    }
}
