package io.nemcon.core.ledger;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;

/**
 * What operators have done about the restores of one resource. Immutable.
 *
 * @param onlyThisIncident the restore incident for which an operator said that only this database was restored; else 0
 * @param severalIncident the one for which an operator said that several were; else 0
 * @param releasedIndex the entry that released the held branches. Until the next full scan, every branch is committed
 * @param closedIndex the entry that closed an incident without a release. An older transaction that is found prepared
 *     would have been held
 */
record RestoreReview(long onlyThisIncident, long severalIncident, long releasedIndex, long closedIndex) {

    static final RestoreReview NONE = new RestoreReview(0, 0, 0, 0);

    static RestoreReview readFrom(ByteReader in) {
        return new RestoreReview(in.readVar(), in.readVar(), in.readVar(), in.readVar());
    }

    void writeTo(ByteWriter out) {
        out.writeVar(onlyThisIncident)
                .writeVar(severalIncident)
                .writeVar(releasedIndex)
                .writeVar(closedIndex);
    }

    void hashInto(StateHash hash) {
        if (!equals(NONE)) {
            hash.add(onlyThisIncident).add(severalIncident).add(releasedIndex).add(closedIndex);
        }
    }
}
