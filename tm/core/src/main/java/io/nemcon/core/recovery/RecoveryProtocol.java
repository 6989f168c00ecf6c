package io.nemcon.core.recovery;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Answer.OutcomeOf;
import io.nemcon.core.protocol.Answer.Unfinished;
import io.nemcon.core.protocol.Answer.UnfinishedBranch;
import io.nemcon.core.protocol.AnswerCodec;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.SessionCommand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An agent's recovery of one resource, in rounds, as a state machine: takes answers, returns the next steps. Times are
 * milliseconds of a monotonic clock, passed in. Not thread-safe.
 *
 * <pre>
 * IDLE            -begin->                what is decided and unfinished here?
 * UNFINISHED      -unfinishedAnswered->   what is prepared?
 * LISTING         -preparedListed->       what became of those?
 * OUTCOMES        -outcomesAnswered->     commit and roll back as decided, inquire about old pending ones
 * SETTLING        -settled->              the same for what a database may have committed, once that is known
 * COMMANDING      -commanded (each)->     what is prepared now?
 * LISTING_AGAIN   -preparedListed->       of decided ones no longer prepared: what does the witness say?
 * WITNESS         -witnessAnswered (each)-> reports, IDLE
 * any             -abandon->              IDLE: the resource or the group did not answer; the next round starts over
 * </pre>
 *
 * <p><b>The order makes it safe.</b> The decision is known before the list of prepared branches is read, and that list
 * is read before the witness is believed. The answer to a command is believed only where the resource has no witness,
 * or one that does not know: after a standby took over, it can't tell of branches that were prepared before.
 *
 * <p><b>Branches that the resource ended by itself</b> come by {@code endedByItself} in place of {@code commanded}. One
 * that ended as decided is finished, and the resource may forget it. Any other is an incident, and the resource has to
 * remember it while the group has it as unfinished: only that memory tells it from a lost one.
 *
 * <p><b>Branches in undo mode</b> show their work before the decision. An aborted one has to be rolled back even if it
 * is not listed, because it may still vote: its resource then refuses the vote, and only the witness confirms that.
 *
 * <p><b>A disconnected owner</b> has probably died, but its session lasts for a grace period. Only what is safe beside a
 * living owner is done earlier: decided branches are finished, and the group is asked to settle those that a database may
 * have decided. Everything else waits for the end of the session.
 *
 * <p><b>A branch is lost</b> only if two rounds find no proof of its commit. While this agent was paused, another one
 * may have reported the branch and removed its witness.
 */
public final class RecoveryProtocol {

    private enum Phase {
        IDLE,
        UNFINISHED,
        LISTING,
        OUTCOMES,
        SETTLING,
        COMMANDING,
        LISTING_AGAIN,
        WITNESS
    }

    /** Age of a decision at which a living owner has reported everything that only it can prove. */
    private static final long LOST_AFTER_MS = 30_000;

    /** Age at which a branch of a disconnected owner is taken over. An owner that is alive has finished it by then. */
    private static final long DISCONNECTED_AFTER_MS = 100;

    private final GroupId group;
    private final ResourceName resource;
    private final boolean hasWitness;
    private final RecoverySettings settings;

    private final Ages ages = new Ages();

    private final RoundReports reports;
    private final DoubtfulBranches doubts = new DoubtfulBranches();
    private final ForeignBranch foreign = new ForeignBranch();
    private final ForgottenBranches forgotten = new ForgottenBranches();

    /** Branches that the resource ended by itself, until they are neither listed nor unfinished. */
    private final Map<BranchId, EndedByItself> endedByItself = new LinkedHashMap<>();

    private final StoppedUndos notUndone = new StoppedUndos();

    private Phase phase = Phase.IDLE;
    private long nowMs;
    private Set<SessionId> disconnected = new HashSet<>();
    private Unfinished unfinished = new Unfinished(0, false, List.of());

    /** The unfinished branches by id. */
    private final Map<BranchId, UnfinishedBranch> open = new HashMap<>();

    private List<Listed> listed = List.of();
    private int waitingFor;

    /** Commits that this agent has carried out and the group has not retired yet: their report may have been lost. */
    private final Set<BranchId> acknowledgedCommits = new HashSet<>();

