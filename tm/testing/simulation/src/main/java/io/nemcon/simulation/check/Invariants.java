package io.nemcon.simulation.check;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.QueryCodec;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.recovery.RecoverySettings;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.ReadAnswer;
import io.nemcon.node.ReadLevel;
import io.nemcon.server.tree.TreeEntry;
import io.nemcon.simulation.check.Fates.Fate;
import io.nemcon.simulation.check.Fates.Known;
import io.nemcon.simulation.check.Fates.Transaction;
import io.nemcon.simulation.database.DatabaseTap;
import io.nemcon.simulation.database.Gids;
import io.nemcon.simulation.database.SimDatabase;
import io.nemcon.simulation.log.LogEntry;
import io.nemcon.simulation.machine.Machine;
import io.nemcon.simulation.machine.Scheduler;
import io.nemcon.simulation.network.TraceFormat;
import io.nemcon.simulation.network.Wiretap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Checks the rules on everything that happens.
 *
 * <p>Everything that must hold, in the words of Rule. Each rule is checked at the moment when it could be broken: when
 * an entry becomes durable, when a branch ends in its database, when a service answers, when an application is told how
 * its transaction ended. Every check names its rule, whose text should be read beside it.
 *
 * <p>Exempt are transactions of which a person ended a branch by hand, or of whose branches a database was restored to
 * an older state: these can't be guaranteed to be whole (P1, P3, P13).
 */
public final class Invariants implements Wiretap, DatabaseTap, DecisionListener {

    /** A little less than the time for which a client waits for its services, because its clock may run fast. */
    private static final long PHASE_TWO_WAIT_NS = 4_500_000_000L;

    private final Scheduler scheduler;
    private final Set<String> servedCalls = new HashSet<>();
    private final LeaseRules leases;
    private final boolean embedded;
    private final Rounds rounds = new Rounds();
    private final TimeRules times = new TimeRules();
    private final LoggedDecisions decisions = new LoggedDecisions(this, rounds);
    private final Checkpoints checkpoints = new Checkpoints(decisions);
    private final ReplicaRules replicas = new ReplicaRules(checkpoints, this::violated);
    private final AnswerRules answers;
    private final ReadRules reads = new ReadRules(decisions, this::violated);
    private final Fates fates = new Fates();
    private final ObservedOutcomeRules told = new ObservedOutcomeRules(decisions, fates, this::violated);
    private final UndoRules undone = new UndoRules(fates, this::violated);
    private final DeciderRules elsewhere = new DeciderRules(fates, this::violated);

    private final TreeRules tree;

    /** Branches that a person ended by hand. */
    private final Map<BranchId, Known> endedByHand = new LinkedHashMap<>();

    private boolean moneyDisturbed;

    /** Outcome of a transaction, as its application was told it. */
    public enum Told {
        COMMITTED,
        ROLLED_BACK,
        UNKNOWN,
        HEURISTIC
    }

    /** @param embedded whether the ledger is in its only client's process */
    public Invariants(Scheduler scheduler, long graceNs, boolean embedded) {
        this.scheduler = scheduler;
        this.embedded = embedded;
        this.leases = new LeaseRules(graceNs);
        this.answers = new AnswerRules(scheduler, decisions, leases, this::isFinishedEverywhere, this::violated);
        this.tree = new TreeRules(scheduler, this::isFinishedEverywhere, this::violated);
    }

    /** Returns the rules of the tree, for worlds that have one. */
    public TreeRules tree() {
        return tree;
    }

    /** Whether no branch is left. Branches that were ended by hand, or lost with their database, don't count. */
    private boolean isFinishedEverywhere(Gtrid gtrid) {
        Transaction transaction = fates.of(gtrid);
        return transaction.disturbed || transaction.branches.values().stream().noneMatch(this::isLeft);
    }

    /** Whether others could notice the prepared branch. Aborted changes are invisible, except in undo mode. */
    private boolean isLeft(Known branch) {
        boolean aborted = !isCommitted(fates.of(branch.id.gtrid()));
        return branch.fate == Fate.PREPARED
                && (!aborted || branch.database.undoRows().shows(branch.id));
    }

    private void violated(Rule rule, String what) {
        scheduler.trace("!!", () -> rule + " " + what);
        scheduler.failed(new Violation(rule, what));
    }

    private void violatedIf(Rule rule, String wrong) {
        if (!wrong.isEmpty()) {
            violated(rule, wrong);
        }
    }

