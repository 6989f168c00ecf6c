package io.nemcon.core.ledger;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.DecidedBranch;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * For one session, the run of each database server in which it last worked, and the first transaction number that
 * anybody drew in a later run. Everything that the session did there has a lower number, unless the database was set
 * back and has given the numbers out again. So a commit shows a restore even if it is reported after new work has
 * passed its number, as the commits of a killed application are.
 */
final class ServerRuns {

    /**
     * @param ceiling the first number of a later run; 0 while none is known
     * @param highest the highest number that was reported of the session's commits in this run
     */
    private record Run(long run, long ceiling, long highest) {}

    /** The server started again with the number {@code first}, although a commit before had {@code committed}. */
    record Loss(long first, long committed) {}

    private final Map<ResourceName, Run> runs = new TreeMap<>();

    boolean isEmpty() {
        return runs.isEmpty();
    }

    int size() {
        return runs.size();
    }

    /** Records that the session works in this run from now on. Returns false if it is not a later one than before. */
    boolean enter(ResourceName resource, long run) {
        Run before = runs.get(resource);
        if (before == null ? runs.size() >= Limits.RESOURCES_MAX : before.run() >= run) {
            return false;
        }
        runs.put(resource, new Run(run, 0, 0));
        return true;
    }

    /** Whether the session works in a later run than this one. */
    boolean isAfter(ResourceName resource, long run) {
        Run own = runs.get(resource);
        return own != null && own.run() > run;
    }

    /** Whether the server was started again since the session last worked there. */
    boolean isBehind(ResourceName resource) {
        Run own = runs.get(resource);
        return own != null && own.ceiling() > 0;
    }

    /** Takes a number that another session drew in this run. Returns the loss that it shows; null if it shows none. */
    @Nullable
    Loss seen(ResourceName resource, long run, long number) {
        Run own = runs.get(resource);
        if (own == null || own.run() >= run || (own.ceiling() > 0 && number >= own.ceiling())) {
            return null;
        }
        runs.put(resource, new Run(own.run(), number, own.highest()));
        return loss(number, own.highest());
    }

    /** Takes a branch that the session has committed. Returns the loss that it shows; null if it shows none. */
    @Nullable
    Loss committed(DecidedBranch branch) {
        Run own = runs.get(branch.resource());
        if (own == null) {
            return null;
        }
        long number = branch.witness().withoutTimeline().number();
        runs.put(branch.resource(), new Run(own.run(), own.ceiling(), Math.max(own.highest(), number)));
        return loss(own.ceiling(), number);
    }

    private static @Nullable Loss loss(long ceiling, long committed) {
        return ceiling > 0 && committed >= ceiling ? new Loss(ceiling, committed) : null;
    }

    /** Forgets the numbers of a resource that an operator has accepted in its present state. */
    void forgetNumbers(ResourceName resource) {
        runs.computeIfPresent(resource, (name, own) -> new Run(own.run(), 0, 0));
    }

    /** Forgets the runs of a resource whose numbers count anew. */
    void forget(ResourceName resource) {
        runs.remove(resource);
    }

    /** Adds nothing if there are none, so that the state has the same hash as before version 7. */
    void hashInto(StateHash hash) {
        runs.forEach((resource, run) -> {
            hash.add(resource.value()).add(run.run()).add(run.ceiling());
            if (run.highest() > 0) {
                hash.add(run.highest());
            }
        });
    }

    void writeTo(ByteWriter out) {
        out.writeVar(runs.size());
        runs.forEach((resource, run) -> out.writeString(resource.value())
                .writeLong(run.run())
                .writeLong(run.ceiling())
                .writeLong(run.highest()));
    }

    void readFrom(ByteReader in, boolean withHighest) {
        for (int left = in.readCount(Limits.RESOURCES_MAX); left > 0; left--) {
            runs.put(
                    new ResourceName(in.readString()),
                    new Run(in.readLong(), in.readLong(), withHighest ? in.readLong() : 0));
        }
    }
}
