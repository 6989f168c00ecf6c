package io.nemcon.client.xa;

import io.nemcon.core.id.BranchId;
import java.util.Arrays;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * A branch id in the form that XA drivers expect. Immutable. Equal by value, because some drivers keep xids in maps.
 */
record NemconXid(BranchId branch) implements Xid {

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

    /** Whether the other xid, of any class, has the same format id, global transaction id and branch qualifier. */
    boolean matches(@Nullable Xid other) {
        return other != null
                && other.getFormatId() == getFormatId()
                && Arrays.equals(other.getGlobalTransactionId(), getGlobalTransactionId())
                && Arrays.equals(other.getBranchQualifier(), getBranchQualifier());
    }

    @Override
    public String toString() {
        return branch.toString();
    }
}
