package io.nemcon.core.ledger;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.id.Gtrid;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The last resource commits that the ledger has learned of without a full list of their branches. Such a branch may be
 * prepared although it is not unfinished, which is no sign of a restore.
 */
final class UnlistedCommits {

    private final Set<Gtrid> gtrids = new LinkedHashSet<>();

    /**
     * Any commit of the sessions up to this one may be unlisted: it was learned before the ledger kept this record, or
     * was dropped at the limit.
     */
    private long unrecordedThroughSession;

    boolean isEmpty() {
        return gtrids.isEmpty() && unrecordedThroughSession == 0;
    }

    boolean mayInclude(Gtrid gtrid) {
        return gtrid.session().index() <= unrecordedThroughSession || gtrids.contains(gtrid);
    }

    void add(Gtrid gtrid) {
        gtrids.add(gtrid);
        if (gtrids.size() > Limits.UNLISTED_COMMITS_MAX) {
            Gtrid oldest = gtrids.iterator().next();
            gtrids.remove(oldest);
            includeAllThrough(oldest.session().index());
        }
    }

    void includeAllThrough(long session) {
        unrecordedThroughSession = Math.max(unrecordedThroughSession, session);
    }

    void forget(Predicate<Gtrid> which) {
        gtrids.removeIf(which);
    }

    void writeTo(ByteWriter out) {
        out.writeVar(unrecordedThroughSession).writeVar(gtrids.size());
        gtrids.forEach(gtrid -> gtrid.writeTo(out));
    }

    void readFrom(ByteReader in) {
        unrecordedThroughSession = in.readVar();
        for (int left = in.readCount(Limits.UNLISTED_COMMITS_MAX); left > 0; left--) {
            gtrids.add(Gtrid.readFrom(in));
        }
    }

    void hashInto(StateHash hash) {
        if (!isEmpty()) {
            hash.add(unrecordedThroughSession);
            gtrids.forEach(gtrid -> hash.add(gtrid.session().index()).add(gtrid.sequence()));
        }
    }
}