    /** Returns how many transactions applications were told are committed. */
    public long committedTold() {
        return told.committed();
    }

    // ---- the log

    /** Called when an entry has become durable on a majority. */
    public void committed(LogEntry entry) {
        byte[] bytes = TreeEntry.isForTree(entry.bytes()) ? TreeEntry.forLedger(entry.bytes()) : entry.bytes();
        decisions.observe(entry.index(), entry.term(), bytes, scheduler.nowNs());
        violatedIf(
                Rule.CLOCK, times.wrongTime(entry.term(), entry.proposedNs(), decisions.entryTimeMs(), entry.wallMs()));
        checkpoints.read();
        reads.durable(entry.index(), scheduler.nowNs());
    }

    /** Checks P2: every branch that wrote is prepared, and the decision names it. */
    @Override
    public void decided(Gtrid gtrid, LoggedDecisions.Decided decided) {
        scheduler.trace("log", () -> decided.decision() + " " + TraceFormat.of(gtrid) + " is decided");
        Transaction transaction = fates.of(gtrid);
        transaction.decidedNs = scheduler.nowNs();
        if (decided.decision() != Decision.COMMIT || transaction.disturbed || transaction.decidedIn != null) {
            return;
        }
        undone.committed(transaction);
        for (Known branch : transaction.branches.values()) {
            if (branch.fate != Fate.PREPARED) {
                violated(
                        Rule.P2,
                        Gids.message(branch.id) + " is " + branch.fate + " in " + branch.database
                                + " when COMMIT is decided");
            } else if (decided.command().branches().stream().noneMatch(named -> isThat(gtrid, named, branch))) {
                violated(Rule.P2, Gids.message(branch.id) + " of " + branch.database + " is not named in the decision");
            }
        }
    }

    private static boolean isThat(Gtrid gtrid, DecidedBranch named, Known branch) {
        return named.id(gtrid).equals(branch.id);
    }

    /** Checks P9, by what the leader of that term had acknowledged and seen. */
    @Override
    public void expired(LoggedDecisions.Session session, long term) {
        violatedIf(Rule.P9, leases.wrongExpiry(session, term, scheduler.nowNs()));
    }

    /** Checks EMBEDDED: there is one process, and one session at a time. */
    @Override
    public void opened(SessionId session, long othersAlive) {
        if (embedded && othersAlive > 0) {
            violated(Rule.EMBEDDED, session + " is opened while a former one is alive");
        }
    }

    @Override
    public void guessed(Gtrid gtrid) {
        disturb(fates.of(gtrid));
    }

    /** Checks UNDO. */
    @Override
    public void reportedUndone(BranchId branch) {
        undone.reportedUndone(branch);
    }

    /** Reports a violation of WATERMARK. */
    @Override
    public void abortedByWatermark(Gtrid gtrid) {
        violated(
                Rule.WATERMARK,
                TraceFormat.of(gtrid) + " is to be committed, and its session's watermark has passed it");
    }

    /** Called when a node becomes leader, whatever it and the others know. */
    public void elected(String node) {
        leases.elected(node, scheduler.nowNs());
    }

    /** Called when a node was told that it leads. */
    public void leads(String node, long term) {
        leases.leads(node, term, scheduler.nowNs());
    }

    /** Called with a replica's state after {@code applied} entries. */
    public void state(String node, int applied, byte[] snapshot) {
        replicas.state(node, applied, snapshot);
    }

    // ---- the databases

    @Override
    public void wrote(SimDatabase database, BranchId branch) {
        fates.of(database, branch);
    }

    @Override
    public void prepared(SimDatabase database, BranchId branch) {
        Known known = fates.of(database, branch);
        known.fate = Fate.PREPARED;
        known.preparedNs = scheduler.nowNs();
        undone.prepared(known);
    }

    /** Checks P2. */
    @Override
    public void decided(SimDatabase database, BranchId decider) {
        scheduler.trace(database.toString(), () -> "COMMIT " + TraceFormat.of(decider.gtrid()) + " is decided here");
        elsewhere.decided(database, decider);
        if (decisions.locks().isWithout(decider.gtrid())) {
            violated(
                    Rule.P7,
                    TraceFormat.of(decider.gtrid()) + " is committed in " + database + " after it lost a lock");
        }
    }

    /** Checks UNDO. */
    @Override
    public void saw(SimDatabase database, BranchId reader, BranchId undecided) {
        undone.saw(database, reader, undecided);
    }

    /** Checks UNDO. */
    @Override
    public void notUndone(SimDatabase database, BranchId branch, String why) {
        undone.notUndone(database, branch, why);
    }

