package io.nemcon.core.ledger;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Transactions that a database has committed and whose other branches the group does not know. Their locks wait until
 * each resource that may have such a branch was looked through: what is still prepared there, the next holder would not
 * see.
 */
final class Searches {

    /** The search for branches of one transaction. */
    static final class Search {

        /** Its place among transactions that are not over. */
        final long place;

        final Gtrid gtrid;
        final long sinceMs;

        /** Resources that were not looked through yet. */
        final TreeSet<ResourceName> silent = new TreeSet<>();

        Search(long place, Gtrid gtrid, long sinceMs) {
            this.place = place;
            this.gtrid = gtrid;
            this.sinceMs = sinceMs;
        }
    }

    private final Map<Gtrid, Search> open = new LinkedHashMap<>();
    private final ResourceIndex<Search> bySilent = new ResourceIndex<>();

    boolean isEmpty() {
        return open.isEmpty();
    }

    int size() {
        return open.size();
    }

    Collection<Search> all() {
        return open.values();
    }

    void add(Search search) {
        Search replaced = open.put(search.gtrid, search);
        if (replaced != null) {
            replaced.silent.forEach(resource -> bySilent.remove(resource, search.gtrid));
        }
        search.silent.forEach(resource -> bySilent.add(resource, search.gtrid, search));
    }

    /** Stops looking for a transaction's branches. */
    void drop(Gtrid gtrid) {
        Search search = open.remove(gtrid);
        if (search != null) {
            search.silent.forEach(resource -> bySilent.remove(resource, gtrid));
        }
    }

    /** Takes the answer of a resource. Returns whether it was the last one that was awaited. */
    boolean answered(Gtrid gtrid, ResourceName resource) {
        Search search = open.get(gtrid);
        bySilent.remove(resource, gtrid);
        if (search == null || !search.silent.remove(resource) || !search.silent.isEmpty()) {
            return false;
        }
        open.remove(gtrid);
        return true;
    }

    /** Returns the transactions whose branches are searched for in this resource, the oldest first. */
    List<Gtrid> in(ResourceName resource, int max) {
        return bySilent.of(resource).stream()
                .limit(max)
                .map(search -> search.gtrid)
                .toList();
    }

    /** Adds the sessions that began them: agents who find a branch ask for its outcome. */
    void addOwnersTo(Set<SessionId> owners) {
        open.keySet().forEach(gtrid -> owners.add(gtrid.session()));
    }

    /** Called only if there are any: without them the state has the same hash as before they existed. */
    void hashInto(StateHash hash) {
        hash.add(open.size());
        for (Search search : open.values()) {
            hash.add(search.place)
                    .add(search.gtrid.incarnation())
                    .add(search.gtrid.session().index())
                    .add(search.gtrid.sequence())
                    .add(search.sinceMs)
                    .add(search.silent.size());
            search.silent.forEach(resource -> hash.add(resource.value()));
        }
    }
}