    /** Commits that this agent has carried out in this round: the resource is still the one that confirmed them. */
    private final Set<BranchId> acknowledgedNow = new HashSet<>();

    /** Unfinished branches without proof in an earlier round. */
    private final Set<BranchId> suspects = new HashSet<>();

    /** Prepared branches whose owner has ended. The scan is complete only when none is left. */
    private final Set<BranchId> ownerless = new LinkedHashSet<>();

    /** Prepared branches that wait for a person or another resource: no further round completes the scan. */
    private final Set<BranchId> forOthers = new LinkedHashSet<>();

    /** Commits and rollbacks of this round. */
    private final List<RecoveryStep> commands = new ArrayList<>();

    private int left;

    public RecoveryProtocol(GroupId group, ResourceName resource, boolean hasWitness, RecoverySettings settings) {
        this.group = group;
        this.resource = resource;
        this.hasWitness = hasWitness;
        this.settings = settings;
        this.reports = new RoundReports(resource);
    }

    /** Starts a round. */
    public List<RecoveryStep> begin(long monotonicMs) {
        return begin(monotonicMs, new HashSet<>());
    }

    /**
     * Starts a round.
     *
     * @param disconnectedOwners sessions whose connection to the leader has closed a moment ago
     */
    public List<RecoveryStep> begin(long monotonicMs, Set<SessionId> disconnectedOwners) {
        require(Phase.IDLE);
        disconnected = disconnectedOwners;
        nowMs = monotonicMs;
        listed = List.of();
        ownerless.clear();
        acknowledgedNow.clear();
        forOthers.clear();
        commands.clear();
        reports.beginRound(monotonicMs);
        doubts.beginRound();
        forgotten.beginRound();
        notUndone.beginRound();
        left = 0;
        phase = Phase.UNFINISHED;
        return List.of(new RecoveryStep.QueryUnfinished());
    }

    /** Ends the round early: the resource or the group did not answer. Incidents of this round may not have arrived. */
    public void abandon() {
        phase = Phase.IDLE;
        reports.abandonRound();
        notUndone.abandonRound();
    }

    public List<RecoveryStep> unfinishedAnswered(Unfinished answer) {
        require(Phase.UNFINISHED);
        unfinished = answer;
        open.clear();
        answer.branches().forEach(one -> open.put(one.branch(), one));
        ages.told(answer.branches());
        acknowledgedCommits.retainAll(open.keySet());
        suspects.retainAll(open.keySet());
        phase = Phase.LISTING;
        return List.of(new RecoveryStep.ListPrepared());
    }

    public List<RecoveryStep> preparedListed(List<Listed> prepared) {
        if (phase == Phase.LISTING_AGAIN) {
            listed = prepared;
            reportForgottenOnes();
            return askWitnesses();
        }
        require(Phase.LISTING);
        listed = prepared;
        forgetThoseGone();
        foreign.report(listed, nowMs, group, resource, settings, reports);
        Set<Gtrid> ours = new LinkedHashSet<>();
        for (Listed one : prepared) {
            if (isOurs(one)) {
                ours.add(one.known().gtrid());
            }
        }
        if (ours.isEmpty()) {
            return settleDoubts();
        }
        phase = Phase.OUTCOMES;
        return List.of(new RecoveryStep.QueryOutcomes(List.copyOf(ours)));
    }

    private void reportForgottenOnes() {
        for (Listed one : forgotten.stillIn(branchesListed())) {
            forOthers.add(one.known());
            reports.incident(IncidentKind.FORGOTTEN_BRANCH, one.known().toString(), Evidence.forgotten(one));
        }
    }

    public List<RecoveryStep> outcomesAnswered(List<OutcomeOf> outcomes) {
        require(Phase.OUTCOMES);
        Map<Gtrid, OutcomeOf> byGtrid = new LinkedHashMap<>();
        outcomes.forEach(outcome -> byGtrid.put(outcome.gtrid(), outcome));
        Set<Gtrid> inquiries = new LinkedHashSet<>();
        for (Listed one : listed) {
            if (!isOurs(one)) {
                continue;
            }
            OutcomeOf outcome = byGtrid.get(one.known().gtrid());
            if (outcome == null) {
                left++; // not asked this time, or the answer was cut: the next round asks
            } else if (!one.atWork() || !outcome.ownerAlive()) {
                act(one, outcome, inquiries);
            }
        }
        if (!inquiries.isEmpty()) {
            reports.add(new RecoveryStep.Inquire(List.copyOf(inquiries)));
        }
        return settleDoubts();
    }

