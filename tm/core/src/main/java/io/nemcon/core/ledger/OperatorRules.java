package io.nemcon.core.ledger;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Answer.Closing;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Witness;
import java.util.ArrayList;
import java.util.List;

/**
 * Says why the ledger would refuse an operator's command; empty if it would carry it out, or has done exactly that
 * before. Changes nothing.
 *
 * <pre>
 * outcome      commit                                      rollback
 * COMMITTED    refused                                     refused
 * ABORTED      refused                                     refused
 * PENDING      refused: its owner alone knows the branches taken
 * FORGOTTEN    taken where an agent reported a branch      taken where an agent reported a branch
 * being asked  taken                                       taken
 * not known    refused: nothing waits for it               refused
 * </pre>
 *
 * <p>A committed transaction that is held after a restore follows the rules of {@link HeldBranches}.
 *
 * <p>A forgotten transaction is decided only if an agent has reported a branch of it, so a mistyped id is refused. An
 * incident is closed by a person, not by an agent: that its cause is gone says nothing about the data.
 *
 * <p>The table's last two rows are for transactions that a database may have committed by its own decision: the
 * databases are being asked, or nobody had a reason to ask them.
 */
record OperatorRules(Ledger ledger, Command.FromOperator command) {

    String refusal() {
        return switch (command.body()) {
            case OperatorCommand.Resolve resolve -> resolve(resolve);
            case OperatorCommand.CloseIncident close -> closeIncident(close);
            case OperatorCommand.DeclareRestore declare -> new HeldBranches(ledger).refusalOf(declare);
            case OperatorCommand.BindResource bind -> new PrimaryRules(ledger).refusalOf(bind);
            case OperatorCommand.ChooseOnLoss choice -> new Losses(ledger).refusalOf(choice);
            case OperatorCommand.ReleaseLock release -> releaseLock(release);
            case OperatorCommand.RemoveResource remove -> new ResourceRemoval(ledger, remove).refusal();
            case OperatorCommand.RemoveInstance _, OperatorCommand.Note _ -> "";
        };
    }

    private String resolve(OperatorCommand.Resolve resolve) {
        Gtrid gtrid = resolve.gtrid();
        if (!gtrid.group().equals(ledger.group)) {
            return "tx " + gtrid + " belongs to group " + gtrid.group() + ", this is group " + ledger.group
                    + ": only its own group can decide it";
        }
        HeldBranches held = new HeldBranches(ledger);
        if (held.awaitsOperator(gtrid)) {
            return held.refusalOfResolve(resolve);
        }
        Resolutions.Resolved earlier = ledger.resolutions.find(gtrid);
        if (earlier != null) {
            return isSame(earlier, resolve.decision())
                    ? ""
                    : "tx " + gtrid + " was decided " + earlier.decision() + " by operator " + earlier.who()
                            + ", and a decision never changes";
        }
        if (ledger.resolutions.size() >= Limits.RESOLUTIONS_MAX) {
            return "limit resolutionsMax of " + Limits.RESOLUTIONS_MAX + " reached";
        }
        if (ledger.settlements.find(gtrid) != null) {
            return ""; // a database is being asked, and may be gone for good
        }
        Outcome outcome = ledger.outcome(gtrid);
        if (outcome == Outcome.ABORTED && DeciderRunner.lastWord(ledger, gtrid) == Outcome.PENDING) {
            return "the group does not know the outcome of tx " + gtrid
                    + ": a database may have committed it by its own decision ('nemcon tx show' names it). No branch"
                    + " waits for a decision; if one is found prepared, agents ask that database";
        }
        return switch (outcome) {
            case COMMITTED, ABORTED -> {
                Reason reason = ledger.reason(gtrid);
                yield "tx " + gtrid + " is decided: " + outcome + (reason == Reason.NONE ? "" : " (" + reason + ")")
                        + ", and a decision never changes; agents carry it out wherever a branch is left";
            }
            case PENDING ->
                resolve.decision() == Decision.ABORT
                        ? ""
                        : "tx " + gtrid + " is undecided and its session " + gtrid.session()
                                + " is alive: only that session knows the branches and can commit; you can roll it"
                                + " back";
            case FORGOTTEN -> refusalOfForgotten(gtrid);
        };
    }

