package io.nemcon.core.ledger;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Carries out a session's requests about locks. */
final class LockRunner {

    private final Ledger ledger;
    private final SessionId sender;
    private final long number;
    private final @Nullable Session alive;

    /** @param alive the sender, or null if it has ended or was never there */
    LockRunner(Ledger ledger, RequestHeader header, @Nullable Session alive) {
        this.ledger = ledger;
        this.sender = header.session();
        this.number = header.number();
        this.alive = alive;
    }

    Result run(LockCommand command) {
        return switch (command) {
            case LockCommand.Acquire acquire -> acquire(acquire);
            case LockCommand.AcquireJoined joined -> acquireJoined(joined);
            case LockCommand.Release release -> release(release);
            case LockCommand.Reserve reserve -> reserve(reserve);
            case LockCommand.Announce announce -> announce(announce);
            case LockCommand.AskBack ask -> askBack(ask);
        };
    }

    private Result acquire(LockCommand.Acquire command) {
        if (alive == null) {
            return new Result.SessionEnded(sender);
        }
        String refusal = refusalOf(command);
        if (!refusal.isEmpty()) {
            return new Result.Refused(refusal);
        }
        LedgerClaim claim = new LedgerClaim(sender, number, command, ledger.newId(), ledger.timeMs);
        if (command.sequence() > 0) {
            Gtrid gtrid = new Gtrid(ledger.requireGroup(), ledger.incarnation, sender, command.sequence());
            Outcome outcome = ledger.outcome(gtrid);
            if (outcome != Outcome.PENDING) {
                return new Result.Decided(outcome, ledger.reason(gtrid));
            }
            return claimBeside(ledger.locks.ofJoined(gtrid), gtrid, claim, command.waits());
        }
        return claim(claim, command.waits());
    }

    private Result acquireJoined(LockCommand.AcquireJoined command) {
        if (alive == null) {
            return new Result.SessionEnded(sender);
        }
        Gtrid gtrid = command.gtrid();
        Outcome outcome = ledger.outcome(gtrid);
        if (outcome != Outcome.PENDING) {
            return new Result.Decided(outcome, ledger.reason(gtrid));
        }
        if (!ledger.joins.of(gtrid).contains(sender)) {
            return new Result.Refused("tx " + gtrid + " was not joined by " + sender);
        }
        String refusal = refusalOf(command.acquire());
        if (!refusal.isEmpty()) {
            return new Result.Refused(refusal);
        }
        LedgerClaim claim = new LedgerClaim(sender, number, command.acquire(), gtrid, ledger.newId(), ledger.timeMs);
        return claimBeside(
                ledger.locks.ofTransaction(gtrid),
                gtrid,
                claim,
                command.acquire().waits());
    }

    /** Makes a claim of a transaction, unless it would wait for one of these other claims of that transaction. */
    private Result claimBeside(List<LedgerClaim> others, Gtrid gtrid, LedgerClaim claim, boolean waits) {
        Result refusal = others.isEmpty() ? null : new SelfWait(ledger, gtrid, claim).refusal(others, waits);
        return refusal == null ? claim(claim, waits) : refusal;
    }

    private Result claim(LedgerClaim claim, boolean waits) {
        LockTable locks = ledger.locks;
        if (locks.isFree(claim)) {
            locks.grant(claim, ledger.newId(), ledger.timeMs);
            return new Result.LockGranted(claim.token);
        }
        if (!waits) {
            return new Result.LockTaken();
        }
        locks.enqueue(claim);
        String cycle = Deadlock.closedBy(locks, claim).circle();
        if (cycle != null) {
            locks.drop(List.of(claim), ledger.newId(), ledger.timeMs);
            return new Result.LockDeadlock(cycle);
        }
        return new Result.LockQueued();
    }

    private String refusalOf(LockCommand.Acquire command) {
        if (number == RequestHeader.IDEMPOTENT) {
            return "a claim on locks needs a request number, or a late copy of it would take them again";
        }
        if (ledger.locks.size() >= Limits.CLAIMS_MAX) {
            return "limit claimsMax of " + Limits.CLAIMS_MAX + " reached: as many locks are held or waited for";
        }
        for (LockWant want : command.wants()) {
            Lock lock = ledger.locks.find(want.lock());
            if (lock != null && lock.capacity != want.capacity()) {
                return "lock " + want.lock() + " is in use as " + kind(lock.capacity) + ", not as "
                        + kind(want.capacity());
            }
            if (lock != null && command.waits() && lock.waiting() >= Limits.WAITERS_PER_LOCK_MAX) {
                return "limit waitersPerLockMax of " + Limits.WAITERS_PER_LOCK_MAX + " reached for lock " + want.lock();
            }
        }
        return "";
    }