    /** Checks P1, P4 and ORDER. */
    @Override
    public void committed(SimDatabase database, BranchId branch, Hand hand, String process) {
        Known known = fates.of(database, branch);
        Transaction transaction = fates.of(branch.gtrid());
        scheduler.trace(database.toString(), () -> Gids.message(branch) + " is committed by " + hand + " " + process);
        known.fate = Fate.COMMITTED;
        if (hand == Hand.PERSON) {
            endedByHand(known, transaction);
            return;
        }
        if (decisions.isGuessed(branch.gtrid())) {
            return;
        }
        if (hand == Hand.GROUP && !isCommitted(transaction)) {
            violated(
                    Rule.P4,
                    process + " commits " + Gids.message(branch) + " in " + database + ", and the log says "
                            + decisions.outcome(branch.gtrid()));
        }
        checkOrder(known, transaction, process);
        tree.branchCommitted(branch);
        told.branchCommitted(transaction, branch, process + " commits " + Gids.message(branch) + " in " + database);
        checkWhole(transaction);
    }

    /** Checks ORDER. The clock of a waiting agent may run a little fast. */
    private void checkOrder(Known committed, Transaction transaction, String process) {
        long waitNs = TimeUnit.MILLISECONDS.toNanos(RecoverySettings.BROKER_WAIT_MAX_MS) * 9 / 10;
        if (!BranchId.isOfBroker(committed.id.number())
                || transaction.disturbed
                || scheduler.nowNs() - committed.preparedNs >= waitNs) {
            return;
        }
        for (Known other : transaction.branches.values()) {
            if (other.fate == Fate.PREPARED && !BranchId.isOfBroker(other.id.number())) {
                violated(
                        Rule.ORDER,
                        process + " commits " + Gids.message(committed.id) + " in " + committed.database + " while "
                                + Gids.message(other.id) + " is prepared in " + other.database);
            }
        }
    }

    /** Checks P1 and P4. */
    @Override
    public void rolledBack(SimDatabase database, BranchId branch, Hand hand, String process) {
        Known known = fates.of(database, branch);
        Transaction transaction = fates.of(branch.gtrid());
        boolean wasPrepared = known.fate == Fate.PREPARED;
        scheduler.trace(database.toString(), () -> Gids.message(branch) + " is rolled back by " + hand + " " + process);
        known.fate = Fate.ROLLED_BACK;
        undone.rolledBack(known);
        if (hand == Hand.PERSON) {
            endedByHand(known, transaction);
            return;
        }
        if (decisions.isGuessed(branch.gtrid())) {
            return;
        }
        boolean decided = decisions.outcome(branch.gtrid()) == Outcome.ABORTED;
        if (wasPrepared && !decided && transaction.isHandedOver(known)) {
            violated(
                    Rule.P4,
                    process + " rolls back " + Gids.message(branch) + " in " + database + " after "
                            + (known.isJoined() ? "its YES" : "COMMIT") + " was sent, and the log says "
                            + decisions.outcome(branch.gtrid()));
        }
        boolean perhapsForgotten = transaction.disturbed && transaction.decidedIn != null; // restored from a backup
        if (wasPrepared && isCommitted(transaction) && !perhapsForgotten) {
            violated(Rule.P4, process + " rolls back " + Gids.message(branch) + " in " + database + ", decided COMMIT");
        }
        checkWhole(transaction);
    }

    private boolean isCommitted(Transaction transaction) {
        return transaction.decidedIn != null || decisions.outcome(transaction.gtrid) == Outcome.COMMITTED;
    }

    /** Checks P1. */
    private void checkWhole(Transaction transaction) {
        if (!transaction.disturbed && transaction.has(Fate.COMMITTED) && transaction.has(Fate.ROLLED_BACK)) {
            StringBuilder ends = new StringBuilder();
            transaction
                    .branches
                    .values()
                    .forEach(one -> ends.append(' ')
                            .append(Gids.message(one.id))
                            .append(' ')
                            .append(one.fate)
                            .append(" in ")
                            .append(one.database));
            violated(Rule.P1, "the branches ended differently:" + ends);
        }
    }

    /** Notes a branch that a person ended by hand. Of a database that was set back the group notices the whole. */
    private void endedByHand(Known branch, Transaction transaction) {
        branch.endedByHand = true;
        if (!branch.setBack) {
            endedByHand.put(branch.id, branch);
        }
        disturb(transaction);
    }