    private List<RecoveryStep> settleDoubts() {
        List<RecoveryStep> question = doubts.question();
        if (question.isEmpty()) {
            return command();
        }
        phase = Phase.SETTLING;
        return question;
    }

    /** Takes the final outcomes, in the order of the question; PENDING where a database has not answered yet. */
    public List<RecoveryStep> settled(List<Outcome> outcomes) {
        require(Phase.SETTLING);
        commands.addAll(doubts.settled(outcomes));
        doubts.waiting().forEach(one -> becomesAnothers(one.known()));
        return command();
    }

    private List<RecoveryStep> command() {
        Set<BranchId> there = branchesListed();
        for (UnfinishedBranch one : unfinished.branches()) {
            boolean mayVote = one.isToBeUndone() && !there.contains(one.branch());
            if (mayVote && isOurTurn(one)) {
                Listed named = new Listed(one.branch(), one.branch().toString(), 0);
                commands.add(new RecoveryStep.Rollback(named, one.ownerAlive()));
            }
        }
        if (commands.isEmpty()) {
            return forgotten.isEmpty() ? askWitnesses() : listAgain();
        }
        phase = Phase.COMMANDING;
        waitingFor = commands.size();
        List<RecoveryStep> given = List.copyOf(commands);
        commands.clear();
        return given;
    }

    private void act(Listed one, OutcomeOf outcome, Set<Gtrid> inquiries) {
        // the group has no record of a one-phase commit, and what it presumes of one does not count
        Outcome known = one.onePhase() && !open.containsKey(one.known()) ? Outcome.COMMITTED : outcome.outcome();
        boolean early = outcome.ownerAlive() && isTakenOverEarly(one, known);
        boolean ownersTurn = outcome.ownerAlive()
                && !early
                && known != Outcome.PENDING
                && ages.decided(one.known(), one, known, nowMs) < settings.lateAfterMs();
        if (known != Outcome.FORGOTTEN && !outcome.ownerAlive()) {
            ownerless.add(one.known());
        }
        if (endedByItself.containsKey(one.known())) {
            becomesAnothers(one.known());
            return; // the resource would only answer the same again
        }
        switch (known) {
            case COMMITTED, ABORTED -> {
                if (!ownersTurn) {
                    commands.add(
                            known == Outcome.COMMITTED
                                    ? new RecoveryStep.Commit(one, outcome.ownerAlive())
                                    : new RecoveryStep.Rollback(one, outcome.ownerAlive()));
                }
            }
            case PENDING -> {
                long preparedMs = ages.prepared(one.known(), one, nowMs);
                boolean late = !outcome.ownerAlive() || early || preparedMs >= settings.lateAfterMs();
                if (late && one.known().mayBeDecidedElsewhere()) {
                    doubts.add(one, outcome.ownerAlive());
                }
                if (early || preparedMs >= settings.inquireAfterMs()) {
                    inquiries.add(outcome.gtrid());
                }
            }
            case FORGOTTEN -> forgotten.add(one);
        }
    }

    /**
     * Whether this round deals with the branch because its owner is disconnected. Not without a witness: an owner that
     * comes back could not tell what became of its branch. Nor if only the group can decide the transaction: its owner
     * may reconnect, and still commit it.
     */
    private boolean isTakenOverEarly(Listed one, Outcome known) {
        if (!hasWitness || !disconnected.contains(one.known().gtrid().session())) {
            return false;
        }
        boolean databaseMayDecide =
                one.known().mayBeDecidedElsewhere() && !one.decider().equals(DeciderTag.GROUP);
        if (known == Outcome.PENDING && !databaseMayDecide) {
            return false;
        }
        if (ages.prepared(one.known(), one, nowMs) < DISCONNECTED_AFTER_MS) {
            left++;
            return false;
        }
        return true;
    }

