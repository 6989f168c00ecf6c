package io.nemcon.simulation.database;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.xa.engine.SessionRecord;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The content of a database's disk. */
final class Store {

    /** Outcome of a transaction. */
    enum Ended {
        COMMITTED,
        ABORTED
    }

    /** A row about a transaction, or about a session whose transactions are decided here. */
    record Noted(
            boolean committed,
            long atNs,
            List<DecidedBranch> branches,
            @Nullable SessionRecord session) {}

    /** Number of rows behind the accounts, which hold no money. */
    static final int SHELVES = 3;

    final long[] balances;

    /** Prepared transactions by gid, in the order in which they were prepared. */
    final Map<String, Work> prepared = new LinkedHashMap<>();

    /** Outcomes of numbered transactions. */
    final TreeMap<Long, Ended> ends = new TreeMap<>();

    /** Transactions that were committed by a decision here, or refused for good. */
    final Map<Gtrid, Noted> decisions = new LinkedHashMap<>();

    /** The data of branches in undo mode. */
    final UndoRows undo;

    /**
     * The next transaction's number, as far as the disk knows it. Numbers that left no trace are given out again after
     * a crash.
     */
    long nextXid = 100;

    Store(int accounts, long each) {
        balances = new long[accounts + SHELVES];
        Arrays.fill(balances, 0, accounts, each);
        undo = new UndoRows();
    }

    private Store(long[] balances, UndoRows undo) {
        this.balances = balances.clone();
        this.undo = undo;
    }

    /** Returns a backup of the current content. */
    Store copy() {
        Store copy = new Store(balances, undo.copy());
        prepared.forEach((gid, work) -> copy.prepared.put(gid, work.copy()));
        copy.ends.putAll(ends);
        copy.decisions.putAll(decisions);
        copy.nextXid = nextXid;
        return copy;
    }

    void touched(long xid) {
        nextXid = Math.max(nextXid, xid + 1);
    }
}