    private void disturb(Transaction transaction) {
        transaction.disturbed = true;
        moneyDisturbed = true;
    }

    @Override
    public void listed(SimDatabase database, String process) {
        rounds.lists(process, database.name(), scheduler.nowNs());
    }

    /** Checks P4. */
    @Override
    public void deniedLostCommit(SimDatabase database, Gtrid gtrid) {
        violated(
                Rule.P4,
                TraceFormat.of(gtrid) + " was committed in " + database
                        + " before its restore, and is taken for rolled back");
    }

    @Override
    public void restored(SimDatabase database) {
        for (Transaction transaction : fates.in(database)) {
            disturb(transaction);
            for (Known branch : transaction.branches.values()) {
                branch.setBack |= branch.database == database
                        && (branch.fate == Fate.COMMITTED || branch.fate == Fate.ROLLED_BACK);
            }
        }
        endedByHand.values().removeIf(branch -> branch.database == database);
        moneyDisturbed = true;
    }

    // ---- messages

    @Override
    public void sent(Machine client, int method, byte[] payload) {
        if (method == LedgerProtocol.QUERY) {
            if (QueryCodec.decode(payload) instanceof Query.Unfinished unfinished) {
                rounds.begins(client.name(), unfinished.resource());
            }
        } else if (method == LedgerProtocol.PROPOSE
                && CommandCodec.decode(payload) instanceof Command.FromSession from) {
            sent(client, from.header().session(), from.body());
        } else if (method == LedgerProtocol.COMMIT_JOINED) {
            Command.FromSession decide =
                    LedgerProtocol.decodeCommitJoined(payload).decide();
            sent(client, decide.header().session(), decide.body());
        } else if (method == LedgerProtocol.VOTE) {
            voted(JoinedVote.fromBytes(payload));
        }
    }

    private void voted(JoinedVote vote) {
        Map<BranchId, Known> branches = fates.of(vote.gtrid()).branches;
        for (DecidedBranch named : vote.branches()) {
            Known known = branches.get(named.id(vote.gtrid()));
            if (known != null) {
                known.promised = true;
            }
        }
    }

    private void sent(Machine client, SessionId session, SessionCommand body) {
        if (body instanceof SessionCommand.Decide decide && decide.decision() == Decision.COMMIT) {
            fates.of(decide.gtrid()).commitSent = true;
        } else if (body instanceof SessionCommand.Scanned scan) {
            rounds.reports(client.name(), session, scan);
        } else if (body instanceof LockCommand.Release release) {
            decisions.locks().releaseSent(session, release);
        }
    }

    @Override
    public void answered(Machine server, Object connection, long receivedNs, int method, byte[] request, byte[] reply) {
        answers.answered(server, connection, receivedNs, method, request, reply);
    }

    @Override
    public void pushed(Machine server, int method, byte[] payload) {
        answers.pushed(server, method, payload);
    }

    @Override
    public void closed(Machine server, Object connection) {
        leases.closed(connection, scheduler.nowNs());
    }

    // ---- applications

    /** Checks P3 when an application is told how its transaction ended. */
    public void told(String app, Gtrid gtrid, Told end) {
        scheduler.trace(app, () -> TraceFormat.of(gtrid) + " ended: " + end);
        if (end == Told.COMMITTED) {
            reads.committed(app, gtrid);
            checkVisible(app, fates.of(gtrid));
        }
        told.told(app, gtrid, end);
    }

    /** Checks VISIBLE. */
    private void checkVisible(String app, Transaction transaction) {
        if (transaction.disturbed || scheduler.nowNs() - transaction.decidedNs >= PHASE_TWO_WAIT_NS) {
            return;
        }
        for (Known branch : transaction.branches.values()) {
            if (branch.id.isJoined()
                    && branch.fate == Fate.PREPARED
                    && !branch.database.undoRows().shows(branch.id)) {
                violated(
                        Rule.VISIBLE,
                        app + " is told of the commit while " + Gids.message(branch.id) + " is still prepared");
            }
        }
    }

    /** Checks ONCE when a numbered call begins its work. */
    public void callWorks(String app, Gtrid gtrid, long number) {
        if (!servedCalls.add(gtrid + "/" + number)) {
            violated(Rule.ONCE, app + " serves a call of " + TraceFormat.of(gtrid) + " that has been served before");
        }
    }

    /** Checks P3 when a process that joined is told how the transaction ended. */
    public void joinedTold(String app, Gtrid gtrid, int status) {
        scheduler.trace(app, () -> "joined " + TraceFormat.of(gtrid) + " ended: " + status);
        told.joinedTold(app, gtrid, status);
    }