    /** Returns the age of this group's oldest prepared branch in the newest list; -1 if there is none. */
    public long oldestPreparedMs() {
        return listed.stream()
                .filter(one -> isOurs(one) && !one.atWork())
                .mapToLong(one -> ages.prepared(one.known(), one, nowMs))
                .max()
                .orElse(-1);
    }

    private Set<BranchId> branchesListed() {
        Set<BranchId> branches = new HashSet<>();
        listed.stream().filter(this::isOurs).forEach(one -> branches.add(one.known()));
        return branches;
    }

    private void forgetThoseGone() {
        Set<BranchId> there = branchesListed();
        ages.retain(there);
        endedByItself.keySet().removeIf(branch -> !there.contains(branch) && !isUnfinished(branch));
    }

    /** Whether the group still has it as unfinished. True also if its list was cut, and may lack the branch. */
    private boolean isUnfinished(BranchId branch) {
        return unfinished.branches().size() >= AnswerCodec.ROWS_MAX || open.containsKey(branch);
    }

    /**
     * Whether a person has closed the branch's incident. A decision to commit names every prepared branch, and nobody
     * else finishes one that ended against it. An agent that comes later, before the resource has forgotten the branch,
     * must not report it again.
     */
    private boolean isSettled(EndedByItself ended) {
        return ended.decision() == Decision.COMMIT
                && !isUnfinished(ended.listed().known());
    }

    private void becomesAnothers(BranchId branch) {
        ownerless.remove(branch);
        forOthers.add(branch);
    }

    /** Takes the end of a command; acknowledged if the resource confirmed it without any error. */
    public List<RecoveryStep> commanded(RecoveryStep command, boolean acknowledged) {
        require(Phase.COMMANDING);
        if (acknowledged && command instanceof RecoveryStep.Commit commit) {
            acknowledgedCommits.add(commit.prepared().known());
            acknowledgedNow.add(commit.prepared().known());
        }
        return nextCommand();
    }

    /** Takes the answer that the resource had ended the branch by itself before, in the resource's words. */
    public List<RecoveryStep> endedByItself(RecoveryStep command, Heuristic how, String message) {
        require(Phase.COMMANDING);
        if (command instanceof RecoveryStep.Commit commit) {
            note(new EndedByItself(commit.prepared(), Decision.COMMIT, how, message));
        } else if (command instanceof RecoveryStep.Rollback rollback) {
            note(new EndedByItself(rollback.prepared(), Decision.ABORT, how, message));
        }
        return nextCommand();
    }

    /**
     * Takes the answer that a person has to settle something in the database, in these words, before the branch can be
     * undone. It is tried again in each round.
     */
    public List<RecoveryStep> notUndone(RecoveryStep.Rollback command, String message) {
        require(Phase.COMMANDING);
        BranchId branch = command.prepared().known();
        notUndone.add(branch);
        becomesAnothers(branch);
        reports.incident(IncidentKind.HEURISTIC_COMMIT, branch.toString(), IncidentInfo.NOT_UNDONE + message);
        return nextCommand();
    }

    private void note(EndedByItself ended) {
        BranchId branch = ended.listed().known();
        endedByItself.put(branch, ended);
        becomesAnothers(branch);
    }

    private List<RecoveryStep> nextCommand() {
        return --waitingFor > 0 ? List.of() : listAgain();
    }

    private List<RecoveryStep> listAgain() {
        phase = Phase.LISTING_AGAIN;
        return List.of(new RecoveryStep.ListPrepared());
    }

    private List<RecoveryStep> askWitnesses() {
        Set<BranchId> prepared = branchesListed();
        List<RecoveryStep> questions = new ArrayList<>();
        for (UnfinishedBranch one : unfinished.branches()) {
            EndedByItself ended = endedByItself.get(one.branch());
            if (ended != null) {
                if (ended.asDecided()) {
                    reports.finished(one.branch());
                }
            } else if (!prepared.contains(one.branch()) && isOurTurn(one)) {
                settleAbsent(one, questions);
            } else if (isOurTurn(one) && !ownerless.contains(one.branch()) && !notUndone.contains(one.branch())) {
                left++;
            }
        }
        ownerless.retainAll(prepared);
        if (doubts.postpone(questions.size()) || questions.isEmpty()) {
            left += questions.size();
            return endRound();
        }
        phase = Phase.WITNESS;
        waitingFor = questions.size();
        return questions;
    }

