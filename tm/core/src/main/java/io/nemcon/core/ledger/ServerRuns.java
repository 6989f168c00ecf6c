package io.nemcon.core.ledger;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.DecidedBranch;
import java.util.Map;
import java.util.TreeMap;

/**
 * For one session, the run of each database server in which it last worked, and the first transaction number that
 * anybody drew in a later run. Everything that the session did there has a lower number, unless the database was set
 * back and has given the numbers out again. So a commit shows a restore even if it is reported after new work has
 * passed its number, as the commits of a killed application are.
 */
final class ServerRuns {

    /** @param ceiling the first number of a later run; 0 while none is known */
    private record Run(long run, long ceiling) {}

    private final Map<ResourceName, Run> runs = new TreeMap<>();

    boolean isEmpty() {
        return runs.isEmpty();
    }

    /** Records that the session works in this run from now on. Returns false if it is not a later one than before. */
    boolean enter(ResourceName resource, long run) {
        Run before = runs.get(resource);
        if (before == null ? runs.size() >= Limits.RESOURCES_MAX : before.run() >= run) {
            return false;
        }
        runs.put(resource, new Run(run, 0));
        return true;
    }

    /** Whether the session works in a later run than this one. */
    boolean isAfter(ResourceName resource, long run) {
        Run own = runs.get(resource);
        return own != null && own.run() > run;
    }

    /** Takes a number that another session drew in this run. */
    void seen(ResourceName resource, long run, long number) {
        Run own = runs.get(resource);
        if (own != null && own.run() < run && (own.ceiling() == 0 || number < own.ceiling())) {
            runs.put(resource, new Run(own.run(), number));
        }
    }

    /** Returns the number with which a later run began, if it shows that this branch is lost; else 0. */
    long lostSince(DecidedBranch branch) {
        Run own = runs.get(branch.resource());
        long number = branch.witness().withoutTimeline().number();
        return own != null && own.ceiling() > 0 && number >= own.ceiling() ? own.ceiling() : 0;
    }

    /** Forgets the runs of a resource whose numbers count anew. */
    void forget(ResourceName resource) {
        runs.remove(resource);
    }

    /** Adds nothing if there are none, so that the state has the same hash as before version 7. */
    void hashInto(StateHash hash) {
        runs.forEach(
                (resource, run) -> hash.add(resource.value()).add(run.run()).add(run.ceiling()));
    }

    void writeTo(ByteWriter out) {
        out.writeVar(runs.size());
        runs.forEach((resource, run) ->
                out.writeString(resource.value()).writeLong(run.run()).writeLong(run.ceiling()));
    }

    void readFrom(ByteReader in) {
        for (int left = in.readCount(Limits.RESOURCES_MAX); left > 0; left--) {
            runs.put(new ResourceName(in.readString()), new Run(in.readLong(), in.readLong()));
        }
    }
}