    // ---- when all is quiet

    /**
     * Describes what keeps the world from being quiet (P15); empty if it is quiet.
     *
     * @param ledger the leader's, which has applied all entries
     */
    public String unrest(List<SimDatabase> databases, Ledger ledger, Set<SimDatabase> withoutWitness) {
        replicas.caughtUp(ledger);
        return new Unrest(decisions, fates).of(databases, ledger, withoutWitness);
    }

    /** Returns the newest transactions that this application was told are committed. */
    public List<Gtrid> committedBy(String app) {
        return reads.committedBy(app);
    }

    /** Checks P12 when an application has received an answer. */
    public void read(String app, ReadLevel level, ReadAnswer answer, long askedNs) {
        reads.read(app, level, answer, askedNs, scheduler.nowNs());
    }

    /** Returns a checking listener for a watch of the service that applications offer. */
    public WatchCheck watching(String watcher) {
        return new WatchCheck(watcher, decisions.instances().steps(), this::violated);
    }

    /** Returns the names of the processes that the ledger takes for agents of the resource. */
    public Set<String> agentsOf(ResourceName resource, Ledger ledger) {
        Answer.Status status = (Answer.Status) ledger.answer(new Query.Status());
        Answer.Sessions sessions = (Answer.Sessions) ledger.answer(new Query.Sessions());
        Set<String> names = new HashSet<>();
        for (Answer.ResourceInfo one : status.resources()) {
            for (Answer.SessionInfo session : sessions.sessions()) {
                if (one.resource().equals(resource) && one.agents().contains(session.session())) {
                    names.add(session.name());
                }
            }
        }
        return names;
    }

    /** Checks P3, P10, P13 and P15 at the end. {@code unrest} is what {@link #unrest} said last: nothing. */
    public void atTheEnd(
            String unrest, List<SimDatabase> databases, Ledger ledger, Set<SimDatabase> withoutWitness, long money) {
        if (!unrest.isEmpty()) {
            violated(Rule.P15, unrest);
            return;
        }
        told.checkKept();
        endedByHand.values().forEach(branch -> checkToldOfHand(branch, ledger, withoutWitness));
        for (Transaction transaction : fates.all()) {
            checkWhole(transaction);
        }
        long sum = databases.stream().mapToLong(SimDatabase::sum).sum();
        if (!moneyDisturbed && sum != money) {
            violated(Rule.P13, "there were " + money + ", there are " + sum);
        }
    }

    /** Checks HEURISTIC, if the decision named the branch and its witness, and the database has witnesses. */
    private void checkToldOfHand(Known branch, Ledger ledger, Set<SimDatabase> withoutWitness) {
        Gtrid gtrid = branch.id.gtrid();
        LoggedDecisions.Decided decided = decisions.decided(gtrid);
        if (decided == null || withoutWitness.contains(branch.database)) {
            return;
        }
        if (Unrest.awaitsOperatorDecision(ledger, gtrid)) {
            return; // the decision is lost, and the incident names the whole transaction
        }
        boolean committed = decisions.isResolved(gtrid)
                ? decisions.outcome(gtrid) == Outcome.COMMITTED
                : decided.decision() == Decision.COMMIT || fates.of(gtrid).decidedIn != null;
        boolean against = committed != (branch.fate == Fate.COMMITTED);
        boolean named = decided.command().branches().stream()
                .anyMatch(one -> isThat(gtrid, one, branch) && one.witness().isPresent());
        if (against && named && !Unrest.wasForAPerson(ledger, branch.id)) {
            violated(
                    Rule.HEURISTIC,
                    Gids.message(branch.id) + " is decided " + decided.decision() + ", a person had it " + branch.fate
                            + " in " + branch.database + ", and nobody is told");
        }
    }

    /** Reports a violation of P6. */
    public void noLeader() {
        violated(Rule.P6, "nobody leads, long after the faults are over");
    }

    /** Reports that a bug has broken off a transaction's end: its application was told that the outcome is unknown. */
    public void broken(String app, Gtrid gtrid, Throwable fault) {
        violated(Rule.SOUND, "the end of " + TraceFormat.of(gtrid) + " in " + app + " failed by a fault: " + fault);
    }

    /** Reports a violation of SOUND. */
    public void stopped(String node, Throwable cause) {
        violated(Rule.SOUND, node + " has stopped for good: " + cause);
    }
}
