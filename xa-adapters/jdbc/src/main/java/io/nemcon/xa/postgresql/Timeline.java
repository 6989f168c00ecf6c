package io.nemcon.xa.postgresql;

import io.nemcon.core.protocol.Witness;

/**
 * The timeline of the server that a branch works on. A transaction id proves something only there.
 *
 * @param inWitnesses whether the group's ledger accepts witnesses with a timeline
 * @param reported whether transaction ids are reported to the group at all
 */
record Timeline(long number, boolean inWitnesses, boolean reported) {

    static final Timeline UNKNOWN = new Timeline(PostgresTimelines.UNKNOWN, false);

    /** See {@link UnknownIdentity}. */
    static final Timeline OF_UNKNOWN_DATABASE = new Timeline(PostgresTimelines.UNKNOWN, false, false);

    Timeline(long number, boolean inWitnesses) {
        this(number, inWitnesses, true);
    }

    /** Returns the witness, for the group, of a transaction with this id. */
    Witness witness(String xid) {
        return reported ? new Witness(inWitnesses ? qualify(xid) : xid) : Witness.NONE;
    }

    /** Returns the id with its timeline. */
    String qualify(String xid) {
        return number == PostgresTimelines.UNKNOWN || xid.indexOf('/') >= 0 ? xid : xid + "/" + number;
    }
}
