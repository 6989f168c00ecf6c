package io.nemcon.xa.postgresql;

import io.nemcon.core.protocol.Witness;

/**
 * The timeline of the server that a branch works on. A transaction id proves something only there.
 *
 * @param inWitnesses whether the group's ledger accepts witnesses with a timeline
 */
record Timeline(long number, boolean inWitnesses) {

    static final Timeline UNKNOWN = new Timeline(PostgresTimelines.UNKNOWN, false);

    /** Returns the witness, for the group, of a transaction with this id. */
    Witness witness(String xid) {
        return new Witness(inWitnesses ? qualify(xid) : xid);
    }

    /** Returns the id with its timeline. */
    String qualify(String xid) {
        return number == PostgresTimelines.UNKNOWN || xid.indexOf('/') >= 0 ? xid : xid + "/" + number;
    }
}
