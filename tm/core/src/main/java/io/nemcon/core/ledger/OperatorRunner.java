package io.nemcon.core.ledger;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Answer.Closing;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.LockAnswer.LockInfo;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Removal;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.Witness;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Carries out operators' commands that {@link OperatorRules} has accepted. */
final class OperatorRunner {

    private final Ledger ledger;
    private final Command.FromOperator command;

    private String affected = "";

    OperatorRunner(Ledger ledger, Command.FromOperator command) {
        this.ledger = ledger;
        this.command = command;
    }

    Result run() {
        String refusal = new OperatorRules(ledger, command).refusal();
        if (!refusal.isEmpty()) {
            return new Result.Refused(refusal);
        }
        return switch (command.body()) {
            case OperatorCommand.Resolve resolve -> resolve(resolve);
            case OperatorCommand.ReleaseLock release -> releaseLock(release);
            case OperatorCommand.CloseIncident close -> closeIncident(close);
            case OperatorCommand.DeclareRestore declare -> declareRestore(declare);
            case OperatorCommand.BindResource bind -> bindResource(bind);
            case OperatorCommand.ChooseOnLoss choice -> chooseOnLoss(choice);
            case OperatorCommand.RemoveResource remove -> removeResource(remove);
            case OperatorCommand.RemoveInstance remove -> removeInstance(remove);
            case OperatorCommand.Note _ -> new Result.Done(); // keeps nothing: the audit has every command
        };
    }

    /** See {@link Audit.Said#affected}. Call it after {@link #run}. */
    String affected() {
        return ledger.version >= LedgerVersions.WITH_FORMER_HOLDERS ? affected : "";
    }

    private Result resolve(OperatorCommand.Resolve resolve) {
        Gtrid gtrid = resolve.gtrid();
        if (new HeldBranches(ledger).awaitsOperator(gtrid)) {
            decideAgain(gtrid, resolve.decision());
        } else if (ledger.resolutions.find(gtrid) == null) {
            decide(gtrid, resolve.decision());
        }
        return new Result.Decided(
                resolve.decision() == Decision.COMMIT ? Outcome.COMMITTED : Outcome.ABORTED, Reason.OPERATOR);
    }

    private void decide(Gtrid gtrid, Decision decision) {
        List<DecidedBranch> branches = List.of();
        Session owner = ledger.ownerOf(gtrid);
        if (ledger.settlements.find(gtrid) != null) {
            new DeciderRunner(ledger, gtrid.session(), null).resolved(gtrid, decision);
        } else if (owner != null && owner.alive()) {
            owner.aborted.add(
                    gtrid.sequence()); // the rules accept only an abort for a pending transaction of a living session
            ledger.abort(gtrid, Reason.OPERATOR);
        } else {
            branches = OperatorRules.reportedBranches(ledger, gtrid);
            ledger.transactions.add(new Transactions.Transaction(
                    ledger.newId(),
                    gtrid,
                    decision,
                    Reason.OPERATOR,
                    ledger.timeMs,
                    branches.size(),
                    branches,
                    List.of()));
            if (owner != null) {
                owner.unfinished++;
            }
        }
        record(gtrid, decision, branches);
    }

    /**
     * Decides a committed transaction that is held after a restore. Its held branches become unfinished again. After a
     * rollback no commit marker is kept, because a restored database gives out their numbers again.
     */
    private void decideAgain(Gtrid gtrid, Decision decision) {
        Transactions.Transaction before = ledger.transactions.find(gtrid);
        Map<BranchId, DecidedBranch> byId = new LinkedHashMap<>();
        for (DecidedBranch branch : before == null ? List.<DecidedBranch>of() : before.branches) {
            Witness marker = decision == Decision.COMMIT ? branch.witness() : Witness.NONE;
            byId.put(branch.id(gtrid), new DecidedBranch(branch.resource(), branch.number(), marker));
        }
        OperatorRules.reportedBranches(ledger, gtrid).forEach(branch -> byId.putIfAbsent(branch.id(gtrid), branch));
        List<DecidedBranch> branches =
                byId.values().stream().limit(CommandCodec.BRANCHES_MAX).toList();
        ledger.transactions.add(new Transactions.Transaction(
                before == null ? ledger.newId() : before.place,
                gtrid,
                decision,
                Reason.OPERATOR,
                ledger.timeMs,
                branches.size(),
                branches,
                List.of()));
        Session owner = ledger.ownerOf(gtrid);
        if (owner != null && before == null) {
            owner.unfinished++;
        }
        if (decision == Decision.ABORT) {
            ledger.abortedForGood(gtrid);
            ledger.searches.drop(gtrid); // its locks pass on when the branches are finished
        }
        record(gtrid, decision, branches);
    }

