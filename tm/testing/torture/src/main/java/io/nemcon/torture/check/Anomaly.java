package io.nemcon.torture.check;

import io.nemcon.core.id.Gtrid;
import java.util.List;

/**
 * A violation that a checker found, in one line that names transactions and lists. Immutable.
 *
 * @param transactions those whose stories help to explain it
 */
public record Anomaly(Kind kind, String what, List<Gtrid> transactions) {

    public Anomaly {
        transactions = List.copyOf(transactions);
    }

    /** Creates an anomaly that concerns no transaction in particular. */
    public Anomaly(Kind kind, String what) {
        this(kind, what, List.of());
    }

    /** The check that failed. Those of reads and cycles are Adya's and Elle's. */
    public enum Kind {
        /** The sum of all money has changed. */
        BANK_SUM,
        /** The app was told COMMITTED, and some of the effects are missing. */
        COMMITTED_MISSING,
        /** The app was told that it was rolled back, and some of the effects are there. */
        ROLLED_BACK_PRESENT,
        /** Some of the effects are there and some are not, whatever the app was told. */
        TORN,
        /** An effect that no app had requested. */
        UNASKED,
        /** An element is in a list twice. */
        DUPLICATE,
        /** A committed transaction has read elements that are no prefix of the final list. */
        INCOMPATIBLE_READ,
        /** A cycle of writes only. */
        G0,
        /** A cycle of writes, and of reads of what was written. */
        G1C,
        /** A cycle with a transaction that did not read what another one had written before it. */
        G2,
        /** Two grants of a lock have the same token. */
        TOKEN_TWICE,
        /** A grant has a lower token than one that was granted before it was requested. */
        TOKEN_BACK,
        /** Two holders had a lock at the same time. */
        TWO_HOLDERS,
        /** A claim was granted before another one that was already waiting when it was requested. */
        OVERTAKEN,
        /** A transaction was committed although it relied on a lock that somebody else had got meanwhile. */
        LOST_LOCK_COMMITTED,
        /** The next holder of a lock did not see what the previous one had stored. */
        FENCE,
        /** A database lost commits, and no incident said so. */
        LOSS_NOT_REPORTED,
        /** A database that had lost commits took new work before an operator closed the incident. */
        WORK_AFTER_LOSS
    }

    @Override
    public String toString() {
        return kind + ": " + what;
    }
}
