package io.nemcon.core.ledger;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Reason;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Decided transactions with unfinished branches, in the order of their decisions. */
final class Transactions {

    /** One transaction; its list of branches shrinks with every report. */
    static final class Transaction {

        /**
         * Its place among all. Later decisions have higher places; an abort that nobody asked for may have an older
         * one.
         */
        final long place;

        final Gtrid gtrid;
        final Decision decision;
        final Reason reason;
        final long decidedMs;

        /** Number of branches that the decision named. */
        final int branchCount;

        final List<DecidedBranch> branches;

        /** Its databases that {@link #branches} may not name: finished ones, and the last resource. */
        final List<ResourceName> otherDatabases = new ArrayList<>(1);

        /** For COMMIT: the sessions that had joined it. Some of them may have branches of it to finish. */
        final List<SessionId> joins;

        Transaction(
                long place,
                Gtrid gtrid,
                Decision decision,
                Reason reason,
                long decidedMs,
                int branchCount,
                List<DecidedBranch> branches,
                List<SessionId> joins) {
            this.place = place;
            this.gtrid = gtrid;
            this.decision = decision;
            this.reason = reason;
            this.decidedMs = decidedMs;
            this.branchCount = branchCount;
            this.branches = new ArrayList<>(branches);
            this.joins = joins;
        }

        private long bytes() {
            return Footprint.TRANSACTION + (long) branchCount * Footprint.BRANCH;
        }

        private boolean hasBranchIn(ResourceName resource) {
            for (DecidedBranch branch : branches) {
                if (branch.resource().equals(resource)) {
                    return true;
                }
            }
            return false;
        }
    }

    private final Map<Gtrid, Transaction> byGtrid = new LinkedHashMap<>();
    private final ResourceIndex<Transaction> byResource = new ResourceIndex<>();

    /** The {@link Footprint} of all of them. */
    private long bytes;

    @Nullable
    Transaction find(Gtrid gtrid) {
        return byGtrid.get(gtrid);
    }

    Collection<Transaction> all() {
        return byGtrid.values();
    }

    /** Returns those with an unfinished branch in this resource. */
    Collection<Transaction> in(ResourceName resource) {
        return byResource.of(resource);
    }

    /** Whether the limit is reached. */
    boolean isFull() {
        return byGtrid.size() >= Limits.UNFINISHED_TRANSACTIONS_MAX;
    }

    int size() {
        return byGtrid.size();
    }

    long bytes() {
        return bytes;
    }

    void add(Transaction transaction) {
        bytes += transaction.bytes();
        Transaction replaced = byGtrid.put(transaction.gtrid, transaction);
        if (replaced != null) {
            bytes -= replaced.bytes();
            transaction.otherDatabases.addAll(replaced.otherDatabases);
            replaced.branches.forEach(branch -> byResource.remove(branch.resource(), replaced.gtrid));
        }
        for (DecidedBranch branch : transaction.branches) {
            byResource.add(branch.resource(), transaction.gtrid, transaction);
        }
    }

    /**
     * Takes a report; returns true if it was the last one, so that the transaction retires.
     *
     * @param keepName whether the transaction goes on naming the branch's database
     */
    boolean finished(BranchId branch, boolean keepName) {
        Transaction transaction = byGtrid.get(branch.gtrid());
        if (transaction == null) {
            return false;
        }
        List<DecidedBranch> open = transaction.branches;
        for (int i = open.size() - 1; i >= 0; i--) {
            if (open.get(i).number() == branch.number()
                    && open.get(i).resource().hash() == branch.resourceHash()) {
                ResourceName resource = open.remove(i).resource();
                if (!transaction.hasBranchIn(resource)) {
                    byResource.remove(resource, transaction.gtrid);
                }
                if (keepName) {
                    UsedDatabases.add(transaction.otherDatabases, resource);
                }
            }
        }
        if (!open.isEmpty()) {
            return false;
        }
        byGtrid.remove(branch.gtrid());
        bytes -= transaction.bytes();
        return true;
    }

    Map<ResourceName, Integer> countByResource() {
        Map<ResourceName, Integer> counts = new HashMap<>();
        for (Transaction transaction : byGtrid.values()) {
            for (DecidedBranch branch : transaction.branches) {
                counts.merge(branch.resource(), 1, Integer::sum);
            }
        }
        return counts;
    }

    void hashInto(StateHash hash) {
        hash.add(byGtrid.size());
        for (Transaction transaction : byGtrid.values()) {
            hash.add(transaction.gtrid.session().index()).add(transaction.gtrid.sequence());
            hash.add(transaction.place).add(transaction.branchCount);
            hash.add(transaction.decision)
                    .add(transaction.reason)
                    .add(transaction.decidedMs)
                    .add(transaction.branches.size());
            for (DecidedBranch branch : transaction.branches) {
                hash.add(branch.resource().value())
                        .add(branch.number())
                        .add(branch.witness().evidence());
            }
            transaction.otherDatabases.forEach(name -> hash.add(name.value()));
            if (!transaction.joins.isEmpty()) {
                Joins.hashInto(hash, transaction.joins);
            }
        }
    }
}
