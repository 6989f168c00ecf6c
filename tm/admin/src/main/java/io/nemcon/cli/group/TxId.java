package io.nemcon.cli.group;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ForeignText;
import io.nemcon.core.id.Gtrid;

/**
 * Reads a transaction's id from what an operator pastes: the id itself, a branch's id, or the name of a branch in
 * PostgreSQL.
 */
public final class TxId {

    private TxId() {}

    /** @throws IllegalArgumentException if there is no transaction's id in it */
    public static Gtrid parse(String pasted) {
        String text = pasted.strip().substring(pasted.strip().indexOf(':') + 1);
        BranchId branch = BranchId.parse(text);
        Gtrid gtrid = branch == null ? Gtrid.parse(text) : branch.gtrid();
        if (gtrid == null) {
            throw new IllegalArgumentException("'" + ForeignText.shown(pasted)
                    + "' is not a transaction id: use the 56 hexadecimal digits from 'nemcon tx list', or a branch id");
        }
        return gtrid;
    }
}