    private static String kind(int capacity) {
        return capacity == LockWant.WHOLE ? "a lock for one or for sharing" : "a semaphore of " + capacity + " permits";
    }

    /**
     * Gives claims up. A request of a released claim may still be on its way: it is answered as a repeat from now on.
     */
    private Result release(LockCommand.Release command) {
        if (alive == null) {
            return new Result.Done(); // its end gave them up
        }
        List<LedgerClaim> claims = new ArrayList<>();
        for (long released : command.claims()) {
            LedgerClaim claim = ledger.locks.find(sender, released);
            if (claim != null) {
                claims.add(claim);
            } else {
                alive.keepReleased(released);
            }
        }
        ledger.locks.drop(claims, ledger.newId(), ledger.timeMs);
        return new Result.Done();
    }

    private Result reserve(LockCommand.Reserve command) {
        if (alive == null) {
            return new Result.SessionEnded(sender);
        }
        LedgerClaim claim = ledger.locks.find(sender, command.claim());
        if (claim == null || claim.token == 0 || claim.lost) {
            return new Result.NotApplicable();
        }
        claim.minimumUntilMs = claim.grantedMs + command.minimumMs();
        return new Result.Done();
    }

    /**
     * Keeps locks for announced branches. The outcome is looked up first: a copy that comes after the decision changes
     * nothing.
     */
    private Result announce(LockCommand.Announce command) {
        Gtrid gtrid = command.gtrid();
        Outcome outcome = ledger.outcome(gtrid);
        if (outcome != Outcome.PENDING) {
            return new Result.Decided(outcome, ledger.reason(gtrid));
        }
        boolean owns = gtrid.session().equals(sender);
        if (!owns && !ledger.joins.of(gtrid).contains(sender)) {
            return new Result.Refused("tx " + gtrid + " was neither begun nor joined by " + sender);
        }
        if (owns && !ledger.locks.areHeld(command.tokens())) {
            return new Result.NotApplicable();
        }
        String refusal = refusalOf(command);
        if (!refusal.isEmpty()) {
            return new Result.Refused(refusal);
        }
        if (owns) {
            ledger.locks.announced(gtrid, command.tokens());
        } else {
            ledger.locks.announcedByJoined(gtrid);
        }
        ledger.locks.keepOfJoined(gtrid);
        ledger.announcements.add(ledger.newId(), gtrid, command.branches());
        return new Result.Done();
    }

    private String refusalOf(LockCommand.Announce command) {
        boolean ofLastResource = command.branches().isEmpty() && ledger.version >= LedgerVersions.WITH_ANNOUNCED_LOCKS;
        if (ofLastResource && (alive == null || !alive.keepsLocks)) {
            return "tx " + command.gtrid() + ": " + sender + " has not named the resources that its locks wait for";
        }
        if (ledger.announcements.countWith(command.gtrid(), command.branches()) > CommandCodec.BRANCHES_MAX) {
            return "tx " + command.gtrid() + ": limit branchesMax of " + CommandCodec.BRANCHES_MAX + " exceeded";
        }
        // each of these may become an unfinished abort, and no limit may refuse that
        if (ledger.transactions.size() + ledger.announcements.size() >= Limits.UNFINISHED_TRANSACTIONS_MAX) {
            return "limit unfinishedTransactionsMax of " + Limits.UNFINISHED_TRANSACTIONS_MAX
                    + " reached: agents are not finishing branches";
        }
        return "";
    }

    private Result askBack(LockCommand.AskBack command) {
        Lock lock = ledger.locks.find(command.lock());
        List<Effect.LockAskedBack.Holder> holders = lock == null
                ? List.of()
                : lock.holders().stream()
                        .filter(holder -> !holder.lost)
                        .map(holder -> new Effect.LockAskedBack.Holder(holder.session, holder.number))
                        .toList();
        if (holders.isEmpty()) {
            return new Result.NotApplicable();
        }
        ledger.emit(new Effect.LockAskedBack(command.lock(), holders));
        return new Result.Done();
    }
}