    private boolean isOurTurn(UnfinishedBranch one) {
        return !one.ownerAlive() || one.decidedAgoMs() >= settings.lateAfterMs();
    }

    private void settleAbsent(UnfinishedBranch one, List<RecoveryStep> questions) {
        boolean canAsk = hasWitness && one.witness().isPresent();
        if (canAsk) {
            questions.add(new RecoveryStep.AskWitness(one.branch(), one.witness()));
        } else if (one.isToBeUndone()) {
            return; // this agent has no undo log to look into, so it can't tell
        } else if (one.decision() == Decision.ABORT || acknowledgedCommits.contains(one.branch())) {
            reports.finished(one.branch());
        } else if (!one.ownerAlive() || one.decidedAgoMs() >= LOST_AFTER_MS) {
            lost(one.branch(), Evidence.NO_WITNESS);
        }
    }

    public List<RecoveryStep> witnessAnswered(BranchId branch, Testimony status) {
        require(Phase.WITNESS);
        UnfinishedBranch one = open.get(branch);
        if (one != null) {
            believe(one, status);
        }
        return --waitingFor > 0 ? List.of() : endRound();
    }

    private void believe(UnfinishedBranch one, Testimony status) {
        boolean commit = one.decision() == Decision.COMMIT;
        switch (status) {
            case COMMITTED -> {
                if (commit) {
                    reports.finished(one.branch());
                } else {
                    reports.incident(IncidentKind.HEURISTIC_COMMIT, one.branch().toString(), Evidence.committed(one));
                }
            }
            case ROLLED_BACK -> {
                if (commit) {
                    reports.incident(
                            IncidentKind.HEURISTIC_ROLLBACK, one.branch().toString(), Evidence.rolledBack(one));
                } else {
                    reports.finished(one.branch());
                }
            }
            case IN_PROGRESS -> left++;
            case UNKNOWN -> {
                if (commit && !acknowledgedNow.contains(one.branch())) {
                    lost(one.branch(), Evidence.unknown(one));
                } else if (!one.isToBeUndone()) { // else it may still vote, and the next round rolls it back again
                    reports.finished(one.branch());
                }
            }
        }
    }

    private void lost(BranchId branch, String because) {
        if (suspects.add(branch)) {
            left++;
            return;
        }
        reports.incident(IncidentKind.LOST_BRANCH, branch.toString(), Evidence.lost(because, hasWitness));
    }

    private List<RecoveryStep> endRound() {
        phase = Phase.IDLE;
        notUndone.takeThoseNotIn(branchesListed()).forEach(reports::finished);
        for (EndedByItself one : endedByItself.values()) {
            if (!one.asDecided() && !isSettled(one)) {
                reports.incident(
                        one.how().againstDecision(), one.listed().known().toString(), one.evidence());
            }
        }
        List<RecoveryStep> steps = reports.steps();
        for (EndedByItself one : endedByItself.values()) {
            boolean mayGo = one.asDecided() || !isUnfinished(one.listed().known());
            if (mayGo && one.isForgetDue(nowMs)) {
                steps.add(new RecoveryStep.Forget(one.listed()));
            }
        }
        if (unfinished.scanWanted() && ownerless.isEmpty() && forOthers.isEmpty() && left == 0) {
            steps.add(new RecoveryStep.Report(new SessionCommand.Scanned(resource, unfinished.index())));
        }
        steps.add(new RecoveryStep.RoundEnded(left + ownerless.size()));
        return steps;
    }

    /** Whether the branch is of this group and, by its bqual, of this resource. */
    private boolean isOurs(Listed one) {
        BranchId branch = one.branch();
        return branch != null && branch.gtrid().group().equals(group) && branch.resourceHash() == resource.hash();
    }

    private void require(Phase expected) {
        if (phase != expected) {
            throw new IllegalStateException(
                    "internal error: recovery of " + resource + " is " + phase + ", not " + expected);
        }
    }
}
