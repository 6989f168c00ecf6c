package io.nemcon.core.ledger;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.DecidedBranch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Branches of undecided transactions whose work others see before the decision, where locks are relied on or may be. If
 * such a transaction is aborted, by whomever, these branches are left to be undone, and its locks are kept until they
 * are. An announcement without branches is that of a last resource: see {@link KeptLocks}.
 */
final class Announcements {

    /** Key of a transaction, in the order of owners and their sequences. */
    private record Key(long owner, long sequence) implements Comparable<Key> {

        static Key of(Gtrid gtrid) {
            return new Key(gtrid.session().index(), gtrid.sequence());
        }

        @Override
        public int compareTo(Key other) {
            int byOwner = Long.compare(owner, other.owner);
            return byOwner == 0 ? Long.compare(sequence, other.sequence) : byOwner;
        }
    }

    /**
     * The announced branches of one transaction.
     *
     * @param place id of the first announcement: the transaction's place among unfinished ones, should it be aborted
     * @param branches those that are not reported undone
     */
    record Announced(long place, Gtrid gtrid, List<DecidedBranch> branches) {

        /**
         * Returns all branches that an abort leaves to be undone or rolled back. If they are more than a decision may
         * name, only those to be undone: agents find the others prepared.
         */
        List<DecidedBranch> with(List<DecidedBranch> prepared) {
            List<DecidedBranch> all = new ArrayList<>(branches);
            for (DecidedBranch one : prepared) {
                if (branches.stream().noneMatch(announced -> isSame(announced, one))) {
                    all.add(one);
                }
            }
            return all.size() > CommandCodec.BRANCHES_MAX ? branches : all;
        }
    }

    private final TreeMap<Key, Announced> all = new TreeMap<>();

    private static boolean isSame(DecidedBranch one, DecidedBranch other) {
        return one.number() == other.number() && one.resource().equals(other.resource());
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    int size() {
        return all.size();
    }

    Collection<Announced> all() {
        return all.values();
    }

    /** Returns how many branches the transaction would have announced with these. */
    int countWith(Gtrid gtrid, List<DecidedBranch> more) {
        Announced there = all.get(Key.of(gtrid));
        return there == null ? more.size() : there.with(more).size();
    }

    void add(long place, Gtrid gtrid, List<DecidedBranch> branches) {
        Announced there = all.computeIfAbsent(Key.of(gtrid), key -> new Announced(place, gtrid, new ArrayList<>()));
        for (DecidedBranch one : branches) {
            if (there.branches.stream().noneMatch(known -> isSame(known, one))) {
                there.branches.add(one);
            }
        }
    }

    /** Whether any branch of the transaction was announced. */
    boolean has(Gtrid gtrid) {
        return !all.isEmpty() && all.containsKey(Key.of(gtrid));
    }

    /** Returns the announcement of a transaction; null if it has none. */
    @Nullable
    Announced find(Gtrid gtrid) {
        return all.isEmpty() ? null : all.get(Key.of(gtrid));
    }

    /** Removes the branches of a transaction that is decided; null if it has none. */
    @Nullable
    Announced remove(Gtrid gtrid) {
        return all.isEmpty() ? null : all.remove(Key.of(gtrid));
    }

    /** Removes those of all transactions of this session below that sequence, in the order of sequences. */
    List<Announced> removeBelow(SessionId owner, long sequence) {
        Collection<Announced> below = all.subMap(new Key(owner.index(), 0), new Key(owner.index(), sequence))
                .values();
        List<Announced> removed = List.copyOf(below);
        below.clear();
        return removed;
    }

    /** Removes a branch that was undone before the decision. */
    void finished(BranchId branch) {
        Announced there = all.get(Key.of(branch.gtrid()));
        if (there != null && there.gtrid.equals(branch.gtrid())) {
            there.branches.removeIf(one -> one.id(there.gtrid).equals(branch));
        }
    }

    /** Called only if there are any: without announcements the state has the same hash as before they existed. */
    void hashInto(StateHash hash) {
        hash.add(all.size());
        for (Announced one : all.values()) {
            hash.add(one.place).add(one.gtrid.session().index()).add(one.gtrid.sequence());
            hash.add(one.branches.size());
            for (DecidedBranch branch : one.branches) {
                hash.add(branch.resource().value())
                        .add(branch.number())
                        .add(branch.witness().evidence());
            }
        }
    }
}
