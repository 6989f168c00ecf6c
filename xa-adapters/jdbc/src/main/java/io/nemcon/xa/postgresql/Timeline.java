package io.nemcon.xa.postgresql;

import io.nemcon.core.protocol.Witness;
import org.jspecify.annotations.Nullable;

/**
 * The timeline of the server that a branch works on. A transaction id proves something only there.
 *
 * @param inWitnesses whether the group's ledger accepts witnesses with a timeline
 * @param withPositions whether it also accepts log positions
 * @param reported whether transaction ids are reported to the group at all
 */
record Timeline(long number, boolean inWitnesses, boolean withPositions, boolean reported) {

    static final Timeline UNKNOWN = new Timeline(PostgresTimelines.UNKNOWN, false, false, true);

    /** See {@link UnknownIdentity}. */
    static final Timeline OF_UNKNOWN_DATABASE = new Timeline(PostgresTimelines.UNKNOWN, false, false, false);

    /** Returns the witness, for the group, of a transaction with this id. */
    Witness witness(String xid) {
        return reported ? new Witness(inWitnesses ? qualify(xid) : xid) : Witness.NONE;
    }

    /** @param position where the log stood after the transaction's work; null if that was not read */
    Witness witness(String xid, @Nullable String position) {
        Witness plain = witness(xid);
        boolean hasTimeline = !plain.equals(plain.withoutTimeline());
        return withPositions && hasTimeline && position != null
                ? new Witness(plain.evidence() + "@" + position)
                : plain;
    }

    /** Returns the id with its timeline. */
    String qualify(String xid) {
        return number == PostgresTimelines.UNKNOWN || xid.indexOf('/') >= 0 ? xid : xid + "/" + number;
    }
}
