package io.nemcon.simulation.check;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.simulation.database.SimDatabase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The real end of every branch that wrote. */
final class Fates {

    /** Branches of joined sessions are numbered from here. */
    private static final int JOINED_NUMBERS = 1 << 20;

    /** State of a branch in its database. */
    enum Fate {
        WORKING,
        PREPARED,
        COMMITTED,
        ROLLED_BACK
    }

    /** One branch in one database. */
    static final class Known {
        final BranchId id;
        final SimDatabase database;
        Fate fate = Fate.WORKING;
        long preparedNs;

        /** Whether it had ended before its database was restored to an older copy. The group takes it for finished. */
        boolean setBack;

        /** Whether the group was told that it is undone, so that locks pass on. */
        boolean reportedUndone;

        /** Whether its YES was handed to a sender. Only for processes that joined the transaction. */
        boolean promised;

        /** Whether a person has ended it. */
        boolean endedByHand;

        Known(BranchId id, SimDatabase database) {
            this.id = id;
            this.database = database;
        }

        /** Whether it belongs to a process that joined the transaction. */
        boolean isJoined() {
            return id.number() >= JOINED_NUMBERS;
        }
    }

    /** A transaction, with its branches in the order of their first writes. */
    static final class Transaction {
        final Gtrid gtrid;
        final Map<BranchId, Known> branches = new LinkedHashMap<>();

        /** Whether a person or a restored backup has interfered; then nobody can guarantee that it is whole. */
        boolean disturbed;

        /** Branches whose changes it read under a lock, while these could still be undone. */
        final Set<Known> seen = new LinkedHashSet<>();

        /** The database that decided it by its own commit; null if none has. */
        @Nullable
        SimDatabase decidedIn;

        /** When its decision became durable in the log. */
        long decidedNs;

        /** Whether DECIDE(COMMIT) was handed to a sender. */
        boolean commitSent;

        Transaction(Gtrid gtrid) {
            this.gtrid = gtrid;
        }

        /** Whether the branch's process has given up control, so that only the log determines how the branch ends. */
        boolean isHandedOver(Known branch) {
            return branch.isJoined() ? branch.promised : commitSent;
        }

        boolean has(Fate fate) {
            for (Known one : branches.values()) {
                if (one.fate == fate) {
                    return true;
                }
            }
            return false;
        }
    }

    private final Map<Gtrid, Transaction> transactions = new LinkedHashMap<>();
    private final Map<SimDatabase, List<Transaction>> byDatabase = new HashMap<>();

    Transaction of(Gtrid gtrid) {
        return transactions.computeIfAbsent(gtrid, Transaction::new);
    }

    Known of(SimDatabase database, BranchId id) {
        Transaction transaction = of(id.gtrid());
        Known known = transaction.branches.get(id);
        if (known == null) {
            known = new Known(id, database);
            transaction.branches.put(id, known);
            byDatabase.computeIfAbsent(database, of -> new ArrayList<>()).add(transaction);
        }
        return known;
    }

    Iterable<Transaction> all() {
        return transactions.values();
    }

    List<Transaction> in(SimDatabase database) {
        return byDatabase.getOrDefault(database, List.of());
    }
}
