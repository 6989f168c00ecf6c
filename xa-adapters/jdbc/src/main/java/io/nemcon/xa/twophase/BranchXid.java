package io.nemcon.xa.twophase;

import io.nemcon.core.id.BranchId;
import javax.transaction.xa.Xid;

/** A branch id in the form that XA needs. Equal by value, because drivers compare xids with equals. */
public record BranchXid(BranchId branch) implements Xid {

    @Override
    public int getFormatId() {
        return branch.formatId();
    }

    @Override
    public byte[] getGlobalTransactionId() {
        return branch.gtrid().toBytes();
    }

    @Override
    public byte[] getBranchQualifier() {
        return branch.bqual();
    }
}
