package io.nemcon.core.ledger;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Outcome;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The own locks of transactions that a database may commit without asking the group. Such a lock passes on when its
 * transaction is over for certain, and all that was written under it can be seen:
 *
 * <ul>
 *   <li>its owner reports that every branch is committed, or that nothing was;
 *   <li>or every database in which the session decides was asked by a write, and none has committed it;
 *   <li>or one has, and since then no resource has a branch of it prepared any more.
 * </ul>
 *
 * <p>So a transaction that lost its lock can't commit, and the commit needs no message to the group. The price is that
 * after a crash a lock may wait for a database.
 *
 * <p>The ledger does not know which transactions rely on a lock of a session. If a database that can't prepare is to
 * commit under such a lock, the owner announces that first, and the lock is then kept by the same rules.
 *
 * <p>Not chosen: to check the lock in the database's own decision, for the databases do not know the locks; an
 * announcement for the transaction's own locks too, which costs as much as a decision by the group; a second claim of
 * the transaction on its session's locks, which would need more permits of a semaphore and would change the leader of
 * an election.
 */
record KeptLocks(Ledger ledger) {

    /** Called before an aborted transaction loses its locks. */
    void beforeLoss(Gtrid gtrid) {
        Session owner = ledger.ownerOf(gtrid);
        if (owner != null && owner.keepsLocks) {
            keepIfInDoubt(owner, gtrid);
        }
    }

    /** Called before all transactions of the session below this sequence lose their locks. */
    void beforeLossBelow(Session owner, long sequence) {
        for (long one : ledger.locks.sequencesBelow(owner.id, sequence)) {
            keepIfInDoubt(owner, new Gtrid(ledger.requireGroup(), ledger.incarnation, owner.id, one));
        }
    }

    /** Whether this announcement says that a last resource may commit its transaction. */
    boolean isOfLastResource(Announcements.@Nullable Announced announced) {
        return announced != null
                && announced.branches().isEmpty()
                && ledger.version >= LedgerVersions.WITH_ANNOUNCED_LOCKS
                && ledger.joins.of(announced.gtrid()).isEmpty();
    }

    /** Called when a transaction with such an announcement is aborted. Its locks stay until that is final. */
    void abortedAfterAnnouncement(Gtrid gtrid) {
        if (DeciderRunner.lastWord(ledger, gtrid) == Outcome.PENDING) {
            new DeciderRunner(ledger, gtrid.session(), null).askForLocks(gtrid);
        } else {
            ledger.abortedForGood(gtrid);
            over(gtrid);
        }
    }

    private void keepIfInDoubt(Session owner, Gtrid gtrid) {
        Outcome word = DeciderRunner.lastWord(ledger, gtrid);
        boolean inDoubt = word == Outcome.PENDING || word == Outcome.COMMITTED;
        if (!inDoubt || ledger.locks.isKeptFor(gtrid) || !ledger.locks.keepOwn(gtrid)) {
            return;
        }
        if (word == Outcome.PENDING) {
            new DeciderRunner(ledger, gtrid.session(), null).askForLocks(gtrid);
        } else {
            search(owner, gtrid);
        }
    }

    /**
     * Takes the notification that the transaction was committed by a database.
     *
     * @param over whether every branch is known to be committed
     * @param left whether branches are known that are not
     */
    void committed(Session owner, Gtrid gtrid, boolean over, boolean left) {
        if (!owner.keepsLocks) {
            return;
        }
        if (isOfLastResource(ledger.announcements.find(gtrid))) {
            ledger.announcements.remove(gtrid);
        }
        boolean recorded = ledger.transactions.find(gtrid) != null;
        if (recorded || over) {
            ledger.locks.committed(gtrid, List.of(), !recorded, ledger.newId(), ledger.timeMs);
        } else if (ledger.locks.isKeptFor(gtrid) || left && ledger.locks.keepOwn(gtrid)) {
            search(owner, gtrid);
        }
    }

    /** Frees the locks that were kept: no more of the transaction can change what the next holder reads. */
    void over(Gtrid gtrid) {
        ledger.locks.retired(gtrid, ledger.newId(), ledger.timeMs);
    }

    private void search(Session owner, Gtrid gtrid) {
        Set<ResourceName> silent = whereBranchesMayBe(owner);
        if (silent.isEmpty()) {
            over(gtrid);
            return;
        }
        Searches.Search search = new Searches.Search(ledger.newId(), gtrid, ledger.timeMs);
        search.silent.addAll(silent);
        ledger.searches.add(search);
        ledger.wantAgentsOf(ledger.resources.named(silent));
    }

    private Set<ResourceName> whereBranchesMayBe(Session owner) {
        Set<ResourceName> places = new TreeSet<>(owner.participants);
        places.removeIf(resource -> ledger.resources.find(resource) == null);
        return places;
    }

    /** Takes the answer of a resource that has no branch of these transactions prepared. */
    void lookedThrough(ResourceName resource, List<Gtrid> gtrids) {
        for (Gtrid gtrid : gtrids) {
            if (ledger.searches.answered(gtrid, resource)) {
                over(gtrid);
            }
        }
    }
}