    private void record(Gtrid gtrid, Decision decision, List<DecidedBranch> branches) {
        ledger.resolutions.add(
                new Resolutions.Resolved(gtrid, decision, command.who(), command.why(), ledger.timeMs, ledger.index));
        ledger.emit(new Effect.TransactionResolved(gtrid, decision, command.who(), command.why(), branches));
        wantAgentsOf(branches);
    }

    private void wantAgentsOf(List<DecidedBranch> branches) {
        List<Resources.Resource> resources = new ArrayList<>();
        for (DecidedBranch branch : branches) {
            Resources.Resource resource = ledger.resources.find(branch.resource());
            if (resource != null && !resources.contains(resource)) {
                resources.add(resource);
            }
        }
        ledger.wantAgentsOf(resources);
    }

    /**
     * Takes the lock away. The next holder gets a higher token, so the session that had it can't commit under it any
     * more. If other sessions have joined transactions that may rely on it, their work may be seen before the decision:
     * the lock is kept until then.
     */
    private Result releaseLock(OperatorCommand.ReleaseLock release) {
        Lock lock = ledger.locks.find(release.lock());
        if (lock == null) {
            return new Result.NotApplicable();
        }
        List<LedgerClaim> holders = lock.holders().stream()
                .filter(holder -> holder.token <= release.token())
                .toList();
        affected = holders.stream()
                .limit(LockInfo.CLAIMS_SHOWN_MAX)
                .map(holder -> ledger.nameOf(holder.session) + " (" + holder.session + ")")
                .collect(Collectors.joining(", "));
        List<LedgerClaim> dropped = new ArrayList<>();
        for (LedgerClaim holder : holders) {
            if (holder.joined != null) {
                ledger.locks.keepForJoined(holder, List.of(holder.joined)); // the decision has to find it lost
            } else if (ledger.version >= LedgerVersions.WITH_LOCKS_KEPT_FOR_JOINED) {
                ledger.locks.keepForJoined(holder, ledger.joins.begunBy(holder.session));
            }
            holder.reservedUntilMs = 0;
            holder.minimumUntilMs = 0;
            ledger.emit(new Effect.LockForced(lock.name, holder.session, holder.number, command.who(), command.why()));
            if (!abortsWhatADatabaseMayDecide(holder)) {
                dropped.add(holder);
            }
        }
        ledger.locks.drop(dropped, ledger.newId(), ledger.timeMs);
        return new Result.Done();
    }

    /**
     * Aborts the holder, and with it takes away its locks, if it is a transaction that a database may decide: that does
     * not ask the group whether it still has its lock.
     */
    private boolean abortsWhatADatabaseMayDecide(LedgerClaim holder) {
        Session owner = ledger.sessions.find(holder.session);
        if (owner == null || !owner.keepsLocks || holder.sequence == 0) {
            return false;
        }
        Gtrid gtrid = new Gtrid(ledger.requireGroup(), ledger.incarnation, holder.session, holder.sequence);
        if (ledger.outcome(gtrid) != Outcome.PENDING) {
            return false;
        }
        owner.aborted.add(holder.sequence);
        ledger.abort(gtrid, Reason.LOCK_LOST);
        return true;
    }

    private Result closeIncident(OperatorCommand.CloseIncident close) {
        IncidentInfo settled =
                ledger.closeIncident(close.incident(), new Closing(command.who(), command.why(), ledger.timeMs));
        if (settled != null && settled.suspends()) {
            new Losses(ledger).acceptAsItIs(settled.resource());
            new HeldBranches(ledger).closed(settled);
        }
        BranchId branch = settled == null ? null : BranchId.parse(settled.branch());
        if (branch != null) {
            ledger.finish(branch);
        }
        return new Result.Done();
    }

    private Result declareRestore(OperatorCommand.DeclareRestore declare) {
        new HeldBranches(ledger).declare(declare, new Closing(command.who(), command.why(), ledger.timeMs));
        return new Result.Done();
    }

    private Result bindResource(OperatorCommand.BindResource bind) {
        new PrimaryRules(ledger).bind(bind);
        return new Result.Done();
    }

    private Result chooseOnLoss(OperatorCommand.ChooseOnLoss choice) {
        new Losses(ledger).choose(choice);
        return new Result.Done();
    }

    private Result removeResource(OperatorCommand.RemoveResource remove) {
        new ResourceRemoval(ledger, remove).run(command.who(), command.why());
        return new Result.Done();
    }

    private Result removeInstance(OperatorCommand.RemoveInstance remove) {
        ServiceTable.Member member = ledger.registry.find(remove.instance());
        if (member != null && member.registeredMs == remove.registeredMs()) {
            RegistryRunner.remove(ledger, member, Removal.DEREGISTERED);
        }
        return new Result.Done();
    }
}