    private boolean isSame(Resolutions.Resolved earlier, Decision decision) {
        return earlier.decision() == decision
                && earlier.who().equals(command.who())
                && earlier.why().equals(command.why());
    }

    private String refusalOfForgotten(Gtrid gtrid) {
        if (gtrid.incarnation() == ledger.incarnation
                && gtrid.session().index() / Ledger.IDS_PER_ENTRY >= ledger.index) {
            return "tx " + gtrid + " names session " + gtrid.session()
                    + ", which is not opened yet: the log is at entry " + ledger.index;
        }
        List<DecidedBranch> branches = reportedBranches(ledger, gtrid);
        if (branches.isEmpty()) {
            return "tx " + gtrid
                    + " is forgotten, and no open incident names a branch of it, so there may be nothing to decide."
                    + " Agents report each prepared branch, and again about ten minutes after its incident was closed";
        }
        if (branches.size() > CommandCodec.BRANCHES_MAX) {
            return "tx " + gtrid + ": limit branchesMax of " + CommandCodec.BRANCHES_MAX + " exceeded";
        }
        if (ledger.transactions.size() >= Limits.UNFINISHED_TRANSACTIONS_MAX) {
            return "limit unfinishedTransactionsMax of " + Limits.UNFINISHED_TRANSACTIONS_MAX
                    + " reached: agents are not finishing branches";
        }
        return "";
    }

    /** Returns the branches of a forgotten or held transaction that agents found prepared. */
    static List<DecidedBranch> reportedBranches(Ledger ledger, Gtrid gtrid) {
        List<DecidedBranch> branches = new ArrayList<>();
        for (IncidentInfo incident : ledger.incidents.openAbout(gtrid)) {
            BranchId branch = BranchId.parse(incident.branch());
            boolean prepared = incident.kind() == IncidentKind.FORGOTTEN_BRANCH;
            if (prepared
                    && branch != null
                    && branch.resourceHash() == incident.resource().hash()) {
                branches.add(new DecidedBranch(incident.resource(), branch.number(), Witness.NONE));
            }
        }
        return branches;
    }

    private String closeIncident(OperatorCommand.CloseIncident close) {
        IncidentInfo incident = ledger.incidents.find(close.incident());
        if (incident == null) {
            return "incident " + close.incident()
                    + " does not exist: it never did, or it was closed long ago (the newest "
                    + Limits.INCIDENTS_CLOSED_MAX + " closed ones are kept)";
        }
        Closing closing = incident.closing();
        if (closing == null) {
            return new HeldBranches(ledger).refusalOfClose(incident);
        }
        if (isSame(closing)) {
            return "";
        }
        return "incident " + close.incident() + " was closed before, by " + closing.who() + ": " + closing.why();
    }

    private String releaseLock(OperatorCommand.ReleaseLock release) {
        Lock lock = ledger.locks.find(release.lock());
        if (lock == null || lock.holders().isEmpty()) {
            return "nobody holds lock " + release.lock();
        }
        if (lock.holders().get(0).token > release.token()) {
            return ""; // a repeat: it was taken away before, and the next holder has it
        }
        if (lock.holders().stream().allMatch(holder -> holder.lost && !holder.committing.isEmpty())) {
            return "lock " + release.lock() + " is kept for "
                    + lock.holders().get(0).committing.size()
                    + " unfinished transactions, the first "
                    + lock.holders().get(0).committing.get(0)
                    + ": the next holder would read rows that still change. Agents finish them, see 'nemcon tx show';"
                    + " 'nemcon tx resolve' rolls back one that is not decided";
        }
        return "";
    }

    private boolean isSame(Closing closing) {
        return closing.who().equals(command.who()) && closing.why().equals(command.why());
    }
}
