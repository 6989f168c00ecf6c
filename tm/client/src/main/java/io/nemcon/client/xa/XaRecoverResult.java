package io.nemcon.client.xa;

import java.util.Arrays;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** Whether an XAResource lists a branch as prepared (XA 3.3, xa_recover). */
enum XaRecoverResult {
    LISTED,
    NOT_LISTED,
    /** The recovery scan failed or did not end. */
    SCAN_FAILED;

    /**
     * The most {@code recover} calls in one scan, because some drivers never end a scan (Oracle 8). At the limit the
     * scan counts as failed.
     */
    private static final int RECOVER_CALLS_MAX = 1_000;

    static XaRecoverResult lookUp(XAResource resource, NemconXid xid) {
        try {
            return scan(resource, xid);
        } catch (XAException | RuntimeException failed) {
            return SCAN_FAILED;
        }
    }

    private static XaRecoverResult scan(XAResource resource, NemconXid xid) throws XAException {
        Xid[] previous = {};
        int flags = XAResource.TMSTARTRSCAN;
        try {
            for (int round = 0; round < RECOVER_CALLS_MAX; round++) {
                Xid[] found = resource.recover(flags);
                if (found == null || found.length == 0 || isRepeatedBatch(found, previous)) {
                    return NOT_LISTED;
                }
                if (Arrays.stream(found).anyMatch(xid::matches)) {
                    return LISTED;
                }
                previous = found;
                flags = XAResource.TMNOFLAGS;
            }
            return SCAN_FAILED;
        } finally {
            endScan(resource);
        }
    }

    private static void endScan(XAResource resource) {
        try {
            resource.recover(XAResource.TMENDRSCAN);
        } catch (XAException | RuntimeException harmless) {
            return; // The result is already known, and a driver that cannot end a scan has none open.
        }
    }

    private static boolean isRepeatedBatch(Xid[] found, Xid[] previous) {
        return previous.length == found.length
                && Arrays.equals(previous[0].getGlobalTransactionId(), found[0].getGlobalTransactionId())
                && Arrays.equals(previous[0].getBranchQualifier(), found[0].getBranchQualifier());
    }
}
